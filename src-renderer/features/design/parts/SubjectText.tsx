import { Fragment } from 'react';
import { cx } from '#renderer/ui/cx.ts';
import styles from './SubjectText.module.css';

interface SubjectTextProps {
  subject: string;
  /** The zero-based index of a token to underline because it does not match. */
  wrongToken?: number | null;
  className?: string | undefined;
}

/**
 * Renders a subject in the font for data, with dimmed dots between its tokens. Placeholders and wildcards are
 * highlighted.
 */
export function SubjectText({ subject, wrongToken = null, className }: SubjectTextProps) {
  const tokens = subject.split('.');
  return (
    <span className={cx(styles.subject, className)}>
      {tokens.map((token, i) => (
        <Fragment key={i}>
          {i > 0 && <i>.</i>}
          <span className={cx(isOpen(token) && 'text-accent', i === wrongToken && styles.wrong)}>{token}</span>
          <wbr />
        </Fragment>
      ))}
    </span>
  );
}

function isOpen(token: string): boolean {
  return token === '*' || token === '>' || /^\{.+\}$/.test(token);
}
