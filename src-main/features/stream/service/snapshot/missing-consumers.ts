import { pollUntil } from '#basics/node/wait/index.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';
import { listConsumers } from '../consumer-requests.ts';

/** How long to wait for the next restored consumer. In a cluster they appear a moment after their stream. */
const NEXT_WITHIN = { timeoutMs: 5_000, everyMs: 50 };

/**
 * Waits for the consumers of a restored stream, and gives up when no further one has appeared within `NEXT_WITHIN`.
 * Returns the names of the consumers that are still missing.
 */
export async function missingConsumers(account: AccountSession, stream: string, wanted: string[]): Promise<string[]> {
  const read = async (): Promise<string[]> => {
    const names = new Set(await retryDuringElection(null, () => listConsumers(account, stream, 'NAMES')));
    return wanted.filter((name) => !names.has(name));
  };
  let missing = wanted;
  while (missing.length > 0) {
    const before = missing.length;
    missing = await pollUntil(read, ({ length }) => length < before, NEXT_WITHIN);
    if (missing.length >= before) break;
  }
  return missing;
}
