import type { ConsumerFigures } from '#features/stream/model/consumer.ts';
import type { ConsumerCase } from '../case.ts';
import { diagnoseConsumer } from '../causes.ts';

export const NOW = Date.parse('2026-12-24T12:00:00Z');
export const ago = (seconds: number): string => new Date(NOW - seconds * 1_000).toISOString();
export const at = (consumer_seq: number, stream_seq: number, secondsAgo: number | null = null) => ({
  consumer_seq,
  stream_seq,
  last_active: secondsAgo === null ? null : ago(secondsAgo),
});

/** The counters of a pull consumer that received and acked all ten messages of its stream an hour ago. */
export const figures: ConsumerFigures = {
  num_pending: 0,
  num_ack_pending: 0,
  num_redelivered: 0,
  num_waiting: 0,
  delivered: at(10, 10, 3_600),
  ack_floor: at(10, 10, 3_600),
  paused: false,
  pauseRemainingMs: null,
  push_bound: null,
  priority_groups: [],
};
export const stream = {
  subjects: ['orders.>'],
  retention: 'limits',
  messages: 10,
  first_seq: 1,
  last_seq: 10,
  lastAt: NOW - 3_600_000,
  replicas: [],
  mirror: null,
  sources: [],
};
export const replica = { current: true, isDown: false, revive: null, lag: 0, silentMs: 200 };

/**
 * Diagnoses a sample consumer. `now` and `before` override its counters in the second and the first sample, and `more`
 * overrides its other facts.
 */
export function diagnoseSample(
  now: Partial<ConsumerFigures>,
  more: Partial<ConsumerCase> = {},
  before: Partial<ConsumerFigures> = now,
) {
  return diagnoseConsumer({
    kind: 'consumer',
    stream: 'ORDERS',
    consumer: 'billing',
    created: NOW - 7_200_000,
    apartMs: 700,
    now: NOW,
    config: { ack_policy: 'explicit', ack_wait: 30e9, max_ack_pending: 1_000, max_waiting: 512, max_deliver: -1 },
    first: { ...figures, ...before },
    second: { ...figures, ...now },
    leader: 'n1',
    replicas: [],
    isMatched: null,
    newest: { seq: 10, at: NOW - 3_600_000 },
    next: null,
    nearest: [],
    of: stream,
    others: [],
    givenUp: 0,
    listeners: null,
    cut: null,
    denied: null,
    pulls: [],
    naks: [],
    ...more,
  });
}
