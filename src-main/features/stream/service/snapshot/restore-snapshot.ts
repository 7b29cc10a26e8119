import { isServerError, translateClientError } from '#basics/errors/client-errors.ts';
import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { translateServerError } from '#basics/errors/server-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { SubjectNames } from '#features/target/service/subject-names.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { isTransient, retryDuringElection } from '#platform/nats/retry-during-election.ts';
import { streamError } from '../../model/errors.ts';
import type { Repeats } from '../../model/restored.ts';
import { consumerDetail } from '../consumer-info.ts';
import { listConsumers, updateConsumer } from '../consumer-requests.ts';
import { wireConfig } from '../own-config.ts';
import { readStream } from '../read-stream.ts';
import { requireAssetName } from '../require-up.ts';
import { streamNames, streamWithAnyOf } from '../stream-names.ts';
import { archivedConsumers } from './archived-consumers.ts';
import { DATA_FILE, readBackup, readPieces, requireArchive } from './backup-folder.ts';
import { discardRestore, isListed } from './discard-restore.ts';
import { missingConsumers } from './missing-consumers.ts';
import { renewAssignment } from './renew-assignment.ts';
import { canScaleUp, reportsScaleUp, scaleUp, untilScaled, type Replication } from './scale-up.ts';

/** The size of each uploaded piece, unless max_payload is smaller. */
const PIECE_BYTES = 128 * 1024;
const PIECE_TIMEOUT_MS = 20_000;
/** The timeout for the end of a restore. After the upload, the server checks every block and elects a leader. */
const END_TIMEOUT_MS = 120_000;
/**
 * The maximum number of attempts for a restore that loses consumers. Three are enough, because each node deletes
 * orphaned consumers only once after its start.
 */
const MAX_ATTEMPTS = 3;
/** How long to wait until the restored consumers answer. */
const CONSUMERS_WITHIN_MS = 5_000;
const POLL_MS = 50;
/** How the server describes an archive that it cannot read. Its error code is the same for every failed restore. */
const DAMAGED_ARCHIVE = /invalid archive|unexpected EOF|s2: c|archive\/tar/;

export interface RestoreOptions {
  /**
   * Another name for the restored stream. If an existing stream has any of the backup's subjects, the restored stream
   * is created without subjects, and so listens only on its new name.
   */
  as?: string | null;
  /** Adapts the configuration to the servers that the stream is restored on. */
  fit?: (config: StreamConfig) => StreamConfig;
  /** Renames of subjects that are under way on the servers. */
  renames?: Pick<SubjectNames, 'newNames' | 'bothNames'>;
  /** `upload` by default, and wherever the servers refuse a scale-up. */
  replication?: Replication;
  /** Called if the stream is uploaded with several replicas, so that it can stall until its servers restart. */
  onReplicatedUpload?: () => void;
  signal?: AbortSignal;
  /**
   * Called when the server has accepted the restore, with the times of the request and of its response. Called again
   * with `null` just before the upload is completed.
   */
  onUpload?: (upload: { askedAt: number; acceptedAt: number } | null) => void;
  onProgress?: (progress: { bytes: number; total: number }) => void;
}

export interface Restored {
  stream: string;
  messages: number;
  /** Missing if the backup lacks no ack that Jetlab knows of. */
  repeats?: Repeats;
}

/**
 * Restores a stream from a backup, with its consumers if the backup has them. A restore that fails or is cancelled
 * deletes the stream that it has created, and no other.
 *
 * 30 s after a cluster node starts, it deletes the consumers that the meta leader does not know. This can hit the
 * consumers of a running restore, and the server still reports success. So this function checks the consumers, and
 * repeats the restore if some are missing. If the stream has new messages by then, it is kept, and this throws.
 *
 * @throws JetlabError `backup-unreadable`, `stream-exists`, `subject-overlap`, `transfer-stopped`, `server-refused`, …;
 *   `restore-incomplete` if a partly restored stream may remain; `restore-lacks-consumers`
 */
