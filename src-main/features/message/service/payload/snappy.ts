import { unpackBlock } from '#basics/bytes/snappy-block.ts';

/**
 * The bytes with which snappy's framing format begins. The first byte alone does not identify the format, because a raw
 * block of 255 bytes also begins with it.
 */
const STREAM_MARK = [0xff, 0x06, 0x00, 0x00, 0x73, 0x4e, 0x61, 0x50, 0x70, 0x59];
const PACKED = 0x00;
const PLAIN = 0x01;

/** Whether the bytes begin like snappy's framing format. */
export function isFramedSnappy(bytes: Uint8Array): boolean {
  return STREAM_MARK.every((byte, i) => bytes[i] === byte);
}

/** Unpacks a raw snappy block, or the framing format (google/snappy framing_format.txt). Throws if it is damaged. */
export function unpackSnappy(bytes: Uint8Array, maxBytes: number): { out: Uint8Array; isCut: boolean } {
  if (!isFramedSnappy(bytes)) {
    return { out: unpackBlock(bytes, maxBytes, 'snappy'), isCut: false };
  }
  const parts: Uint8Array[] = [];
  let length = 0;
  for (let at = 0; at < bytes.length && length <= maxBytes;) {
    const kind = bytes[at];
    const size = (bytes[at + 1] ?? 0) | ((bytes[at + 2] ?? 0) << 8) | ((bytes[at + 3] ?? 0) << 16);
    const chunk = bytes.subarray(at + 4, at + 4 + size);
    if (chunk.length < size) throw new Error('the last chunk is not complete');
    at += 4 + size;
    // The data follows a checksum of four bytes.
    const part =
      kind === PLAIN ? chunk.subarray(4) : kind === PACKED ? unpackBlock(chunk.subarray(4), 65_536, 'snappy') : null;
    if (part === null && kind !== undefined && kind >= 0x02 && kind <= 0x7f)
      throw new Error(`chunk type ${kind} is not known`);
    if (part === null) continue;
    parts.push(part.subarray(0, maxBytes - length));
    length += part.length;
  }
  return { out: Buffer.concat(parts), isCut: length > maxBytes };
}
