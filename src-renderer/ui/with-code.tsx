import type { ReactNode } from 'react';

/** Shows what stands between backticks as code. The host's texts mark commands so, because a terminal prints them too. */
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
