import { timeOf } from '../format.ts';
import { lastDelivery, type ConsumerCase } from './case.ts';

/** A consumer with waiting messages counts as stuck after this time without a delivery or an ack. */
export const STUCK_MS = 60_000;

/** Returns a lower bound for how long a message has waited since the last delivery or ack that the server reports. */
export function blockedForMs(context: ConsumerCase): number {
  const { second, next, of, created, now } = context;
  const storedAt = next?.at ?? of.lastAt ?? now;
  // After a restart, the server reports neither the last delivery nor the last ack, so fall back to the consumer's
  // creation time. For a mirror, use the current time, because its messages have the origin's timestamps.
  const deliveredAt = lastDelivery(context) ?? (of.mirror === null ? (created ?? now) : now);
  return now - Math.max(storedAt, deliveredAt, timeOf(second.ack_floor.last_active) ?? 0);
}
