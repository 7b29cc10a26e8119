import { isJetlabError } from '#basics/errors/errors.ts';
import { retry } from '#basics/node/wait/index.ts';

const TIMEOUT_MS = 12_000;
const RETRY_MS = 250;

/**
 * Repeats a request that the server refuses with 10005, "no suitable peers for placement, peer offline", although every
 * node is connected. nats-server 2.15.1 responds like that for a moment after a busy machine has stalled it. The
 * refused request has changed nothing, so repeating it is safe.
 */
export async function placed<T>(
  ask: () => Promise<T>,
  isWhole: () => boolean,
  timeouts = { withinMs: TIMEOUT_MS, everyMs: RETRY_MS },
): Promise<T> {
  const isTransient = (error: unknown): boolean =>
    isJetlabError(error, 'no-suitable-peers') && error.details.description.includes('offline') && isWhole();
  return retry(ask, isTransient, { timeoutMs: timeouts.withinMs, everyMs: timeouts.everyMs });
}
