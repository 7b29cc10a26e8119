import type { StreamFlow } from './balance/stream-balance.ts';
import { duration, timeOf } from './format.ts';

/** Names what can delete a stored message by the time `at`: `max_age`, or a TTL. Returns `null` if neither can. */
export function expiryBy(flow: StreamFlow | undefined, at: number): string | null {
  if (flow === undefined) return null;
  const { max_age: maxAge = 0, allow_msg_ttl: hasTtls } = flow.config;
  if (maxAge > 0 && (timeOf(flow.second.first_ts) ?? 0) + maxAge / 1e6 <= at) return `max_age ${duration(maxAge)}`;
  return hasTtls === true ? 'a Nats-TTL' : null;
}
