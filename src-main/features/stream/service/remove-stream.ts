import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { requireMetaQuorum } from './meta-quorum.ts';
import { streamNames } from './stream-names.ts';

interface Counts {
  messages: number | null;
  bytes: number | null;
}

const COUNT_TIMEOUT_MS = 1_000;
const DELETE_TIMEOUT_MS = 5_000;
/**
 * The timeout for deleting a stream whose servers are down. It is short because no response will come, and the meta
 * leader removes the stream well within this time.
 */
const OFFLINE_TIMEOUT_MS = 1_000;

/**
 * Deletes the stream, and returns how many messages and bytes it had. The counts are `null` if its leader does not
 * answer, because counts from an earlier poll would lack the latest messages. An R1 stream on a dead node is deleted
 * without a response, so this confirms such a deletion by checking the list of stream names.
 *
 * @param meta the known state of the meta group, to refuse at once without a quorum
 * @param isOffline whether all servers with a replica are down
 * @throws JetlabError `no-quorum`, `stream-not-found`, `jetstream-unavailable`, `no-server`, `server-timeout`
 */
export async function removeStream(
  account: AccountSession,
  name: string,
  meta: RaftGroup | null,
  isOffline = false,
): Promise<Counts> {
  requireMetaQuorum(meta);
  const counts = (isOffline ? null : await countsOf(account, name)) ?? { messages: null, bytes: null };
  const context = {
    request: `the deletion of ${name}`,
    stream: name,
    timeoutMs: isOffline ? OFFLINE_TIMEOUT_MS : DELETE_TIMEOUT_MS,
  };
  try {
    await account.api.deleteStream(name, context);
  } catch (error) {
    if (!isSilence(error) || !(await isGone(account, name))) throw error;
  }
  return counts;
}

async function countsOf(account: AccountSession, name: string): Promise<Counts | null> {
  const context = { request: `the counts of ${name}`, stream: name, timeoutMs: COUNT_TIMEOUT_MS };
  try {
    const { state } = await account.api.streamInfo(name, context);
    return typeof state === 'object' && state !== null ? numbersOf(state) : null;
  } catch (error) {
    if (isJetlabError(error, 'stream-not-found')) throw error;
    return null;
  }
}

function numbersOf(state: object): Counts {
  const number = (value: unknown) => (typeof value === 'number' ? value : null);
  return {
    messages: number('messages' in state ? state.messages : null),
    bytes: number('bytes' in state ? state.bytes : null),
  };
}

function isSilence(error: unknown): error is JetlabError {
  return (['server-timeout', 'no-leader', 'server-disconnected'] as const).some((code) => isJetlabError(error, code));
}

async function isGone(account: AccountSession, name: string): Promise<boolean> {
  const names = await streamNames(account).catch(() => null);
  return names !== null && !names.includes(name);
}
