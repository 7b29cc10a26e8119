import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { formatFew } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import type { ScheduleLoss } from './pending-schedule.ts';

/*
 * Predicts whether a stream removes a schedule before it fires. A schedule is a message, and fires only while that
 * message is stored. The rules in this file come from experiments with nats-server 2.15.1, and
 * `schedules.server.test.ts` checks them against a running server.
 */

/** A consumer with its subject filters. Without a filter it gets every subject. */
export interface FilteredConsumer {
  name: string;
  filters: readonly string[];
}

/** A schedule that is stored, or is about to be. Times are milliseconds since the epoch. */
export interface ScheduleFacts {
  subject: string;
  target: string;
  /** The header `Nats-Schedule`. */
  schedule: string;
  /** The schedule's own `Nats-TTL` in seconds: 0 without one, -1 for `never`. */
  ttl: number;
  storedAt: number;
  /** When the schedule fires next; `null` if that is not known. */
  nextAt: number | null;
}

/** The loss to report when a later plain message on the schedule's subject has ended the schedule. */
export const OVERWRITTEN: ScheduleLoss = {
  cause: 'overwritten',
  severity: 'critical',
  text: 'It will not fire: a plain message on its subject has ended it.',
  remedy: 'Publish the schedule again, and give plain messages another subject',
};

/**
 * Returns why the stream will or may remove a schedule before it fires; `null` if it keeps the schedule. If there is
 * both a certain and a possible loss, returns the certain one.
 */
export function scheduleLoss(
  facts: ScheduleFacts,
  config: StreamConfig,
  consumers: readonly FilteredConsumer[],
): ScheduleLoss | null {
  const losses = [byRetention(facts, config, consumers), byAge(facts, config)].filter((loss) => loss !== null);
  const withSeverity = (wanted: ScheduleLoss['severity']) => losses.find(({ severity }) => severity === wanted);
  return withSeverity('critical') ?? withSeverity('warning') ?? losses[0] ?? null;
}

function byAge({ schedule, ttl, storedAt, nextAt }: ScheduleFacts, config: StreamConfig): ScheduleLoss | null {
  const [ttlNanos, maxAge] = [ttl > 0 ? ttl * 1e9 : Infinity, config.max_age || Infinity];
  const lifetime = Math.min(ttlNanos, maxAge);
  if (lifetime === Infinity) return null;
  const isOwn = ttlNanos < maxAge;
  const removes = `${isOwn ? 'its TTL' : 'max_age of the stream'} removes it ${formatDuration(nanosFromWire(lifetime))} after it was stored`;
  const remedy = isOwn
    ? 'Publish the schedule without a TTL. The header Nats-Schedule-TTL limits the messages that it publishes'
    : 'Raise max_age, or keep the schedule in a stream without one';
  const expiresFirst = nextAt !== null && storedAt + lifetime / 1e6 < nextAt;
  if (!expiresFirst && schedule.startsWith('@at ')) return null;
  // The TTL `never` exempts a message from max_age, except during a server's startup. A TTL that is merely longer than
  // max_age gives no exemption.
  if (ttl < 0) {
    const text = 'A restart of its servers can remove it once it is older than max_age, in spite of its TTL never.';
    return { cause: 'expires', severity: 'info', text, remedy };
  }
  if (expiresFirst) return { cause: 'expires', severity: 'critical', text: `It will not fire: ${removes}.`, remedy };
  return { cause: 'expires', severity: 'warning', text: `It will stop repeating: ${removes}.`, remedy };
}

function byRetention(
  { subject, target }: ScheduleFacts,
  { retention = 'limits' }: StreamConfig,
  consumers: readonly FilteredConsumer[],
): ScheduleLoss | null {
  if (retention === 'limits') return null;
  const receivers = consumers.filter((consumer) => receives(consumer, subject));
  const names = formatFew(receivers.map(({ name }) => name));
  if (retention === 'workqueue') {
    if (receivers.length === 0) return null;
    return {
      cause: 'acked',
      severity: 'warning',
      text: `It will not fire once ${names} acks it: that consumer gets the schedule itself, and a work queue removes what is acked.`,
      remedy: `Give ${names} a filter that matches ${target}, but not ${subject}`,
    };
  }
  const remedy = `Use limits retention, or add a consumer for ${subject} that never acks`;
  if (receivers.length === 0) {
    const text = 'It will not fire: no consumer gets its subject, so the interest stream removes it at once.';
    return { cause: 'no-interest', severity: 'critical', text, remedy };
  }
  return {
    cause: 'acked',
    // Lower the severity to `info` if a consumer gets the schedule but not the messages that the schedule publishes.
    // Such a consumer probably exists only to keep the schedule stored.
    severity: receivers.some((consumer) => !receives(consumer, target)) ? 'info' : 'warning',
    text: `It will not fire once it is acked by ${names}: an interest stream removes what all consumers have acked.`,
    remedy,
  };
}

function receives({ filters }: FilteredConsumer, subject: string): boolean {
  return filters.length === 0 || filters.some((filter) => subjectMatches(subject, filter));
}
