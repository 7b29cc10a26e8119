import type { ValueSink } from '#basics/text/pretty-text.ts';
import { ByteReader, Malformed } from './byte-reader.ts';
import { formatBytes, formatNumber, quotedUtf8 } from './format-value.ts';

/** Maximum depth, because the reader is recursive. Real data is never so deep. */
const MAX_LEVELS = 128;

/**
 * Writes a MessagePack payload (msgpack/spec.md) to `out` as text. Values are written as they are read, without
 * becoming JavaScript values, so no key can change a prototype, and integers keep all 64 bits. Throws `Malformed` for
 * invalid data, including trailing bytes.
 *
 * `@msgpack/msgpack` does not fit: it shows invalid UTF-8 as other letters, sorts numeric keys, drops a repeated key,
 * and refuses `__proto__`.
 */
export function writeMsgpack(bytes: Uint8Array, out: ValueSink): void {
  const reader = new ByteReader(bytes);
  readValue(reader, out, 0);
  if (!reader.isAtEnd) throw new Malformed(`there are ${reader.left} extra bytes after the value`);
}

function readValue(reader: ByteReader, out: ValueSink, level: number): void {
  if (level > MAX_LEVELS) throw new Malformed(`it has more than ${MAX_LEVELS} levels`);
  const head = reader.u8();
  if (head <= 0x7f) return out.value(String(head));
  if (head >= 0xe0) return out.value(String(head - 0x100));
  if (head <= 0x8f) return readMap(reader, out, level, head & 0x0f);
  if (head <= 0x9f) return readList(reader, out, level, head & 0x0f);
  if (head <= 0xbf) return out.value(formatText(reader.bytes(head & 0x1f)));
  switch (head) {
    case 0xc0:
      return out.value('null');
    case 0xc2:
      return out.value('false');
    case 0xc3:
      return out.value('true');
    case 0xc4:
      return out.value(formatBytes(reader.bytes(reader.u8())));
    case 0xc5:
      return out.value(formatBytes(reader.bytes(reader.u16())));
    case 0xc6:
      return out.value(formatBytes(reader.bytes(reader.u32())));
    case 0xc7:
      return readExtension(reader, out, reader.u8());
    case 0xc8:
      return readExtension(reader, out, reader.u16());
    case 0xc9:
      return readExtension(reader, out, reader.u32());
    case 0xca:
      return out.value(formatNumber(reader.f32()));
    case 0xcb:
      return out.value(formatNumber(reader.f64()));
    case 0xcc:
      return out.value(String(reader.u8()));
    case 0xcd:
      return out.value(String(reader.u16()));
    case 0xce:
      return out.value(String(reader.u32()));
    case 0xcf:
      return out.value(String(reader.u64()));
    case 0xd0:
      return out.value(String(reader.i8()));
    case 0xd1:
      return out.value(String(reader.i16()));
    case 0xd2:
      return out.value(String(reader.i32()));
    case 0xd3:
      return out.value(String(reader.i64()));
    case 0xd4:
    case 0xd5:
    case 0xd6:
    case 0xd7:
    case 0xd8:
      return readExtension(reader, out, 2 ** (head - 0xd4));
    case 0xd9:
      return out.value(formatText(reader.bytes(reader.u8())));
    case 0xda:
      return out.value(formatText(reader.bytes(reader.u16())));
    case 0xdb:
      return out.value(formatText(reader.bytes(reader.u32())));
    case 0xdc:
      return readList(reader, out, level, reader.u16());
    case 0xdd:
      return readList(reader, out, level, reader.u32());
    case 0xde:
      return readMap(reader, out, level, reader.u16());
    case 0xdf:
      return readMap(reader, out, level, reader.u32());
    default:
      throw new Malformed(`byte ${reader.at - 1} is 0xc1, which the format never uses`);
  }
}

function readList(reader: ByteReader, out: ValueSink, level: number, count: number): void {
  out.open('[');
  for (let i = 0; i < count; i += 1) readValue(reader, out, level + 1);
  out.close(']');
}

function readMap(reader: ByteReader, out: ValueSink, level: number, count: number): void {
  out.open('{');
  for (let i = 0; i < count; i += 1) {
    readKey(reader, out);
    readValue(reader, out, level + 1);
  }
  out.close('}');
}

/**
 * Reads a map key, which is nearly always text. Numbers, booleans and nil are shown without quotes. Other types are
 * refused.
 */
function readKey(reader: ByteReader, out: ValueSink): void {
  const key = new KeyText();
  readValue(reader, key, 0);
  out.key(key.text);
}

class KeyText implements ValueSink {
  text = '';
  value(text: string): void {
    this.text = text;
  }
  open(): void {
    throw new Malformed('a key is a map or a list');
  }
  close(): void {}
  key(): void {}
}

function formatText(bytes: Uint8Array): string {
  return quotedUtf8(bytes) ?? formatBytes(bytes);
}

/**
 * Reads an extension value. Type -1 is a time (spec, "Timestamp extension type"); other types are shown with their
 * number and bytes.
 */
function readExtension(reader: ByteReader, out: ValueSink, length: number): void {
  const type = reader.i8();
  const data = reader.bytes(length);
  out.value((type === -1 ? formatTime(data) : null) ?? `ext(${type}) ${formatBytes(data)}`);
}

function formatTime(data: Uint8Array): string | null {
  const reader = new ByteReader(data);
  let seconds: bigint;
  let nanos = 0;
  if (data.length === 4) seconds = BigInt(reader.u32());
  else if (data.length === 8) {
    const both = reader.u64();
    seconds = both & 0x3_ffff_ffffn;
    nanos = Number(both >> 34n);
  } else if (data.length === 12) {
    nanos = reader.u32();
    seconds = reader.i64();
  } else return null;
  const at = new Date(Number(seconds) * 1000);
  if (Number.isNaN(at.getTime()) || nanos >= 1e9) return null;
  const fraction = nanos === 0 ? '' : `.${String(nanos).padStart(9, '0').replace(/0+$/, '')}`;
  return `time(${at.toISOString().slice(0, -5)}${fraction}Z)`;
}
