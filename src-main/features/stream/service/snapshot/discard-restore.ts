import { setTimeout as delay } from 'node:timers/promises';
import { isJetlabError } from '#basics/errors/errors.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { streamNames } from '../stream-names.ts';

const INFO_TIMEOUT_MS = 1_000;
const DELETE_TIMEOUT_MS = 2_000;
/**
 * How long to wait until the stream is deleted. Long enough for the election of a stream leader, without which a
 * deletion may get no response.
 */
const GONE_WITHIN_MS = 20_000;
const POLL_MS = 200;
/** The tolerance for the difference between the clocks of two servers in a cluster. */
const CLOCK_SKEW_MS = 250;

/**
 * Deletes the stream that a failed restore has created. In a cluster, the servers would otherwise keep that stream, and
 * elect a leader for it some seconds later.
 *
 * @param createdBy the `performance.now()` time by which the restore had created its stream. A stream that was created
 * later belongs to somebody else, and is not deleted
 * @returns whether the restore's stream is known to be gone
 */
export async function discardRestore(account: AccountSession, stream: string, createdBy: number): Promise<boolean> {
  const deadline = performance.now() + GONE_WITHIN_MS;
  const context = { request: `the deletion of ${stream}`, stream, timeoutMs: DELETE_TIMEOUT_MS };
  while ((await isListed(account, stream)) !== false) {
    if (performance.now() > deadline) return false;
    if (await isYounger(account, stream, createdBy)) return true;
    const failure = await account.api.deleteStream(stream, context).then(
      () => null,
      (error: unknown) => error,
    );
    if (isJetlabError(failure, 'not-permitted') || isJetlabError(failure, 'no-server')) return false;
    await delay(POLL_MS);
  }
  return true;
}

/** Whether the account has a stream with this name, with or without a leader. `null` if no server answers. */
export function isListed(account: AccountSession, stream: string): Promise<boolean | null> {
  return streamNames(account).then(
    (names) => names.includes(stream),
    () => null,
  );
}

/**
 * Whether the stream was created after `than`, a `performance.now()` time. Compares the stream's age with the time
 * since `than`, because the server's clock can differ from this machine's.
 */
async function isYounger(account: AccountSession, stream: string, than: number): Promise<boolean> {
  const elapsedMs = performance.now() - than;
  const context = { request: `the state of ${stream}`, stream, timeoutMs: INFO_TIMEOUT_MS };
  const info = await account.api.streamInfo(stream, context).catch(() => null);
  if (info?.ts === undefined) return false;
  return Date.parse(info.ts) - Date.parse(info.created) < elapsedMs - CLOCK_SKEW_MS;
}
