import { unpackBlock } from '#basics/bytes/snappy-block.ts';

/** The limit for the unpacked size, because a few bytes can unpack to gigabytes. */
const MAX_UNPACKED = 100_000_000;
const COMPRESSED = 0x00;
const PLAIN = 0x01;

/**
 * Decompresses S2, which nats-server uses for backups. S2 is Snappy's framed format, whose blocks can also repeat the
 * last copy offset. Does not verify checksums.
 *
 * @throws RangeError if the data is damaged or too large
 */
export function unpackS2(bytes: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [];
  let size = 0;
  for (let at = 0; at < bytes.length;) {
    const kind = byteAt(bytes, at);
    // Skip the chunk's header and its checksum, which have four bytes each.
    const from = at + 8;
    at += 4 + numberAt(bytes, at + 1, 3);
    if (at > bytes.length) throw new RangeError('the last chunk is cut');
    if (kind !== COMPRESSED && kind !== PLAIN) continue;
    const body = bytes.subarray(from, at);
    const part = kind === PLAIN ? body : unpackBlock(body, MAX_UNPACKED - size, 's2');
    size += part.length;
    if (size > MAX_UNPACKED) throw new RangeError('it is too large');
    parts.push(part);
  }
  const all = new Uint8Array(size);
  let to = 0;
  for (const part of parts) {
    all.set(part, to);
    to += part.length;
  }
  return all;
}

/** Reads a varint: seven bits per byte, the lowest first. */
export function varintAt(bytes: Uint8Array, at: number): { value: number; next: number } {
  let value = 0;
  for (let factor = 1; ; factor *= 128) {
    const byte = byteAt(bytes, at++);
    value += (byte & 127) * factor;
    if (byte < 128) return { value, next: at };
  }
}

/** Reads a little-endian unsigned integer. */
function numberAt(bytes: Uint8Array, at: number, width: number): number {
  let value = 0;
  for (let i = width - 1; i >= 0; i -= 1) value = value * 256 + byteAt(bytes, at + i);
  return value;
}

function byteAt(bytes: Uint8Array, at: number): number {
  const byte = bytes[at];
  if (byte === undefined) throw new RangeError('it ends too early');
  return byte;
}
