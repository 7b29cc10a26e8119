import { subjectsCollide } from '#basics/subject/subject.ts';
import type { ConsumerFigures } from '#features/stream/model/consumer.ts';
import { countSequences, startOf, type Sequences } from '../balance/stream-balance.ts';
import { deliversAll, filters, isCopyBehind, isPaced, standsStill, type ConsumerCase } from './case.ts';

/**
 * Returns a lower bound for the number of stored messages that the consumer has skipped: they match its filter, but it
 * counts them neither as delivered nor as pending.
 */
export function countSkipped(context: ConsumerCase): number {
  const { flow, of, leader, first, second, everMatching } = context;
  const { consumer_seq: deliveries, stream_seq: position } = second.delivered;
  if (!flow || position === 0 || of.retention === 'workqueue' || !deliversAll(context) || isPaced(context)) return 0;

  // The stream's state was read after the consumer's. So `messages` cannot include a message that the consumer skipped
  // because it was already deleted.
  const { messages, last_seq: last } = flow.second;
  const own = filters(context);
  if (own.length === 0) return countPassedStored(second, flow.second);

  // `everMatching` comes from a separate request, and counts a message once for each filter that matches it. So use it
  // only if the counters were the same in both samples, and the filters do not overlap.
  const isStill =
    standsStill(context) &&
    first.num_pending === second.num_pending &&
    flow.first.last_seq === last &&
    flow.first.messages === messages;
  const overlaps = own.some((a, at) => own.slice(at + 1).some((b) => subjectsCollide(a, b)));
  if (everMatching == null || !isStill || overlaps || isCopyBehind(of, leader)) return 0;
  const matching = everMatching - countSequences(flow.second, startOf(flow.config)).gone;
  return Math.max(0, matching - second.num_pending - deliveries);
}

/** Like `countSkipped` for a consumer that takes every message. The stream must have been read after the consumer. */
export function countPassedStored({ delivered }: ConsumerFigures, { messages, last_seq: last }: Sequences): number {
  const ahead = last - delivered.stream_seq;
  return ahead < 0 ? 0 : Math.max(0, messages - ahead - delivered.consumer_seq);
}
