import type { ConsumerConfig } from './schema.ts';

export interface ConsumerDefaults {
  deliver_policy: NonNullable<ConsumerConfig['deliver_policy']>;
  ack_policy: NonNullable<ConsumerConfig['ack_policy']>;
  replay_policy: 'instant' | 'original';
  ack_wait: number;
  max_deliver: number;
  max_ack_pending: number;
  max_waiting: number;
  priority_policy: NonNullable<ConsumerConfig['priority_policy']>;
  num_replicas: number;
}
export type CompleteConsumerConfig = ConsumerConfig & ConsumerDefaults;

const ACK_WAIT = 30_000_000_000;
const MAX_ACK_PENDING = 1_000;
const MAX_WAITING = 512;

/**
 * Returns the configuration with the server's default values filled in (`server/consumer.go`,
 * setConsumerConfigDefaults). Assumes that the servers have no consumer limits of their own.
 *
 * @param limits the stream's consumer limits, which also serve as default values
 */
export function withConsumerDefaults(
  config: ConsumerConfig,
  limits: { max_ack_pending?: number | undefined; inactive_threshold?: number | undefined } = {},
): CompleteConsumerConfig {
  const ack_policy = config.ack_policy ?? 'none';
  const isPush = (config.deliver_subject ?? '') !== '';
  const [firstWait] = config.backoff ?? [];
  const waits = ack_policy === 'explicit' || ack_policy === 'all';
  const pending = config.max_ack_pending || limits.max_ack_pending || 0;
  const deliver = config.max_deliver ?? -1;
  const waiting = Math.max(config.max_waiting ?? 0, 0);
  return {
    ...config,
    deliver_policy: config.deliver_policy ?? 'all',
    ack_policy,
    replay_policy: config.replay_policy ?? 'instant',
    ack_wait: firstWait ?? (config.ack_wait || (waits ? ACK_WAIT : 0)),
    max_deliver: deliver === 0 || deliver < -1 ? -1 : deliver,
    max_ack_pending: pending < -1 ? -1 : pending || (ack_policy === 'none' ? 0 : MAX_ACK_PENDING),
    max_waiting: waiting || (isPush ? 0 : MAX_WAITING),
    inactive_threshold: Math.max(config.inactive_threshold ?? 0, 0) || limits.inactive_threshold || 0,
    priority_policy: config.priority_policy ?? 'none',
    num_replicas: config.num_replicas ?? 0,
  };
}

/** The filters as one list, from either of the two fields. Empty means every subject. */
export function filtersOf({ filter_subject = '', filter_subjects }: ConsumerConfig): string[] {
  if ((filter_subjects?.length ?? 0) > 0) return [...(filter_subjects ?? [])];
  return filter_subject === '' ? [] : [filter_subject];
}

/**
 * Returns the filter `>` if an update would remove all of a consumer's filters, and otherwise no change. This works
 * around a bug in nats-server 2.15.1 (`swapSigSubs` in server/stream.go). After such an update, the server does not
 * signal new messages to the consumer until the next election, so clients get nothing.
 */
export function everyInsteadOfNone(next: readonly string[], now: readonly string[]): { filter_subject?: string } {
  return next.length === 0 && now.length > 0 ? { filter_subject: '>' } : {};
}

export function isPush({ deliver_subject = '' }: ConsumerConfig): boolean {
  return deliver_subject !== '';
}
