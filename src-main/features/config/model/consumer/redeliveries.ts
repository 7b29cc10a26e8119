import { withConsumerDefaults } from './defaults.ts';
import type { ConsumerConfig } from './schema.ts';

/** One delivery of a message that gets no ack. */
export interface Delivery {
  /** The number of the delivery, starting at 1. */
  attempt: number;
  /** Nanoseconds after the first delivery. */
  at: number;
  /** How long the server waits for the ack. */
  wait: number;
}

export interface Redeliveries {
  deliveries: Delivery[];
  /**
   * What happens after the last listed delivery. `gives-up`: the server sends the max-deliveries advisory at the time
   * `at`. `goes-on`: the server keeps redelivering, each time after the last listed `wait`.
   */
  end: { at: number; what: 'gives-up' | 'goes-on' };
}

/** The maximum number of deliveries that a redelivery schedule lists for display. */
const MAX_SHOWN = 20;

/**
 * How long the server waits for the ack of a delivery. The last step of a backoff repeats.
 *
 * @param attempt the number of the delivery, starting at 1
 * @param wait the consumer's ack_wait, in the same unit as `backoff`
 */
export function waitForAck(attempt: number, wait: number, backoff: readonly number[] = []): number {
  return backoff[Math.min(attempt, backoff.length) - 1] ?? wait;
}

/** Whether this is the last delivery: without an ack, the server then stops redelivering the message. */
export function isLastDelivery(attempt: number, maxDeliver: number): boolean {
  return maxDeliver > 0 && attempt >= maxDeliver;
}

/**
 * Returns the times at which the server redelivers a message that gets no ack, computed from backoff, ack_wait and
 * max_deliver (`server/consumer.go`, checkPending). After a nak the server redelivers earlier. Returns `null` if the
 * consumer needs no acks, and so never redelivers.
 */
export function redeliverySchedule(config: ConsumerConfig): Redeliveries | null {
  const { ack_policy, ack_wait, max_deliver, backoff } = withConsumerDefaults(config);
  if (ack_policy === 'none' || ack_policy === 'flow_control') return null;
  const steps = Math.max(1, backoff?.length ?? 0);
  const count = max_deliver < 0 ? Math.min(steps + 3, MAX_SHOWN) : Math.min(max_deliver, MAX_SHOWN);
  const deliveries: Delivery[] = [];
  let at = 0;
  for (let attempt = 1; attempt <= count; attempt += 1) {
    const wait = waitForAck(attempt, ack_wait, backoff ?? []);
    deliveries.push({ attempt, at, wait });
    at += wait;
  }
  const isAll = max_deliver > 0 && max_deliver <= MAX_SHOWN;
  return { deliveries, end: { at, what: isAll ? 'gives-up' : 'goes-on' } };
}
