import { setTimeout as delay } from 'node:timers/promises';
import { apiSubjects } from '#domain/api-subjects.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/**
 * The timeout of the first attempt. It is short because a response takes a few milliseconds, and a server that ignored
 * one request answers a later one.
 */
const FIRST_TRY_MS = 100;
/** Each attempt gets more time than the one before, because the machine may be slow. */
const TIMEOUT_GROWS = 1.4;
const LONGEST_TRY_MS = 2_000;
const PAUSE_MS = 25;
/**
 * The timeout for all attempts together. It is longer than any delay that was measured. A limit is needed, because the
 * API may never respond if a node exits in the meantime.
 */
const TIMEOUT_MS = 20_000;

/**
 * Sends requests to the account's JetStream API until it answers. After a restart with data, a new meta leader may
 * ignore requests for about a second although every node reports itself as healthy (measured with 2.15.1). An
 * application that connects then would get a timeout. Returns `false` if there was no answer in time, or if `over`
 * aborts because the lab stops.
 */
export async function untilApiAnswers(account: AccountSession, over: AbortSignal): Promise<boolean> {
  const deadline = performance.now() + TIMEOUT_MS;
  for (let withinMs = FIRST_TRY_MS; !over.aborted && performance.now() < deadline; withinMs *= TIMEOUT_GROWS) {
    if (await isAnswered(account, Math.min(withinMs, LONGEST_TRY_MS))) return true;
    await delay(PAUSE_MS);
  }
  return false;
}

async function isAnswered(account: AccountSession, withinMs: number): Promise<boolean> {
  try {
    const manager = await account.manager(apiSubjects.accountInfo, withinMs);
    await manager.getAccountInfo();
    return true;
  } catch {
    return false;
  }
}
