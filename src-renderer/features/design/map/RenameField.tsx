import { useEffect, useRef, useState } from 'react';
import { announce } from '#renderer/ui/announcer.ts';
import { tokenWidth } from './map-layout.ts';
import styles from './RenameField.module.css';

interface RenameFieldProps {
  path: string;
  token: string;
  /** Renames the token. Returns `null` on success, or the problem, which the field then shows. */
  onDone: (to: string) => string | null;
  onCancel: () => void;
}

/** The field that renames a token. Enter or leaving the field accepts the text, and Esc cancels. */
export function RenameField({ path, token, onDone, onCancel }: RenameFieldProps) {
  const [text, setText] = useState(token);
  const [problem, setProblem] = useState<string | null>(null);
  const input = useRef<HTMLInputElement>(null);
  const isOver = useRef(false);
  useEffect(() => {
    input.current?.focus();
    input.current?.select();
  }, []);

  const done = (leaves: boolean) => {
    if (isOver.current) return;
    // Set the flag before calling `onDone`, which may move the focus. Otherwise the blur would rename a second time.
    isOver.current = true;
    const wrong = text.trim() === '' ? 'Enter at least one character.' : onDone(text.trim());
    if (wrong === null) return;
    if (leaves) {
      announce(`Not renamed: ${wrong}`);
      onCancel();
    } else {
      isOver.current = false;
      setProblem(wrong);
      announce(wrong);
    }
  };
  return (
    <span className={styles.field}>
      <input
        ref={input}
        aria-label={`New name for ${path}`}
        aria-invalid={problem !== null}
        autoComplete="off"
        spellCheck={false}
        value={text}
        style={{ width: Math.max(80, tokenWidth(text) + 12) }}
        onChange={(event) => {
          setText(event.target.value);
          setProblem(null);
        }}
        onBlur={() => done(true)}
        onKeyDown={(event) => {
          event.stopPropagation();
          if (event.key === 'Enter') {
            event.preventDefault();
            done(false);
          } else if (event.key === 'Escape') {
            event.preventDefault();
            isOver.current = true;
            onCancel();
          }
        }}
      />
      {problem !== null && <span className={styles.problem}>{problem}</span>}
    </span>
  );
}
