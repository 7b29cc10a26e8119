import type { NatsConnection } from '@nats-io/transport-node';
import { z } from 'zod';

const WithDomain = z.object({ domain: z.string() });

/** The JetStream domain in a server's INFO or in an advisory; empty if it has none. */
export const domainIn = (sent: unknown): string => WithDomain.safeParse(sent).data?.domain ?? '';

/**
 * Whether an advisory is known to come from another JetStream domain than the one behind `apiPrefix`. Advisories cross
 * leaf node connections, and streams in two domains can have the same name.
 */
export function isOfOtherDomain(advisory: unknown, { info }: NatsConnection, apiPrefix: string | null): boolean {
  if (apiPrefix === null) return info?.jetstream === true && domainIn(advisory) !== domainIn(info);
  const own = /^\$JS\.([^.]+)\.API$/.exec(apiPrefix)?.[1];
  return own !== undefined && domainIn(advisory) !== own;
}
