import { existsSync } from 'node:fs';
import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { retry } from '#basics/node/wait/index.ts';
import { LAB_ACCOUNT } from '#broker/cluster/access/model/access.ts';
import { originsFirst } from '#features/stream/model/origins-first.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import { keepSourcePositions } from '#features/stream/service/snapshot/keep-source-positions.ts';
import { newBackupFolder } from '#features/stream/service/snapshot/new-backup-folder.ts';
import { restoreSnapshot } from '#features/stream/service/snapshot/restore-snapshot.ts';
import type { Replication } from '#features/stream/service/snapshot/scale-up.ts';
import { takeSnapshot } from '#features/stream/service/snapshot/take-snapshot.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';
import type { HeldStream } from '../../model/memory-loss.ts';
import { untilApiAnswers } from '../api-answers.ts';
import { inAccount } from '../in-account.ts';
import type { LabRun } from '../lab-run.ts';
import { removeFolder } from '../storage.ts';

const INDEX_FILE = 'streams.json';

/** The streams in the order of their restore. The backup of the nth is in the folder named n. */
const Index = z.object({
  version: z.literal(1),
  streams: z.array(z.object({ account: z.string(), edge: z.string().nullable(), name: z.string(), label: z.string() })),
});
type Entry = z.infer<typeof Index>['streams'][number];

/** After a stream is deleted, the meta leader counts its memory as free only when the server next reports its usage. */
const UNTIL_FREED = { timeoutMs: 30_000, everyMs: 500 };
const NO_ROOM_CODES = [10005, 10028];

/** A stream that was not restored, with the folder of its backup. */
export interface Unrestored {
  label: string;
  folder: string;
  reason: string;
}

export function hasBackups(dir: string): boolean {
  return existsSync(join(dir, INDEX_FILE));
}

/** Backs the streams up with their consumers. The folder exists only once all backups are whole. */
export async function backUp(run: LabRun, streams: readonly HeldStream[], dir: string): Promise<void> {
  const unfinished = `${dir}.part`;
  await Promise.all([dir, unfinished].map(removeFolder));
  try {
    const read = [];
    for (const stream of streams) {
      const info = await inSession(run, stream, (at) => retryDuringElection(null, () => readStream(at, stream.name)));
      read.push({ ...info, stream });
    }
    const ordered = originsFirst(read);
    const createdAt = new Map(read.map(({ config, created }) => [config.name, Date.parse(created)]));
    for (const [i, { stream, config }] of ordered.entries()) {
      const into = await newBackupFolder(join(unfinished, String(i)));
      await inSession(run, stream, (at) => takeSnapshot(at, stream.name, { into, consumers: true }));
      if (config.sources?.length) await keepSourcePositions(into.folder, createdAt);
    }
    const index = Index.parse({ version: 1, streams: ordered.map(({ stream }) => stream) });
    await writeFile(join(unfinished, INDEX_FILE), `${JSON.stringify(index, null, 2)}\n`, { mode: 0o600 });
    await rename(unfinished, dir);
  } finally {
    await removeFolder(unfinished);
  }
}

/** Restores the backups in place of the streams that the restart has emptied. One that fails does not stop the others. */
export async function restoreAll(run: LabRun, dir: string, replication: Replication): Promise<Unrestored[]> {
  const { streams } = Index.parse(JSON.parse(await readFile(join(dir, INDEX_FILE), 'utf8')));
  const accounts = [LAB_ACCOUNT, ...run.cluster.access.tenants.map(({ name }) => name)];
  const unrestored: Unrestored[] = [];
  for (const [i, stream] of streams.entries()) {
    // The change that restarted the servers can have removed the account.
    if (!accounts.includes(stream.account)) continue;
    const folder = join(dir, String(i));
    await inSession(run, stream, async (at) => {
      await removeEmptied(at, stream.name);
      await retry(() => restoreSnapshot(at, folder, { replication }), lacksRoom, UNTIL_FREED);
    }).catch((error: unknown) => {
      run.over.signal.throwIfAborted();
      unrestored.push({ label: stream.label, folder, reason: toErrorData(error, 'stream.restore').message });
    });
  }
  return unrestored;
}

/** After a restart, a cluster has the stream without its messages. A single server does not have it. */
async function removeEmptied({ api }: AccountSession, stream: string): Promise<void> {
  await retryDuringElection(null, () =>
    api.deleteStream(stream, { request: `the restore of ${stream}`, stream }),
  ).catch((error: unknown) => {
    if (!isJetlabError(error, 'stream-not-found')) throw error;
  });
}

function lacksRoom(error: unknown): boolean {
  return isJetlabError(error) && NO_ROOM_CODES.includes(Number(Reflect.get(error.details, 'serverCode')));
}

function inSession<T>(run: LabRun, { account, edge }: Entry, work: (at: AccountSession) => Promise<T>): Promise<T> {
  return inAccount(run, account, async (sessions) => {
    const at = edge === null ? sessions.account : sessions.edges.get(edge);
    if (at === undefined) throw new Error(`The lab has no edge ${edge}.`);
    if (edge !== null) await untilApiAnswers(at, run.over.signal);
    return work(at);
  });
}
