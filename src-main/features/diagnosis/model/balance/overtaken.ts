import type { ConsumerFigures } from '#features/consumer/model/consumer.ts';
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

/** Says that a limit is removing messages before a consumer gets them, or nearly so; otherwise `null`. */
export function describeOvertaking(who: string, reader: Reader, flow: StreamFlow, now: number): string | null {
  const { name } = flow.config;
  if (isOvertaken(reader, flow, now)) return `${name} is removing messages that ${who} has not reached.`;
  return staysAtOldest(reader, flow, now)
    ? `${name} is removing its oldest messages, and ${who} is barely ahead of that.`
    : null;
}

/** Each delivery puts an overtaken consumer just ahead of the limit, so its position does not always show the loss. */
function staysAtOldest({ first, second, nextAt }: Reader, flow: StreamFlow, now: number): boolean {
  if ((flow.config.retention ?? 'limits') !== 'limits' || limitsAtWork(flow, now).length === 0) return false;
  const removed = flow.second.first_seq - flow.first.first_seq;
  const lead = second.delivered.stream_seq - flow.second.first_seq;
  return (
    removed > 0 && lead < removed && first.num_pending > 0 && second.num_pending > 0 && isAmongOldest(nextAt, flow, now)
  );
}

function isAmongOldest(storedAt: Reader['nextAt'], flow: StreamFlow, now: number): boolean {
  return now - (storedAt ?? now) > NEARLY_EXPIRED * (now - (timeOf(flow.second.first_ts) ?? now));
}

/**
 * Whether a limit is removing messages that a consumer has not reached. With a filter that is all that the counters
 * show of a loss, because no server keeps the subjects of removed messages.
 */
function isOvertaken({ first, second, nextAt }: Reader, flow: StreamFlow, now: number): boolean {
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
  return areEarlierGone || isAmongOldest(nextAt, flow, now);
}
