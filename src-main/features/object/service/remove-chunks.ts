import { isJetlabError } from '#domain/errors.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';
import { findMeta } from './find-object.ts';
import { chunkSubject, streamOf } from './names.ts';
import { ACK_MS } from './write-errors.ts';

/** Deletes the chunks of a nuid. Retries during elections. @param signal stops waiting for a leader */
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

/** Identifies chunks that may no longer belong to an object, with the meta subject at which that can be checked. */
export interface OrphanedChunks {
  bucket: string;
  nuid: string;
  /** The meta subject of the object. Missing in records of older Jetlab versions. */
  subject?: string | undefined;
}

/**
 * Deletes chunks that no object uses any more. First asks the leader for the object's meta message, and checks that it
 * does not refer to the chunks. Jetlab may not know of that message, if it was written just before the host exited or
 * its ack was lost. Does nothing if the bucket no longer exists.
 *
 * @throws any other error; the caller must then keep its record of the chunks
 */
export async function removeOrphaned(
  account: AccountSession,
  { bucket, nuid, subject }: OrphanedChunks,
  signal: AbortSignal | null = null,
): Promise<void> {
  // Without the meta subject, it cannot be checked whether an object uses the chunks. Leave them to the search for
  // orphans.
  if (subject === undefined) return;
  try {
    const now = await retryDuringElection(signal, () => findMeta(account, bucket, subject, 'leader'));
    if (now !== null && !now.deleted && now.entry.nuid === nuid) return;
    await purgeChunks(account, bucket, nuid, signal);
  } catch (error) {
    if (!isJetlabError(error, 'stream-not-found')) throw error;
  }
}
