import { jetstream } from '@nats-io/jetstream';
import { headers as natsHeaders, nuid as nuids } from '@nats-io/nats-core';
import type { JetlabError } from '#basics/errors/errors.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';
import { objectError } from '../model/errors.ts';
import type { ObjectEntry } from '../model/object.ts';
import { findMeta, freeRevision } from './find-object.ts';
import { writeMeta } from './meta.ts';
import { metaSubject } from './names.ts';
import { ACK_MS, translateWrite } from './write-errors.ts';

/**
 * Writes an object's meta message if its subject still has the expected revision. If no ack arrives, it retries with
 * the same message id. If the server then reports a conflict, it reads the stored meta message to see whether the first
 * attempt succeeded.
 *
 * @param replaces the revision of the object that has the name now; 0 if the name is free, also after a deletion
 * @throws JetlabError `object-changed`, `bucket-sealed` …
 */
export async function writeEntry(
  account: AccountSession,
  bucket: string,
  entry: Parameters<typeof writeMeta>[1],
  replaces: number,
  signal: AbortSignal | null = null,
  subject = metaSubject(bucket, entry.name),
  deleted = false,
): Promise<ObjectEntry> {
  const message = natsHeaders();
  message.set('Nats-Rollup', 'sub');
  const id = nuids.next();
  const text = writeMeta(bucket, entry, new Date(), deleted);
  const expected =
    replaces === 0 ? await retryDuringElection(signal, () => freeRevision(account, bucket, subject)) : replaces;
  await retryDuringElection(signal, async () => {
    const connection = account.pick(`writing ${entry.name}`);
    try {
      await jetstream(connection, { timeout: ACK_MS }).publish(subject, text, {
        headers: message,
        msgID: id,
        timeout: ACK_MS,
        retries: 0,
        expect: { lastSubjectSequence: expected },
      });
    } catch (thrown) {
      const error = translateWrite(thrown, bucket, entry.name);
      if (!isConflict(error)) throw error;
      const now = await findMeta(account, bucket, subject, 'leader');
      const isOurs = now?.entry.nuid === entry.nuid && now.deleted === deleted;
      if (isOurs && now.entry.revision !== expected) return;
      const found = now?.entry.revision ?? 0;
      throw objectError(
        'object-changed',
        { bucket, name: entry.name, expected: replaces, found },
        { cause: error.message },
      );
    }
  });
  const written = await retryDuringElection(signal, () => findMeta(account, bucket, subject, 'leader'));
  if (!written) throw objectError('object-not-found', { bucket, name: entry.name });
  return written.entry;
}

/** Writes the meta message that marks an object as deleted, as every client does, but keeps its chunks. */
export async function writeDeleted(account: AccountSession, bucket: string, entry: ObjectEntry): Promise<void> {
  const gone = { ...entry, size: 0, chunks: 0, digest: '' };
  await writeEntry(account, bucket, gone, entry.revision, null, entry.subject, true);
}

function isConflict(error: JetlabError): boolean {
  const { serverCode } = error.details as { serverCode?: number };
  return serverCode === 10071 || serverCode === 10164;
}
