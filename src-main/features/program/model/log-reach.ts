import type { Caller } from '#domain/call/call-log.ts';
import { formatCountOf } from '#domain/text/count.ts';
import { formatClock } from '#domain/text/elapsed.ts';

/** What the log lacks of a program, in sentences. Empty if it has all. */
export function describeLacks({ name, unreadable, droppedUntil, skipped }: Caller): string[] {
  return [
    unreadable !== null && `${name}: ${unreadable}`,
    droppedUntil !== null && `${name}: the log is full, and has dropped calls up to ${formatClock(droppedUntil)}.`,
    skipped > 0 && `${name}: ${formatCountOf(skipped, 'message')} came too fast to be recorded.`,
  ].filter((sentence) => sentence !== false);
}