export async function restoreSnapshot(
  account: AccountSession,
  folder: string,
  options: RestoreOptions = {},
): Promise<Restored> {
  for (let attempt = 1; ; attempt += 1) {
    const { lastSeq, missing, createdBy, ...restored } = await upload(account, folder, options).catch(
      (error: unknown) => {
        // Limits or a placement can refuse the way over one replica, and still allow the stream itself.
        if ((options.replication ?? 'upload') === 'upload' || !isRefusal(error)) throw error;
        return upload(account, folder, { ...options, replication: 'upload' });
      },
    );
    if (missing.length === 0) return restored;
    const { stream } = restored;
    const now = await retryDuringElection(null, () => readStream(account, stream)).catch(() => null);
    const isKept = now?.state.last_seq !== lastSeq || !(await discardRestore(account, stream, createdBy));
    if (isKept || attempt === MAX_ATTEMPTS) throw streamError('restore-lacks-consumers', { stream, missing, isKept });
  }
}

function isRefusal(error: unknown): boolean {
  return error instanceof JetlabError && 'serverCode' in Object(error.details) && !isTransient(error);
}

/**
 * One attempt of a restore. The server answers STREAM.RESTORE with a subject, to which the backup is uploaded in acked
 * pieces. An empty message ends the upload.
 */
