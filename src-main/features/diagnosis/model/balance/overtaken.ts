import type { ConsumerFigures } from '#features/consumer/model/consumer.ts';
import { timeOf } from '../format.ts';
import { limitsAtWork, type StreamFlow } from './stream-balance.ts';

/** A message is about to expire once it has waited for this part of the time for which the stream keeps one. */
const NEARLY_EXPIRED = 0.8;

export const OVERTAKEN_EFFECT = 'Those that match its filter go without a delivery. No server tells how many match.';

interface Reader {
  first: ConsumerFigures;
  second: ConsumerFigures;
  /** When its next message was stored. */
  nextAt: number | null | undefined;
}

/**
 * Whether a limit is removing messages that a consumer has not reached. With a filter that is all that the counters
 * show of a loss, because no server keeps the subjects of removed messages.
 */
export function isOvertaken({ first, second, nextAt }: Reader, flow: StreamFlow, now: number): boolean {
  const { retention = 'limits', max_age: age = 0 } = flow.config;
  const { first_seq: oldest } = flow.second;
  const isBehind = first.num_pending > 0 && second.num_pending > 0 && second.delivered.stream_seq < oldest - 1;
  if (!isBehind || oldest <= flow.first.first_seq || limitsAtWork(flow, now).length === 0) return false;
  const waitedMs = now - (nextAt ?? now);
  // With another retention, the acks of other consumers remove the oldest messages too.
  if (retention !== 'limits') return age > 0 && waitedMs > (NEARLY_EXPIRED * age) / 1e6;
  // A consumer of a rare subject is always behind the oldest message, so only its own next message shows a risk.
  const deliveries = second.delivered.consumer_seq - first.delivered.consumer_seq;
  const areEarlierGone = deliveries < first.num_pending && oldest > flow.first.last_seq;
  return areEarlierGone || waitedMs > NEARLY_EXPIRED * (now - (timeOf(flow.second.first_ts) ?? now));
}
