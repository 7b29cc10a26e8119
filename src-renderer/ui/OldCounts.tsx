import type { ReactNode } from 'react';
import { Note } from './Note.tsx';
import { useLongWait } from './use-long-wait.ts';

const AFTER_MS = 2_000;

/**
 * A note above a list, which warns that some of the list's counts are stale. It appears only after a delay, so that it
 * does not flash up while the servers start and their Raft groups elect leaders.
 */
export function OldCounts({ className, children }: { className: string | undefined; children: ReactNode }) {
  const isLong = useLongWait(AFTER_MS);
  if (!isLong) return null;
  return (
    <div className={className}>
      <Note kind="late" title="Some counts may be out of date">
        {children}
      </Note>
    </div>
  );
}
