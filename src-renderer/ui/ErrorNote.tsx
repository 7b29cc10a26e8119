import type { ReactNode } from 'react';
import type { ErrorValue } from '#basics/errors/error-value.ts';
import styles from './ErrorNote.module.css';
import { Note } from './Note.tsx';
import { withCode } from './with-code.tsx';

interface ErrorNoteProps {
  error: ErrorValue;
  /** The heading above the original error message, `error.cause`. */
  causeTitle?: string;
  actions?: ReactNode;
}

/** Shows an error's message and help text. The user can expand the server's original message. */
export function ErrorNote({ error, causeTitle = 'Server message', actions }: ErrorNoteProps) {
  const description = typeof error.details['description'] === 'string' ? error.details['description'] : undefined;
  const words = error.cause ?? description;
  return (
    <Note kind="down" title={withCode(error.message)} role="alert" actions={actions}>
      {withCode(error.help)}
      {words && (
        <details className={styles.words}>
          <summary>{causeTitle}</summary>
          <pre>{words}</pre>
        </details>
      )}
    </Note>
  );
}