async function upload(
  account: AccountSession,
  folder: string,
  {
    as = null,
    fit = (config) => config,
    replication = 'upload',
    renames,
    signal,
    onReplicatedUpload,
    onUpload,
    onProgress,
  }: RestoreOptions,
): Promise<Restored & { lastSeq: number | undefined; missing: string[]; createdBy: number }> {
  const { file, bytes: total } = await readBackup(folder);
  const name = as ?? file.config.name;
  requireAssetName('stream', name);
  await requireArchive(folder);
  const request = `the restore of ${name}`;
  const context = { request, stream: name, timeoutMs: END_TIMEOUT_MS };
  if ((await streamNames(account)).includes(name)) {
    throw natsError('stream-exists', { stream: name, serverCode: 10130, description: 'it exists' });
  }
  // If Jetlab cannot read the archive, it leaves the decision to the server: the archive may be damaged, or have a
  // newer format.
  const archived = await archivedConsumers(folder, signal).catch(() => null);
  const consumers = archived?.lasting ?? [];
  const connection = account.pick(request);
  const own = as === null ? file.config.subjects : await freeSubjects(account, file.config);
  const subjects = own && renames ? renames.newNames(own) : own;
  // Check for overlapping subjects here, because during a restore each node checks only its own streams. A cluster
  // could otherwise end up with two streams that store the same subject.
  const other = await streamWithAnyOf(account, subjects ?? []);
  if (other !== null)
    throw natsError('subject-overlap', { stream: name, other, serverCode: 10065, description: 'subjects overlap' });
  const config = fit({ ...file.config, name, subjects });
  const { num_replicas: replicas = 1 } = config;
  const scalesUp =
    replication !== 'upload' && replicas > 1 && canScaleUp(connection.info, config) && !archived?.needReplicas;
  if (replicas > 1 && !scalesUp && reportsScaleUp(connection.info)) onReplicatedUpload?.();
  const body = { ...file, config: wireConfig(scalesUp ? { ...config, num_replicas: 1 } : config) };
  const askedAt = Date.now();
  const begun = await account.api.restoreStream(name, body, { ...context, timeoutMs: 15_000 });
  // The servers create the stream at some time between accepting the restore and finishing it. `createdBy` is an upper
  // bound for that time, so `finish` updates it.
  let createdBy = performance.now();
  onUpload?.({ askedAt, acceptedAt: Date.now() });
  const to = begun.deliver_subject;
  if (typeof to !== 'string')
    throw streamError('transfer-stopped', { what: request, reason: 'the server did not accept the restore' });
  const send = async (piece: Uint8Array, timeout: number): Promise<Record<string, unknown> | null> => {
    const message = await connection.request(to, piece, { timeout }).catch((error: unknown) => {
      throw translateClientError(error, { ...context, timeoutMs: timeout });
    });
    if (message.data.length === 0) return null;
    const answer = message.json<Record<string, unknown>>();
    const { error } = answer;
    if (!isServerError(error)) return answer;
    const cause = account.explain(translateServerError(error, context));
    if (!DAMAGED_ARCHIVE.test(error.description ?? '')) throw cause;
    const reason = `${DATA_FILE} is cut off or damaged (the server says: ${error.description})`;
    throw streamError('backup-unreadable', { folder, reason }, { cause });
  };
  const cancelled = () =>
    streamError('transfer-stopped', { what: `The restore of ${name}`, reason: 'it was cancelled' });
  // Check whether the stream already exists, so that a failed restore knows whether to delete it. A cluster assigns the
  // name as soon as it accepts the restore; a single server creates the stream only after a complete upload.
  const wasAssigned = (await isListed(account, name)) === true;
  let isCreated = false;
  const finish = async () => {
    const end = await send(new Uint8Array(), END_TIMEOUT_MS);
    isCreated = true;
    createdBy = performance.now();
    return end;
  };
  try {
    let bytes = 0;
    for await (const piece of readPieces(folder, Math.min(PIECE_BYTES, connection.info?.max_payload ?? Infinity))) {
      if (signal?.aborted) {
        // End the upload early. The server then refuses it and deletes its data.
        await finish().catch(() => null);
        throw cancelled();
      }
      await send(piece, PIECE_TIMEOUT_MS);
      bytes += piece.length;
      onProgress?.({ bytes, total });
    }
    onUpload?.(null);
    const end = await finish();
    if (signal?.aborted) throw cancelled();
    const missing = await missingConsumers(account, name, consumers);
    if (scalesUp) await scaleUp(account, name, replicas);
    else if (connection.info?.cluster && missing.length === 0) await renewAssignment(account, name);
    if (scalesUp && replication === 'scale-up') await untilScaled(account, name);
    if (renames && own?.join() !== subjects?.join()) {
      await renameFilters(account, name, { renames, consumers: consumers.length - missing.length });
    }
    const state = end?.['state'] as { messages?: number; last_seq?: number } | undefined;
    const messages = state?.messages ?? file.state.messages;
    const repeats = archived?.repeats.length ? { repeats: archived.repeats } : {};
    return { stream: name, messages, ...repeats, lastSeq: state?.last_seq, missing, createdBy };
  } catch (error) {
    // Another client has taken the name during the upload, so that stream must not be deleted.
    if (isJetlabError(error, 'stream-exists')) throw error;
    const isGone =
      wasAssigned || isCreated
        ? await discardRestore(account, name, createdBy)
        : (await isListed(account, name)) === false;
    if (isGone) throw error;
    const reason = toErrorData(error, 'stream.restore').message;
    throw streamError('restore-incomplete', { stream: name, reason }, { cause: error });
  }
}

/** Returns the configuration's subjects if no other stream has any of them; otherwise an empty list. */
async function freeSubjects(account: AccountSession, config: StreamConfig): Promise<string[]> {
  const subjects = config.subjects ?? [];
  return (await streamWithAnyOf(account, subjects)) === null ? subjects : [];
}

async function renameFilters(
  account: AccountSession,
  stream: string,
  { renames, consumers }: { renames: Pick<SubjectNames, 'newNames' | 'bothNames'>; consumers: number },
): Promise<void> {
  const found = await pollUntil(
    (): Promise<unknown[]> => listConsumers(account, stream, 'LIST').catch(() => []),
    ({ length }) => length >= consumers,
    { timeoutMs: CONSUMERS_WITHIN_MS, everyMs: POLL_MS },
  );
  for (const { config } of found.map(consumerDetail)) {
    const filters = filtersOf(config);
    const both = renames.bothNames(filters);
    if (both.join() === filters.join()) continue;
    const { filter_subject: _, ...rest } = config;
    await updateConsumer(account, stream, { ...rest, filter_subjects: both }, null);
  }
}
