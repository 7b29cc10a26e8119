import type { ValueSink } from '#basics/text/pretty-text.ts';
import { ByteReader, Malformed } from './byte-reader.ts';
import { formatBytes, formatNumber, quotedUtf8 } from './format-value.ts';

const MAX_LEVELS = 128;
const INDEFINITE = 31;
const BREAK = 0xff;

/**
 * Writes a CBOR payload (RFC 8949) to `out` in diagnostic notation (section 8). Values are written as they are read,
 * without becoming JavaScript values, so integers keep all their bits. Throws `Malformed` for invalid data, including
 * trailing bytes.
 *
 * cborg does not fit: it refuses texts of indefinite length and simple values, which are valid CBOR.
 */
export function writeCbor(bytes: Uint8Array, out: ValueSink): void {
  const reader = new ByteReader(bytes);
  readValue(reader, out, 0, reader.u8(), '');
  if (!reader.isAtEnd) throw new Malformed(`there are ${reader.left} extra bytes after the value`);
}

/**
 * Reads one CBOR data item, whose first byte is `head`, and writes it to `out`.
 *
 * @param tags the opening text of the CBOR tags around the item, such as `1(`; their parentheses are closed after it
 */
function readValue(reader: ByteReader, out: ValueSink, level: number, head: number, tags: string): void {
  if (level > MAX_LEVELS) throw new Malformed(`it has more than ${MAX_LEVELS} levels`);
  const major = head >> 5;
  const info = head & 0x1f;
  if (major === 4 || major === 5) return readContainer(reader, out, level, major, argumentOf(reader, info), tags);
  if (major === 6) {
    const tag = argumentOf(reader, info);
    if (tag === null) throw new Malformed('a tag has no number');
    return readValue(reader, out, level + 1, reader.u8(), `${tags}${tag}(`);
  }
  out.value(`${tags}${scalarWord(reader, major, info)}${')'.repeat(tags.split('(').length - 1)}`);
}

function readContainer(
  reader: ByteReader,
  out: ValueSink,
  level: number,
  major: number,
  length: bigint | null,
  tags: string,
): void {
  const [open, close] = major === 4 ? ['[', ']'] : ['{', '}'];
  out.open(`${tags}${open}`);
  for (let i = 0n; length === null || i < length; i += 1n) {
    const head = reader.u8();
    if (head === BREAK) {
      if (length !== null) throw new Malformed('a list of known length contains a break code');
      break;
    }
    if (major === 5) {
      out.key(keyWord(reader, head));
      readValue(reader, out, level + 1, reader.u8(), '');
    } else readValue(reader, out, level + 1, head, '');
  }
  out.close(`${close}${')'.repeat(tags.split('(').length - 1)}`);
}

function keyWord(reader: ByteReader, head: number): string {
  const major = head >> 5;
  if (major >= 4 && major <= 6) throw new Malformed('a key is a map, a list or a tagged value');
  return scalarWord(reader, major, head & 0x1f);
}

function scalarWord(reader: ByteReader, major: number, info: number): string {
  if (major === 7) return simpleWord(reader, info);
  const argument = argumentOf(reader, info);
  if (major === 0 || major === 1) {
    if (argument === null) throw new Malformed('a number has no length');
    return String(major === 0 ? argument : -1n - argument);
  }
  const bytes = argument === null ? joined(reader, major) : reader.bytes(lengthOf(argument));
  return major === 2 ? formatBytes(bytes) : (quotedUtf8(bytes) ?? formatBytes(bytes));
}

/** Reads and joins the parts of a text or byte string of indefinite length (RFC 8949, section 3.2.3). */
function joined(reader: ByteReader, major: number): Uint8Array {
  const parts: Uint8Array[] = [];
  for (let head = reader.u8(); head !== BREAK; head = reader.u8()) {
    const length = argumentOf(reader, head & 0x1f);
    if (head >> 5 !== major || length === null) throw new Malformed('a part of a text is not text');
    parts.push(reader.bytes(lengthOf(length)));
  }
  return Buffer.concat(parts);
}

function simpleWord(reader: ByteReader, info: number): string {
  switch (info) {
    case 20:
      return 'false';
    case 21:
      return 'true';
    case 22:
      return 'null';
    case 23:
      return 'undefined';
    case 24:
      return `simple(${reader.u8()})`;
    case 25:
      return formatNumber(half(reader.u16()));
    case 26:
      return formatNumber(reader.f32());
    case 27:
      return formatNumber(reader.f64());
    default:
      if (info < 20) return `simple(${info})`;
      throw new Malformed(`0x${(0xe0 | info).toString(16)} is not a value`);
  }
}

/** Decodes a half-precision float (IEEE 754 binary16; RFC 8949, appendix D). */
function half(bits: number): number {
  const exponent = (bits >> 10) & 0x1f;
  const fraction = bits & 0x3ff;
  const size =
    exponent === 0
      ? fraction * 2 ** -24
      : exponent === 31
        ? fraction === 0
          ? Infinity
          : NaN
        : (fraction + 1024) * 2 ** (exponent - 25);
  return bits & 0x8000 ? -size : size;
}

/** Reads the argument of a data item, which follows its first byte; `null` means an indefinite length. */
function argumentOf(reader: ByteReader, info: number): bigint | null {
  if (info < 24) return BigInt(info);
  if (info === 24) return BigInt(reader.u8());
  if (info === 25) return BigInt(reader.u16());
  if (info === 26) return BigInt(reader.u32());
  if (info === 27) return reader.u64();
  if (info === INDEFINITE) return null;
  throw new Malformed(`${info} is reserved as a length`);
}

function lengthOf(argument: bigint): number {
  return argument > 0xffff_ffffn ? Infinity : Number(argument);
}
