import { z } from 'zod';
import { formatCountOf } from '#basics/text/count.ts';
import type { ConsumerFigures } from '#features/stream/model/consumer.ts';

/** What Jetlab has counted for a consumer with a filter during a watch. Both numbers are lower bounds. */
export const FilterCount = z.object({
  repeats: z.number(),
  /** Matching messages that waited for the consumer, and then went without a delivery. */
  lost: z.number(),
  /** Set if a request failed or the consumer changed, so that the numbers cover only a part of the watch. */
  isCutShort: z.literal(true).optional(),
});
export type FilterCount = z.infer<typeof FilterCount>;

/** One of many samples of a consumer, taken shortly after each other. */
export interface FilterSample {
  figures: ConsumerFigures;
  /** How many messages that were seen waiting have been passed or removed since the sample before. */
  noLongerWaiting: number;
}

/** Counts repetitions and losses in samples of a consumer whose counters did not begin again. */
export function countFiltered(samples: readonly FilterSample[]): FilterCount {
  const count = { repeats: 0, lost: 0 };
  let undelivered = 0;
  for (const [at, { figures, noLongerWaiting }] of samples.entries()) {
    const before = samples[at - 1]?.figures ?? figures;
    const deliveries = figures.delivered.consumer_seq - before.delivered.consumer_seq;
    const passed = figures.delivered.stream_seq - before.delivered.stream_seq;
    const redelivered = Math.min(deliveries, figures.num_redelivered - before.num_redelivered);
    count.repeats += Math.max(0, deliveries - passed, redelivered);
    // Take the worst run of samples, because deliveries of messages that Jetlab has not seen would hide a loss.
    undelivered = Math.max(0, undelivered + noLongerWaiting - deliveries);
    count.lost = Math.max(count.lost, undelivered);
  }
  return count;
}

/** Says that the consumer `who` has missed `lost` messages during the watch. */
export function describeLost(who: string, lost: number): string {
  return `While Jetlab watched, at least ${formatCountOf(lost, 'message')} that waited for ${who} went without a delivery to it.`;
}

export const LOST_EFFECT = 'No server tells how many messages for its filter went before that.';
