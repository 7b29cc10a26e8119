import { useId, useState, type ChangeEvent, type KeyboardEvent, type ReactNode } from 'react';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { useTypedText } from '#renderer/ui/typed-text.ts';
import styles from './ValueField.module.css';

interface ValueFieldProps {
  label: string;
  value: string;
  /**
   * Called with the text when the user leaves the field or presses Enter. Returns `null` to accept the text, or else an
   * error message.
   */
  onTake: (text: string) => string | null;
  placeholder?: string | undefined;
  help?: ReactNode;
  choices?: readonly string[] | undefined;
  isMono?: boolean;
  isLong?: boolean;
  /** Whether the field is a table cell. It then shows no label, because the column header serves as one. */
  isCell?: boolean;
}

/** The maximum height of the field in rows. A longer text scrolls. */
const MAX_ROWS = 14;

/**
 * A text input with its label on the left. The value is saved when the user leaves the field. Esc restores the earlier
 * value.
 */
export function ValueField({
  label,
  value,
  onTake,
  placeholder,
  help,
  choices,
  isMono,
  isLong,
  isCell,
}: ValueFieldProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const id = useId();
  const drop = () => {
    setTyped(null);
    setProblem(null);
  };
  const take = () => {
    if (typed === null || typed === value) return drop();
    const wrong = onTake(typed);
    setProblem(wrong);
    if (wrong === null) setTyped(null);
  };
  useTypedText(typed === null || typed === value ? null : `The field ${label}`, take);
  const shared = {
    id,
    value: typed ?? value,
    placeholder,
    autoComplete: 'off',
    spellCheck: false,
    'aria-invalid': problem !== null,
    'aria-describedby': `${id}-help`,
    className: cx(styles.value, isMono && 'mono'),
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => setTyped(target.value),
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key === 'Enter' && !isLong) take();
      else if (event.key === 'Escape' && typed !== null) {
        event.stopPropagation();
        drop();
      }
    },
    onBlur: take,
  };
  return (
    <div className={isCell ? undefined : styles.field}>
      <label htmlFor={id} className={isCell ? 'visually-hidden' : undefined}>
        {label}
      </label>
      <div>
        {isLong ? (
          <textarea {...shared} rows={Math.min(MAX_ROWS, Math.max(3, (typed ?? value).split('\n').length))} />
        ) : (
          <input {...shared} list={choices ? `${id}-list` : undefined} />
        )}
        {choices && (
          <datalist id={`${id}-list`}>
            {choices.map((choice) => (
              <option key={choice} value={choice}>
                {choice}
              </option>
            ))}
          </datalist>
        )}
        <span id={`${id}-help`} className={cx(styles.help, problem !== null && 'text-down')}>
          {problem !== null ? (
            <>
              <Icon name="error" size={12} />
              {problem}
            </>
          ) : (
            help
          )}
        </span>
      </div>
    </div>
  );
}
