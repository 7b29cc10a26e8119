import type { ConsumerFigures } from '#features/stream/model/consumer.ts';
import { timeOf } from '../format.ts';
import { limitsAtWork, type StreamFlow } from './stream-balance.ts';

/** A message is about to expire once it has waited for this part of the time for which the stream keeps one. */
const NEARLY_EXPIRED = 0.8;

export const OVERTAKEN_EFFECT =
  'What it does not reach in time goes without a delivery. No server tells how many of those match its filter.';

interface Reader {
  first: ConsumerFigures;
  second: ConsumerFigures;
  /** When its next message was stored. */
  nextAt: number | null | undefined;
}

/**
 * Says that a limit is removing messages before a consumer gets them, or nearly so; otherwise `null`. With a filter
 * that is all that two samples show of a loss, because no server keeps the subjects of removed messages.
 */
export function describeOvertaking(who: string, reader: Reader, flow: StreamFlow, now: number): string | null {
  const { first, second } = reader;
  const { name, retention = 'limits' } = flow.config;
  const { first_seq: oldest } = flow.second;
  const removed = oldest - flow.first.first_seq;
  if (removed <= 0 || first.num_pending === 0 || second.num_pending === 0 || limitsAtWork(flow, now).length === 0)
    return null;
  const lead = second.delivered.stream_seq + 1 - oldest;
  const deliveries = second.delivered.consumer_seq - first.delivered.consumer_seq;
  const areEarlierGone =
    retention === 'limits' && lead < 0 && deliveries < first.num_pending && oldest > flow.first.last_seq;
  // A consumer of a rare subject is always behind the oldest message, so only its own next message shows a risk.
  if (!areEarlierGone && !isNextAtRisk(reader, flow, now)) return null;
  if (lead < 0) return `${name} is removing messages that ${who} has not reached.`;
  // Each delivery puts an overtaken consumer just ahead of the limit again.
  return lead <= removed ? `${name} is removing its oldest messages, and ${who} is barely ahead of that.` : null;
}

/** Whether the consumer's next message is among those that a limit removes next. */
function isNextAtRisk({ nextAt }: Reader, { config, second }: StreamFlow, now: number): boolean {
  const { retention = 'limits', discard, max_age: age = 0, max_msgs: most = -1, max_bytes: bytes = -1 } = config;
  const waitedMs = now - (nextAt ?? now);
  const lacksBytes = bytes > 0 && bytes - second.bytes < second.bytes / second.messages;
  const isFull = discard !== 'new' && (lacksBytes || (most > 0 && second.messages >= most));
  if (retention === 'limits' || isFull) return waitedMs > NEARLY_EXPIRED * (now - (timeOf(second.first_ts) ?? now));
  // With another retention, acks remove the oldest messages too.
  return age > 0 && waitedMs > (NEARLY_EXPIRED * age) / 1e6;
}
