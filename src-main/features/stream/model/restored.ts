import { z } from 'zod';
import { formatCountOf } from '#basics/text/count.ts';

/** What a restore adds to its count of messages, if the stream has `max_age` or allows TTLs. */
export const EXPIRE_AT_ONCE = 'The server deletes those that have reached max_age or their TTL by now.';

/** The consumers whose acks a snapshot lacks, each with the largest number of acked messages that can come again. */
export const Repeats = z.array(z.object({ consumer: z.string(), messages: z.number() }));
export type Repeats = z.infer<typeof Repeats>;

/** One sentence for each consumer that gets acked messages again from the restored stream. */
export function describeRepeats(repeats: Repeats = []): string[] {
  return repeats.map(
    ({ consumer, messages }) =>
      `After a restore, ${consumer} gets up to ${formatCountOf(messages, 'acked message')} again: the cluster did not report which ones are acked.`,
  );
}
