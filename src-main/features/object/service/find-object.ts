import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { readDirect, readFromLeader } from '#features/bucket/service/read-message.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { isTransient } from '#platform/nats/retry-during-election.ts';
import { objectError } from '../model/errors.ts';
import type { ObjectEntry } from '../model/object.ts';
import { readMeta, type MetaMessage } from './meta.ts';
import { metaSubject, streamOf } from './names.ts';

/** The parsed meta message of an object. A deleted object has one too, which marks it as deleted. */
export type FoundMeta = NonNullable<ReturnType<typeof readMeta>>;

/**
 * Reads the newest meta message of an object by its subject: from the stream's leader, which is always current, or from
 * a replica if there is no leader. Returns `null` if there never was such a message, or if it was purged.
 *
 * @param from `leader` forbids the fallback to a replica; use it before a write
 * @throws JetlabError `stream-not-found`, `no-leader`, `server-timeout`, `no-server`
 */
export async function findMeta(
  account: AccountSession,
  bucket: string,
  subject: string,
  from: 'leader' | 'any',
): Promise<FoundMeta | null> {
  const message = await lastOf(account, bucket, subject, from);
  return message === null ? null : readMeta(bucket, message);
}

/**
 * Returns the expected last subject sequence to send with a write that must succeed only if the object name is unused.
 * If the name's last meta message marks a deletion or an expiry, the result is that message's sequence. Otherwise it is
 * 0, so the server refuses the write if an object has the name.
 */
export async function freeRevision(account: AccountSession, bucket: string, subject: string): Promise<number> {
  const message = await lastOf(account, bucket, subject, 'leader');
  if (message === null) return 0;
  const meta = readMeta(bucket, message);
  return meta === null || meta.deleted ? message.seq : 0;
}

/**
 * Returns the subject for the meta message of an upload. If the upload replaces an object, it keeps that object's
 * subject, which may be non-standard. The client that stored the old object then also finds the new one.
 */
export async function subjectToWrite(
  account: AccountSession,
  bucket: string,
  name: string,
  replaces: number,
): Promise<string> {
  if (replaces === 0) return metaSubject(bucket, name);
  return getObject(account, bucket, name).then(
    ({ subject }) => subject,
    (error: unknown) => {
      if (isJetlabError(error, 'object-not-found')) return metaSubject(bucket, name);
      throw error;
    },
  );
}

/** The object with this name. @throws JetlabError `object-not-found`, and the errors of `findMeta` */
export async function getObject(
  account: AccountSession,
  bucket: string,
  name: string,
  from: 'leader' | 'any' = 'any',
): Promise<ObjectEntry> {
  const found =
    (await findMeta(account, bucket, metaSubject(bucket, name), from)) ??
    (await findMeta(account, bucket, odd(bucket, name), from));
  if (found === null || found.deleted) throw objectError('object-not-found', { bucket, name });
  return found.entry;
}

/** Returns the non-standard meta subject that `@nats-io/obj` 3.4 uses for an object name with Latin-1 letters. */
function odd(bucket: string, name: string): string {
  const bytes = Buffer.from(name, 'latin1').toString('base64url');
  return `$O.${bucket}.M.${bytes}${'='.repeat((4 - (bytes.length % 4)) % 4)}`;
}

const MAX_LINKS = 8;

/**
 * Follows object links, also into other buckets, until it reaches an object with data.
 *
 * @throws JetlabError `object-link-broken` if a link points to a missing object or a whole bucket, or the links form a
 * cycle
 */
export async function resolveObject(
  account: AccountSession,
  bucket: string,
  name: string,
): Promise<{ bucket: string; entry: ObjectEntry }> {
  let at = { bucket, entry: await getObject(account, bucket, name) };
  for (let hops = 0; at.entry.link !== null; hops += 1) {
    const { link } = at.entry;
    const target = link.name === null ? `bucket ${link.bucket}` : `${link.name} in ${link.bucket}`;
    const broken = (reason: string) => objectError('object-link-broken', { name, target, reason });
    if (link.name === null) throw broken('it is a bucket, not an object');
    if (hops === MAX_LINKS) throw broken(`it has more than ${MAX_LINKS} links in a row`);
    const next = link.name;
    at = {
      bucket: link.bucket,
      entry: await getObject(account, link.bucket, next).catch((error: unknown) => {
        if (isJetlabError(error, 'object-not-found')) throw broken('the object does not exist');
        if (isJetlabError(error, 'stream-not-found')) throw broken('the bucket does not exist');
        throw error;
      }),
    };
  }
  return at;
}

async function lastOf(
  account: AccountSession,
  bucket: string,
  subject: string,
  from: 'leader' | 'any',
): Promise<MetaMessage | null> {
  const stream = streamOf(bucket);
  const query = { last_by_subj: subject };
  return readFromLeader(account, stream, query).catch(async (error: unknown) => {
    if (from === 'leader' || !(error instanceof JetlabError) || !isTransient(error)) throw error;
    return readDirect(account, stream, query).then(
      ({ message }) => message,
      () => {
        throw error;
      },
    );
  });
}
