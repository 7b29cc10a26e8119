import { useEffect, useRef, useState, type ClipboardEvent, type KeyboardEvent } from 'react';
import type { PlannedSubject } from '#features/design/model/document.ts';
import { shownKeys } from '#renderer/actions/index.ts';
import { inSlot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import styles from './AddSubject.module.css';
import { addSubject, tokenProblem } from './branch-edits.ts';
import { expandSubjects } from './expand-subjects.ts';

interface AddSubjectProps {
  /** The branch that the new subject goes under; empty for the top level. */
  under: string;
  onClose: () => void;
}

/**
 * The input for adding subjects to a design. Enter adds the typed subject. The input then stays open for the next
 * subject, and keeps the chosen durability and kind.
 */
export function AddSubject({ under, onClose }: AddSubjectProps) {
  const [text, setText] = useState(under === '' ? '' : `${under}.`);
  const [durability, setDurability] = useState<NonNullable<PlannedSubject['durability']>>('loss-critical');
  const [kind, setKind] = useState<NonNullable<PlannedSubject['kind']>>('event');
  const [problem, setProblem] = useState<string | null>(null);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const field = input.current;
    if (!field) return;
    field.focus();
    field.setSelectionRange(field.value.length, field.value.length);
  }, []);

  const add = () => {
    const subjects = expandSubjects(text);
    if (subjects.length === 0) {
      setProblem('Enter a subject, for example orders.{region}.created.');
      return;
    }
    const wrong = addSubject(subjects, { kind, durability });
    setProblem(wrong);
    if (wrong !== null) return;
    setText(prefixOf(text));
    input.current?.focus();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter') add();
    else if (event.key === 'Escape') onClose();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const onPaste = (event: ClipboardEvent<HTMLInputElement>) => {
    const { selectionStart, selectionEnd } = event.currentTarget;
    const kept = text.slice(0, selectionStart ?? 0) + text.slice(selectionEnd ?? text.length);
    const next = inSlot('subject.paste')?.(kept, event.clipboardData.getData('text')) ?? null;
    if (next === null) return;
    event.preventDefault();
    setText(next);
    setProblem(null);
  };
  const subjects = expandSubjects(text);
  const typed = subjects.find((subject) => !subject.endsWith('.') && tokenProblem(subject) !== null);

  return (
    <form
      className={styles.bar}
      aria-label="Add subjects"
      onSubmit={(event) => {
        event.preventDefault();
        add();
      }}
    >
      <div className="line">
        <Input
          ref={input}
          mono
          aria-label="New subject"
          aria-describedby="add-subject-help"
          aria-invalid={problem !== null}
          placeholder="orders.{region}.{orderId}.(created|paid)"
          value={text}
          onChange={(next) => {
            setText(next);
            setProblem(null);
          }}
          onKeyDown={onKeyDown}
          onPaste={onPaste}
          className={styles.subject}
        />
        <Segmented
          label="Class"
          options={[
            { id: 'loss-critical', label: 'Critical', icon: 'critical' },
            { id: 'loss-tolerant', label: 'Tolerant', icon: 'tolerant' },
          ]}
          value={durability}
          onChange={setDurability}
        />
        <Select
          label="Kind"
          options={[
            { id: 'event', label: 'event' },
            { id: 'command', label: 'command' },
            { id: 'request', label: 'request' },
            { id: 'state', label: 'state' },
          ]}
          value={kind}
          onChange={setKind}
          className={styles.kind}
        />
        <Button type="submit">{subjects.length > 1 ? `Add ${subjects.length}` : 'Add'}</Button>
        <IconButton icon="close" label="Close" keys="Esc" onPress={onClose} />
      </div>
      <p id="add-subject-help" className={cx(styles.help, problem !== null && 'text-down')} role="status">
        {(problem ?? typed) ? (
          <>
            <Icon name="error" size={12} />
            {problem ?? `${subjects.length > 1 ? `${typed}: ` : ''}${tokenProblem(typed ?? '')}`}
          </>
        ) : (
          helpFor(text, subjects)
        )}
      </p>
    </form>
  );
}

function helpFor(text: string, subjects: readonly string[]): string {
  const slashed = subjects.find((subject) => subject.includes('/') && !subject.includes('.'));
  const subjectOf = inSlot('subject.ofTopic');
  if (slashed !== undefined && subjectOf)
    return `A slash separates no tokens in NATS. Do you mean ${subjectOf(slashed)}?`;
  if (subjects.length > 1) return `Press Enter to add ${subjects.length} subjects.`;
  if (text.endsWith('.')) return `Type the next token. To begin another branch, press ${shownKeys('Mod+A')} first.`;
  return 'Press Enter to add the subject. {name} is a placeholder. (a|b) adds two subjects. You can also paste a list.';
}

/**
 * Returns the last subject of the typed text without its last token, such as `orders.` for `orders.created`. The input
 * is prefilled with it, because the next subject probably has the same prefix.
 */
function prefixOf(text: string): string {
  const last = text.slice(text.lastIndexOf(',') + 1).trim();
  const open = last.lastIndexOf('(');
  const dot = last.lastIndexOf('.', open < 0 ? undefined : open);
  return dot < 0 ? '' : last.slice(0, dot + 1);
}
