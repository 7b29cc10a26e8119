/**
 * Decompresses one raw Snappy or S2 block (google/snappy format_description.txt): a length, then literals and copies of
 * earlier data. In S2, a short copy with offset 0 reuses the previous offset. In Snappy, offset 0 means that the block
 * is damaged.
 *
 * @throws RangeError if the block is damaged or unpacks to more than `maxBytes`
 */
export function unpackBlock(block: Uint8Array, maxBytes: number, format: 'snappy' | 's2'): Uint8Array {
  const { length, end } = lengthOf(block);
  if (length > maxBytes) throw new RangeError('the block is larger than Jetlab can unpack');
  const out = new Uint8Array(length);
  let to = 0;
  let at = end;
  let offset = 0;
  /** Reads a little-endian number of `width` bytes. */
  const read = (width: number): number => {
    if (at + width > block.length) throw new RangeError('the block is not complete');
    let value = 0;
    for (let i = width - 1; i >= 0; i -= 1) value = value * 256 + (block[at + i] ?? 0);
    at += width;
    return value;
  };
  while (at < block.length) {
    const tag = read(1);
    const kind = tag & 3;
    const high = tag >> 2;
    if (kind === 0) {
      // A literal of more than 60 bytes stores its length in the bytes after the tag.
      const size = 1 + (high < 60 ? high : read(high - 59));
      if (at + size > block.length || to + size > length) throw new RangeError('a literal goes beyond the block');
      out.set(block.subarray(at, at + size), to);
      at += size;
      to += size;
      continue;
    }
    let size = kind === 1 ? (high & 7) + 4 : high + 1;
    const stated = kind === 1 ? ((tag >> 5) << 8) | read(1) : read(kind === 2 ? 2 : 4);
    const isRepeat = format === 's2' && kind === 1 && stated === 0;
    if (!isRepeat) offset = stated;
    else if (size > 8) {
      // An S2 repeat is a copy that reuses the previous offset. A long one stores its length in the next one to three
      // bytes.
      const width = size - 8;
      size = 4 + read(width) + (width === 1 ? 4 : 256 ** (width - 1));
    }
    if (offset === 0 || offset > to || to + size > length) throw new RangeError('a copy goes beyond the block');
    // Byte by byte, because a copy can include bytes that it has just written.
    for (const last = to + size; to < last; to += 1) out[to] = out[to - offset] ?? 0;
  }
  if (to !== length) throw new RangeError('the block is shorter than its header says');
  return out;
}

function lengthOf(block: Uint8Array): { length: number; end: number } {
  let length = 0;
  for (let i = 0; i < 5; i += 1) {
    const byte = block[i];
    if (byte === undefined) break;
    length += (byte & 0x7f) * 2 ** (7 * i);
    if (byte < 0x80) return { length, end: i + 1 };
  }
  throw new RangeError('its length is not a number');
}
