import { z } from 'zod';
import { formatCount, formatCountOf } from '#basics/text/count.ts';

/** The result of looking up, in their stream, the messages that the load got an ack for. */
export const ReadBack = z.object({
  acked: z.number(),
  checked: z.number(),
  missing: z.number(),
  /**
   * Why `checked` is less than `acked`. `retention`: the stream's settings can remove any message. `removed`: the
   * stream begins after them. `time`: Jetlab reads the newest first, and ran out of time.
   */
  uncheckedBecause: z.enum(['retention', 'removed', 'time']),
});
export type ReadBack = z.infer<typeof ReadBack>;

const REASONS = {
  retention: 'this stream removes messages by itself',
  removed: 'the stream no longer reaches back to them',
  time: 'reading them takes too long',
};

export function describeReadBack({ acked, checked, missing, uncheckedBecause }: ReadBack): string {
  if (missing > 0) return `The stream lacks ${formatCount(missing)} of ${formatCountOf(checked, 'acked message')}.`;
  if (acked === 0) return 'No message had been acked by then.';
  const start = `${formatCountOf(acked, 'message')} had been acked by then`;
  if (checked >= acked) return `${start}, and all were read back.`;
  const reason = REASONS[uncheckedBecause];
  if (checked === 0) return `${start}. Jetlab did not check them, because ${reason}.`;
  return `${start}, and the newest ${formatCount(checked)} were read back. Jetlab did not check the others, because ${reason}.`;
}
