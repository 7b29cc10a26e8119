import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { StreamFlow } from './balance/stream-balance.ts';
import { duration, timeOf } from './format.ts';

/** Whether `max_age` deletes a message that has been stored for `ageMs`. */
export function reachesMaxAge(config: Partial<StreamConfig> | undefined, ageMs: number): boolean {
  const maxAge = config?.max_age ?? 0;
  return maxAge > 0 && maxAge / 1e6 <= ageMs;
}

/**
 * Names what can delete a stored message by the time `at`: `max_age`, or a TTL. Returns `null` if neither can.
 *
 * @param storedAt when the message was stored; by default, the time of the stream's oldest message
 */
export function expiryBy(flow: StreamFlow | undefined, at: number, storedAt?: number): string | null {
  if (flow === undefined) return null;
  const { config, second } = flow;
  if (reachesMaxAge(config, at - (storedAt ?? timeOf(second.first_ts) ?? 0)))
    return `max_age ${duration(config.max_age)}`;
  return config.allow_msg_ttl === true ? 'a Nats-TTL' : null;
}
