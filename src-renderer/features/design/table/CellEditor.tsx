import { useEffect, useId, useRef, useState } from 'react';
import type { TableColumn } from '#features/design/model/table/columns.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { cx } from '#renderer/ui/cx.ts';
import styles from './TableView.module.css';

interface CellEditorProps {
  column: TableColumn;
  start: string;
  selectAll: boolean;
  label: string;
  /** Saves the cell's text. Returns `null` on success, or else an error message. */
  onWrite: (text: string) => string | null;
  onStop: (move: 'down' | 'stay') => void;
}

/** A cell in edit mode. Enter saves the text and goes down, Esc restores the old value. */
export function CellEditor({ column, start, selectAll, label, onWrite, onStop }: CellEditorProps) {
  const [text, setText] = useState(start);
  const [problem, setProblem] = useState<string | null>(null);
  const input = useRef<HTMLInputElement>(null);
  const isOver = useRef(false);
  const list = useId();
  useEffect(() => {
    input.current?.focus();
    if (selectAll) input.current?.select();
  }, [selectAll]);

  const take = (move: 'down' | 'stay', leaves: boolean) => {
    if (isOver.current) return;
    const wrong = onWrite(text);
    if (wrong === null || leaves) {
      isOver.current = true;
      if (wrong !== null) announce(`Not changed: ${wrong}`);
      if (!leaves) onStop(move);
      else onStop('stay');
      return;
    }
    setProblem(wrong);
    announce(wrong);
  };
  return (
    <>
      <input
        ref={input}
        className={cx(styles.editor, column.isMono && styles.mono)}
        aria-label={label}
        aria-invalid={problem !== null}
        autoComplete="off"
        spellCheck={false}
        list={column.choices ? list : undefined}
        value={text}
        onChange={(event) => {
          setText(event.target.value);
          setProblem(null);
        }}
        onBlur={() => take('stay', true)}
        onKeyDown={(event) => {
          event.stopPropagation();
          if (event.key === 'Enter' || event.key === 'Tab') {
            event.preventDefault();
            take(event.key === 'Enter' ? 'down' : 'stay', false);
          } else if (event.key === 'Escape') {
            event.preventDefault();
            isOver.current = true;
            onStop('stay');
          }
        }}
      />
      {column.choices && (
        <datalist id={list}>
          {column.choices.map((choice) => (
            <option key={choice} value={choice}>
              {choice}
            </option>
          ))}
        </datalist>
      )}
      {problem !== null && <span className={styles.problem}>{problem}</span>}
    </>
  );
}
