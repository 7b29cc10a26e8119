import { isJetlabError } from '#basics/errors/errors.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { holdings } from '#features/target/service/node-answers.ts';
import type { Target } from '#features/target/service/target.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { Journal, Operation } from '#platform/workspace/journal.ts';
import { listConsumers } from '../consumer-requests.ts';
import { readBackup } from './backup-folder.ts';
import { discardRestore, isListed } from './discard-restore.ts';

type Restore = NonNullable<Operation['restore']>;

/** How long the cleanup at the lab's start waits for the partly restored stream to get a leader. */
const LEADER_WITHIN_MS = 15_000;
const REPLICAS_WITHIN_MS = 5_000;
const INFO_TIMEOUT_MS = 1_000;
const POLL_MS = 200;

/** Runs a restore with an entry in the journal. `run` reports its progress by calling `note`. */
export async function journalRestore<T>(
  { journal, target }: { journal: Journal; target: Target },
  begun: Pick<Restore, 'stream' | 'folder' | 'retry'>,
  run: (note: (change: Partial<Restore>) => void) => Promise<T>,
): Promise<T> {
  const { over } = target.run;
  let restore: Restore = { ...begun, persistence: target.status.persistence, upload: null };
  using entry = journal.begin({ notice: formatDoubt(restore), restore });
  try {
    return await run((change) => {
      restore = { ...restore, ...change };
      entry.update({ notice: formatDoubt(restore), restore });
    });
  } catch (error) {
    // If the lab was stopped during the restore, the restore could not delete its stream, so keep the journal entry for
    // a later cleanup.
    const mayBeLeft = isJetlabError(error, 'restore-incomplete') || isJetlabError(error, 'replacement-failed');
    if (mayBeLeft && over.signal.aborted) entry.abandon();
    throw error;
  }
}

/**
 * Cleans up after an interrupted restore in the lab, and returns the notice for the user. Deletes the stream only if
 * the restore has certainly created it, and it holds nothing that the backup lacks. Not used for remote servers, which
 * have another clock and other users.
 */
export async function settleRestore(lab: Target, restore: Restore): Promise<string> {
  const { account } = lab.run;
  const { stream, retry } = restore;
  const stopped = `Jetlab stopped during the restore of ${stream}.`;
  if ((await isListed(account, stream)) === false) return `${stopped} There is no stream ${stream} now. ${retry}`;
  const isDeleted = (await isUntouched(lab, restore)) && (await discardRestore(account, stream, performance.now()));
  return isDeleted ? `${stopped} It has now deleted the incomplete stream. ${retry}` : formatDoubt(restore);
}

function formatDoubt({ stream, retry }: Restore): string {
  return (
    `Jetlab stopped during the restore of ${stream}. A stream ${stream} may be left that lacks messages and consumers, or whose replicas differ. ` +
    `Jetlab has not deleted it, because it may be complete or in use. Check it, and delete it if it is incomplete. ${retry}`
  );
}

/**
 * Whether the stream can safely be deleted: the restore created it, no client has added messages or consumers to it,
 * and the backup still exists.
 */
async function isUntouched(lab: Target, { stream, folder, upload }: Restore): Promise<boolean> {
  const { account } = lab.run;
  const backup = await readBackup(folder).catch(() => null);
  if (upload === null || backup === null) return false;
  const context = { request: `the state of ${stream}`, stream, timeoutMs: INFO_TIMEOUT_MS };
  const info = await pollUntil(
    () => account.api.streamInfo(stream, context).catch(() => null),
    (found) => found !== null,
    { timeoutMs: LEADER_WITHIN_MS, everyMs: POLL_MS },
  );
  if (info === null) return false;
  // A stream that was created between the restore request and the server's acceptance of it must be the restored
  // stream, because the server accepts a restore only for an unused name.
  const createdAt = Date.parse(info.created);
  if (!(createdAt >= upload.askedAt && createdAt <= upload.acceptedAt)) return false;
  if (!(await hasOnlyOldConsumers(account, stream, upload.askedAt).catch(() => false))) return false;
  return hasOnlyOldMessages(lab, stream, upload.askedAt).catch(() => false);
}

/**
 * Whether the stream has only messages from before the restore. Restored messages keep their times, so a later message
 * was published by a client. Asks every node, because the replicas of a partly restored stream differ, and the leader
 * may lack a message that another replica has.
 */
async function hasOnlyOldMessages({ run, status }: Target, stream: string, before: number): Promise<boolean> {
  const ask = async (node: NodeName) => ({
    node,
    jsz:
      (await run
        .monitorOf(node)
        ?.jsz()
        .catch(() => null)) ?? null,
  });
  const answers = await pollUntil(
    () => Promise.all(status.nodes.map(ask)),
    (all) => all.every(({ jsz }) => jsz !== null),
    { timeoutMs: REPLICAS_WITHIN_MS, everyMs: POLL_MS },
  );
  const replicas = holdings(answers).get(stream) ?? [];
  if (replicas.length === 0 || answers.some(({ jsz }) => jsz === null)) return false;
  return replicas.every(({ detail: { state } }) => state.last_seq === 0 || Date.parse(state.last_ts ?? '') < before);
}

/**
 * Whether all consumers of the stream were created before `before`. It lists the consumers instead of using the count
 * in the stream's state, because that count includes restored consumers that the cluster has not assigned.
 */
async function hasOnlyOldConsumers(account: AccountSession, stream: string, before: number): Promise<boolean> {
  const names = await listConsumers(account, stream, 'NAMES');
  if (names.length === 0) return true;
  const infos = await listConsumers(account, stream, 'LIST');
  const old = infos.filter((info) => Date.parse((info as { created: string }).created) < before);
  return old.length >= names.length;
}
