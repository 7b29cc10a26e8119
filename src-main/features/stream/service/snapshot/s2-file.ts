import { createReadStream } from 'node:fs';
import { rename, rm, writeFile } from 'node:fs/promises';
import { unpackBlock } from '#basics/bytes/snappy-block.ts';

const IDENTIFIER = Buffer.from('\u00FF\u0006\0\0S2sTwO', 'latin1');
const COMPRESSED = 0x00;
const PLAIN = 0x01;
/** A chunk begins with its type and length. A chunk with data then has a checksum. */
const HEAD_BYTES = 4;
const CHECKSUM_BYTES = 4;
const MAX_BLOCK_BYTES = 4 * 1024 * 1024;
const WRITTEN_BLOCK_BYTES = 64 * 1024;

/** Reads the uncompressed bytes of an S2 or Snappy file in order, with little memory. Does not verify checksums. */
export class S2Reader {
  readonly #blocks: AsyncGenerator<Buffer>;
  #held: Buffer = Buffer.alloc(0);

  constructor(path: string, signal?: AbortSignal) {
    this.#blocks = unpackFile(path, signal);
  }

  /** The next bytes, without consuming them. Returns fewer only at the end of the file. */
  async peek(count: number): Promise<Buffer> {
    const parts = [this.#held];
    for (let { length } = this.#held; length < count;) {
      const { done, value } = await this.#blocks.next();
      if (done) break;
      parts.push(value);
      length += value.length;
    }
    if (parts.length > 1) this.#held = Buffer.concat(parts);
    return this.#held.subarray(0, count);
  }

  /** @throws RangeError if the file ends before these bytes, or is damaged */
  async take(count: number): Promise<Buffer> {
    const bytes = await this.peek(count);
    if (bytes.length < count) throw new RangeError('the archive ends too early');
    this.#held = this.#held.subarray(count);
    return bytes;
  }

  /** Like `take`, for bytes that are not needed. */
  async skip(count: number): Promise<void> {
    for (let left = count; left > 0; left -= MAX_BLOCK_BYTES) await this.take(Math.min(left, MAX_BLOCK_BYTES));
  }

  /** Reads to the end of the file. @throws RangeError if it is cut off or damaged */
  async skipRest(): Promise<void> {
    while (!(await this.#blocks.next()).done);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#blocks.return(null);
  }
}

/** Frames bytes as an S2 stream, without compressing them. */
export async function* frameS2(parts: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  yield IDENTIFIER;
  let [held, length] = [[] as Buffer[], 0];
  for await (const part of parts) {
    held.push(part);
    length += part.length;
    if (length < WRITTEN_BLOCK_BYTES) continue;
    yield* plainChunks(Buffer.concat(held));
    [held, length] = [[], 0];
  }
  yield* plainChunks(Buffer.concat(held));
}

/** Replaces the first `length` uncompressed bytes of a file. The chunks after them are copied as they are. */
export async function replaceStart(path: string, length: number, start: Buffer): Promise<void> {
  async function* edited(): AsyncGenerator<Buffer> {
    yield IDENTIFIER;
    yield* plainChunks(start);
    let left = length;
    for await (const chunk of readChunks(path, undefined)) {
      if (left <= 0) yield chunk;
      else {
        const bytes = unpack(chunk);
        yield* plainChunks(bytes.subarray(left));
        left -= bytes.length;
      }
    }
  }
  const rewritten = `${path}.new`;
  try {
    await writeFile(rewritten, edited(), { mode: 0o600 });
    await rename(rewritten, path);
  } finally {
    await rm(rewritten, { force: true });
  }
}

async function* unpackFile(path: string, signal: AbortSignal | undefined): AsyncGenerator<Buffer> {
  for await (const chunk of readChunks(path, signal)) yield unpack(chunk);
}

async function* readChunks(path: string, signal: AbortSignal | undefined): AsyncGenerator<Buffer> {
  let packed: Buffer = Buffer.alloc(0);
  for await (const piece of createReadStream(path)) {
    signal?.throwIfAborted();
    packed = Buffer.concat([packed, piece as Buffer]);
    while (packed.length >= HEAD_BYTES) {
      const end = HEAD_BYTES + packed.readUIntLE(1, 3);
      if (end > packed.length) break;
      yield packed.subarray(0, end);
      packed = packed.subarray(end);
    }
  }
  if (packed.length > 0) throw new RangeError('the archive ends too early');
}

/** The uncompressed bytes of a chunk; none for an identifier or padding. */
function unpack(chunk: Buffer): Buffer {
  const body = chunk.subarray(HEAD_BYTES + CHECKSUM_BYTES);
  if (chunk[0] === COMPRESSED) return Buffer.from(unpackBlock(body, MAX_BLOCK_BYTES, 's2').buffer);
  return chunk[0] === PLAIN ? body : Buffer.alloc(0);
}

function* plainChunks(bytes: Buffer): Generator<Buffer> {
  for (let at = 0; at < bytes.length; at += WRITTEN_BLOCK_BYTES) {
    const block = bytes.subarray(at, at + WRITTEN_BLOCK_BYTES);
    const head = Buffer.alloc(HEAD_BYTES + CHECKSUM_BYTES, PLAIN);
    head.writeUIntLE(CHECKSUM_BYTES + block.length, 1, 3);
    head.writeUInt32LE(checksumOf(block), HEAD_BYTES);
    yield Buffer.concat([head, block]);
  }
}

const CRC_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  return crc;
});

/** The masked CRC-32C of Snappy's framing format. */
function checksumOf(block: Buffer): number {
  let crc = ~0;
  for (const byte of block) crc = (crc >>> 8) ^ (CRC_TABLE[(crc ^ byte) & 0xff] ?? 0);
  crc = ~crc;
  return (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0;
}
