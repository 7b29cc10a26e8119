import { formatCountOf } from '#basics/text/count.ts';
import { formatClock } from '#basics/text/elapsed.ts';
import type { Caller } from '#broker/observe/call/model/call-log.ts';

/** What the log lacks of a program, in sentences. Empty if it has all. */
export function describeLacks({ name, unreadable, droppedUntil, skipped }: Caller): string[] {
  return [
    unreadable !== null && `${name}: ${unreadable}`,
    droppedUntil !== null && `${name}: the log is full, and has dropped calls up to ${formatClock(droppedUntil)}.`,
    skipped > 0 && `${name}: ${formatCountOf(skipped, 'message')} came too fast to be recorded.`,
  ].filter((sentence) => sentence !== false);
}
