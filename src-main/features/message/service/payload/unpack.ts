import type { Readable, Transform } from 'node:stream';
import { createGunzip, createInflate, createZstdDecompress } from 'node:zlib';
import type { Packing } from '../../model/payload.ts';
import { isFramedSnappy, unpackSnappy } from './snappy.ts';

export interface Unpacked {
  bytes: Uint8Array;
  packing: Packing;
  /** Whether the output reached the size limit and is incomplete. */
  isCut: boolean;
  /** Why Jetlab could not unpack the payload. The bytes are then unchanged. */
  problem: string | null;
}

/**
 * Recognises the compression from the first bytes. A raw snappy block has no magic bytes, so it is not recognised, and
 * the user must choose that format.
 */
export function packingOf(bytes: Uint8Array): Packing {
  const starts = (...head: number[]): boolean => head.every((byte, i) => bytes[i] === byte);
  if (starts(0x1f, 0x8b, 0x08)) return 'gzip';
  if (starts(0x28, 0xb5, 0x2f, 0xfd)) return 'zstd';
  if (isFramedSnappy(bytes)) return 'snappy';
  // A zlib header (RFC 1950) has method 8, a window of up to 32 K, and a checksum. 0x78 is also the letter "x", so
  // accept only the usual second bytes.
  const [first = 0, second = 0] = bytes;
  if (first === 0x78 && ((first << 8) | second) % 31 === 0 && [0x01, 0x9c, 0xda].includes(second)) return 'zlib';
  return 'none';
}

/** Unpacks at most `maxBytes`, so that a small payload cannot use up the memory. */
export async function unpack(bytes: Uint8Array, packing: Packing | 'auto', maxBytes: number): Promise<Unpacked> {
  const chosen = packing === 'auto' ? packingOf(bytes) : packing;
  const asIs: Unpacked = { bytes, packing: 'none', isCut: false, problem: null };
  if (chosen === 'none') return asIs;
  try {
    const { out, isCut } =
      chosen === 'snappy' ? unpackSnappy(bytes, maxBytes) : await run(STREAMS[chosen](), bytes, maxBytes);
    return { bytes: out, packing: chosen, isCut, problem: null };
  } catch (error) {
    if (packing === 'auto') return asIs;
    return {
      ...asIs,
      problem: `Jetlab cannot unpack it as ${chosen}: ${error instanceof Error ? error.message : String(error)}`,
    };
  }
}

const STREAMS: Record<'gzip' | 'zlib' | 'zstd', () => Transform> = {
  gzip: createGunzip,
  zlib: createInflate,
  zstd: createZstdDecompress,
};

async function run(
  stream: Transform,
  bytes: Uint8Array,
  maxBytes: number,
): Promise<{ out: Uint8Array; isCut: boolean }> {
  const parts: Uint8Array[] = [];
  let length = 0;
  stream.end(bytes);
  for await (const part of stream as Readable as AsyncIterable<Uint8Array>) {
    parts.push(part.subarray(0, maxBytes - length));
    length += part.length;
    if (length > maxBytes) break;
  }
  stream.destroy();
  return { out: Buffer.concat(parts), isCut: length > maxBytes };
}
