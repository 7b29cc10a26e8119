import { readWhole } from '#features/bucket/service/read-whole.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import { readMessage } from '#features/message/service/read-message.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { ObjectEntry } from '../model/object.ts';
import { chunkSubject, streamOf } from './names.ts';
import { readChunks } from './read-chunks.ts';
import { DEFAULT_CHUNK } from './upload.ts';

/** The sequence and size of one chunk. */
export interface PlacedChunk {
  seq: number;
  size: number;
}

const MAX_KEPT = 64;
const FEW_CHUNKS = 16;

/**
 * Caches the sequence and size of each chunk of an object, by the object's nuid. The chunks of a nuid never change, so
 * the entries stay valid.
 */
export class ChunkMaps {
  readonly #kept = new Map<string, Promise<PlacedChunk[]>>();

  /**
   * Returns the sequence and size of each chunk of an object.
   *
   * @throws JetlabError `stream-not-found`, `server-timeout`
   */
  of(account: AccountSession, bucket: string, entry: ObjectEntry): Promise<PlacedChunk[]> {
    const known = this.#kept.get(entry.nuid);
    if (known) return known;
    const reading = readChunkPositions(account, bucket, entry);
    this.#kept.set(entry.nuid, reading);
    reading.then(
      (chunks) => chunks.length < entry.chunks && this.#kept.delete(entry.nuid),
      () => this.#kept.delete(entry.nuid),
    );
    const oldest = this.#kept.keys().next().value;
    if (this.#kept.size > MAX_KEPT && oldest !== undefined) this.#kept.delete(oldest);
    return reading;
  }
}

/**
 * Reads a byte range of an object, fetching only the chunks that the range needs. Cannot check the digest, which covers
 * the whole object.
 */
export async function readRange(
  account: AccountSession,
  bucket: string,
  entry: ObjectEntry,
  range: { offset: number; length: number },
  maps: ChunkMaps,
): Promise<Buffer> {
  const end = Math.min(entry.size, range.offset + range.length);
  if (range.offset >= end) return Buffer.alloc(0);
  // A preview needs only the first chunks. Read those from any replica, without looking up the positions of all chunks.
  const fromStart = Math.ceil(end / (entry.maxChunkSize ?? DEFAULT_CHUNK));
  if (fromStart <= FEW_CHUNKS) {
    const all: Uint8Array[] = [];
    let size = 0;
    for await (const { data } of readChunks({ account, bucket, entry, max: fromStart })) {
      all.push(data);
      size += data.byteLength;
    }
    if (size >= end) return Buffer.concat(all).subarray(range.offset, end);
  }
  const stream = streamOf(bucket);
  const parts: Buffer[] = [];
  let at = 0;
  for (const { seq, size } of await maps.of(account, bucket, entry)) {
    const from = Math.max(range.offset - at, 0);
    const to = Math.min(end - at, size);
    at += size;
    if (from >= size) continue;
    if (to <= 0) break;
    const { data } = await readMessage(account, stream, seq);
    parts.push(Buffer.from(data).subarray(from, to));
  }
  return Buffer.concat(parts);
}

/** Reads the sequence and size of each chunk. It requests only headers, to which the server adds the payload size. */
async function readChunkPositions(account: AccountSession, bucket: string, entry: ObjectEntry): Promise<PlacedChunk[]> {
  const chunks: PlacedChunk[] = [];
  const filter = chunkSubject(bucket, entry.nuid);
  await readWhole(
    { account: () => account, stream: streamOf(bucket), filter, from: 'all', headersOnly: true },
    ({ seq, headers }) => void chunks.push({ seq, size: Number(headerValue(headers, 'Nats-Msg-Size') ?? 0) }),
  );
  return chunks;
}
