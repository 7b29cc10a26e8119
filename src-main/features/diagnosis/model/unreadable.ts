import { z } from 'zod';
import type { Sequences } from './balance/stream-balance.ts';

/** Messages that a stream counts as stored, but that its leader does not find. */
export const Unreadable = z.object({
  /** The sequences without a message. If the stream has gaps, some of them can be deleted messages. */
  seqs: z.array(z.number()),
  /** The minimum number of `seqs` that the stream counts as stored. */
  least: z.number(),
});
export type Unreadable = z.infer<typeof Unreadable>;

/**
 * Compares the sequences for which no message was found with the number of deleted messages that the stream's counters
 * show. Returns `null` if deletions can explain all of them.
 */
export function unreadableAmong(missing: readonly number[], state: Sequences): Unreadable | null {
  const { first_seq: first, last_seq: last, messages } = state;
  const seqs = messages === 0 ? [] : missing.filter((seq) => seq >= first && seq <= last);
  const least = seqs.length - Math.max(0, last - first + 1 - messages);
  return least > 0 ? { seqs, least } : null;
}
