import { isJetlabError } from '#basics/errors/errors.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';
import { findMeta } from './find-object.ts';
import { chunkSubject, streamOf } from './names.ts';
import { ACK_MS } from './write-errors.ts';

/** Deletes all chunks with this nuid. Retries while the bucket has no leader, until `signal` is aborted. */
export async function purgeChunks(
  account: AccountSession,
  bucket: string,
  nuid: string,
  signal: AbortSignal | null = null,
): Promise<number> {
  const stream = streamOf(bucket);
  const context = { request: `removing chunks of ${stream}`, stream, timeoutMs: ACK_MS };
  const answer = await retryDuringElection(signal, () =>
    account.api.purgeStream(stream, { filter: chunkSubject(bucket, nuid) }, context),
  );
  return typeof answer['purged'] === 'number' ? answer['purged'] : 0;
}

/** Identifies chunks that may no longer belong to an object. The meta message on `subject` shows whether they do. */
export interface OrphanedChunks {
  bucket: string;
  nuid: string;
  /** The meta subject of the object. Missing in records of older Jetlab versions. */
  subject?: string | undefined;
}

/**
 * Deletes chunks unless their object still uses them. It first reads the object's meta message from the leader, because
 * Jetlab's write of that message may have succeeded unnoticed: the ack was lost, or the host exited just after the
 * write. Does nothing if the bucket no longer exists.
 *
 * @throws if the check or the deletion fails; the caller must then keep its record of the chunks
 */
export async function removeOrphaned(
  account: AccountSession,
  { bucket, nuid, subject }: OrphanedChunks,
  signal: AbortSignal | null = null,
): Promise<void> {
  // Without the meta subject, Jetlab cannot check whether an object uses the chunks. Keep them; if they are unused, the
  // command `object.orphans` finds them.
  if (subject === undefined) return;
  try {
    const now = await retryDuringElection(signal, () => findMeta(account, bucket, subject, 'leader'));
    if (now !== null && !now.deleted && now.entry.nuid === nuid) return;
    await purgeChunks(account, bucket, nuid, signal);
  } catch (error) {
    if (!isJetlabError(error, 'stream-not-found')) throw error;
  }
}
