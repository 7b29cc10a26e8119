import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';

const ACK_WAIT_NS = 30e9;
/**
 * How long Jetlab assumes that a client may work on a message, as a multiple of ack_wait. It is more than 1 because a
 * client that sends in-progress acks works longer than ack_wait, and no server counter shows that.
 */
const WAITS = 10;
/** Extra time for a client that is being redeployed. */
const AWAY_MS = 60_000;

export const ackWaitMs = (config: Partial<ConsumerConfig>): number => (config.ack_wait ?? ACK_WAIT_NS) / 1e6;

/** Whether a client may still be processing a message that was delivered `sinceMs` ago. */
export function mayBeAtWork(config: Partial<ConsumerConfig>, sinceMs: number): boolean {
  return sinceMs <= WAITS * ackWaitMs(config) + AWAY_MS;
}
