import type { ReactNode } from 'react';

/**
 * Shows text between backticks as code. The host marks commands with backticks, because its texts are also printed in a
 * terminal.
 */
export function withCode(text: string): ReactNode {
  return text.split(/`([^`]+)`/).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <code key={`${i} ${part}`} className="mono">
        {part}
      </code>
    ),
  );
}
