import { createHash } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { readBatch } from '#features/message/service/direct-get.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { objectError } from '../model/errors.ts';
import type { ObjectEntry } from '../model/object.ts';
import { chunkSubject, digestText, streamOf } from './names.ts';

export interface Chunk {
  seq: number;
  data: Uint8Array;
}

interface ReadOptions {
  account: AccountSession;
  bucket: string;
  entry: Pick<ObjectEntry, 'name' | 'nuid' | 'chunks' | 'size' | 'digest'>;
  /** The maximum number of chunks to read, from the first one on; all by default. */
  max?: number;
  signal?: AbortSignal;
  /** Called when a request failed and the reader continues after the last chunk. */
  onResume?: () => void;
}

/** The number of chunks in one request. The next request is sent once all of them have arrived. */
const BATCH = 64;
const BATCH_BYTES = 8 * 1024 * 1024;
const REQUEST_MS = 4_000;
/**
 * How long to retry without progress. An election takes 4 to 9 s, and a replica that is behind catches up in that time.
 */
const TIMEOUT_MS = 20_000;
const RETRY_MS = 250;

/**
 * Reads the chunks of an object in order, directly from a replica, in batches of 64. The next batch is requested while
 * the current one is yielded. After a lost connection or an election, or if the replica is behind, it continues after
 * the last chunk. It gives up after 20 s without progress.
 *
 * @throws JetlabError `object-damaged` if chunks are missing, `stream-not-found`, `no-leader`, `server-timeout`,
 *   `no-server`
 */
export async function* readChunks(options: ReadOptions): AsyncGenerator<Chunk> {
  const { account, bucket, entry, signal, onResume } = options;
  const last = Math.min(entry.chunks, options.max ?? Infinity);
  let read = 0;
  let lastSeq = 0;
  let progressAt = performance.now();
  let next = fetchBatch(account, bucket, entry.nuid, { seq: 1, max: last });
  next.catch(() => undefined);
  while (read < last) {
    signal?.throwIfAborted();
    const batch = await next.catch((thrown: unknown) => {
      if (thrown instanceof JetlabError) return thrown;
      throw thrown;
    });
    signal?.throwIfAborted();
    if (batch instanceof JetlabError || batch.length === 0) {
      const isOver = performance.now() - progressAt > TIMEOUT_MS;
      if (batch instanceof JetlabError && (isOver || isJetlabError(batch, 'stream-not-found'))) throw batch;
      // No chunk arrived, although the object has not been read completely. Ask the leader for its count of chunks, to
      // distinguish a replica that is behind from chunks that were deleted.
      if (isOver || (!(batch instanceof JetlabError) && (await isComplete(account, bucket, entry, read)) === 'short')) {
        const reason = `${read} of ${entry.chunks} chunks are there`;
        throw objectError('object-damaged', { bucket, name: entry.name, reason });
      }
      onResume?.();
      await delay(RETRY_MS);
    } else {
      progressAt = performance.now();
      lastSeq = batch.at(-1)?.seq ?? lastSeq;
    }
    const wanted = last - read - (batch instanceof JetlabError ? 0 : batch.length);
    if (wanted > 0) {
      next = fetchBatch(account, bucket, entry.nuid, { seq: lastSeq + 1, max: wanted });
      next.catch(() => undefined);
    }
    if (batch instanceof JetlabError) continue;
    for (const chunk of batch) {
      yield chunk;
      read += 1;
    }
  }
}

/**
 * Like `readChunks`, but checks size and digest. Throws after the last chunk if the object is damaged.
 *
 * @throws JetlabError `object-damaged`
 */
export async function* readVerified(options: ReadOptions): AsyncGenerator<Chunk> {
  const { bucket, entry } = options;
  const hash = createHash('sha256');
  let size = 0;
  for await (const chunk of readChunks(options)) {
    hash.update(chunk.data);
    size += chunk.data.byteLength;
    yield chunk;
  }
  const damaged = (reason: string) => objectError('object-damaged', { bucket, name: entry.name, reason });
  if (size !== entry.size) throw damaged(`it has ${size} bytes instead of ${entry.size}`);
  if (entry.digest !== '' && !isSameDigest(entry.digest, hash.digest())) {
    throw damaged('its digest is wrong');
  }
}

/**
 * Whether a stored digest matches a hash. Accepts base64url with or without padding, and the plain base64 that old
 * clients write.
 */
export function isSameDigest(written: string, hash: Buffer): boolean {
  const plain = (text: string) =>
    text
      .replace(/^SHA-256=/i, '')
      .replaceAll('+', '-')
      .replaceAll('/', '_')
      .replace(/=+$/, '');
  return plain(written) === plain(digestText(hash));
}

/**
 * Asks the leader how many chunks of the object are stored. Returns `short` if the stream has fewer chunks than the
 * object should have and all of them have been read, and `unknown` if the request fails.
 */
async function isComplete(
  account: AccountSession,
  bucket: string,
  { nuid, chunks }: ReadOptions['entry'],
  read: number,
): Promise<'whole' | 'short' | 'unknown'> {
  const counted = await countChunks(account, bucket, nuid).catch(() => null);
  if (counted === null) return 'unknown';
  return counted < chunks && counted <= read ? 'short' : 'whole';
}

/** Number of stored chunks with this nuid, from the leader. */
export async function countChunks(account: AccountSession, bucket: string, nuid: string): Promise<number> {
  const stream = streamOf(bucket);
  const subject = chunkSubject(bucket, nuid);
  const context = { request: `the chunks in ${stream}`, stream, timeoutMs: REQUEST_MS };
  const info = await account.api.streamInfo(stream, context, { subjects_filter: subject });
  const state = info['state'] as { subjects?: Record<string, number> | null } | undefined;
  return state?.subjects?.[subject] ?? 0;
}

async function fetchBatch(
  account: AccountSession,
  bucket: string,
  nuid: string,
  { seq, max }: { seq: number; max: number },
): Promise<Chunk[]> {
  const from = { seq, next_by_subj: chunkSubject(bucket, nuid) };
  const limits = { count: Math.min(BATCH, max), maxBytes: BATCH_BYTES, silenceMs: REQUEST_MS };
  return (await readBatch(account, streamOf(bucket), from, limits)).messages;
}
