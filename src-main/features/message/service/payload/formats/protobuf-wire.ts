import { Malformed } from './byte-reader.ts';

/** One field of an encoded message. A varint is read as an unsigned 64-bit number. */
export type WireField =
  | { number: number; kind: 'varint'; value: bigint }
  | { number: number; kind: 'fixed64' | 'fixed32' | 'bytes'; bytes: Uint8Array };

/**
 * The maximum number of fields in a message, far more than any real type has. A message with many tiny fields would
 * otherwise need too much memory.
 */
const MAX_FIELDS = 200_000;

/**
 * Splits an encoded Protobuf message into its fields (protobuf.dev, "Encoding"). Throws `Malformed` for invalid data,
 * and for the obsolete wire type "group".
 */
export function readFields(bytes: Uint8Array): WireField[] {
  const fields: WireField[] = [];
  let at = 0;
  while (at < bytes.length) {
    if (fields.length === MAX_FIELDS) throw new Malformed(`it has more than ${MAX_FIELDS} fields`);
    const tag = varint();
    const number = Number(tag >> 3n);
    if (number === 0 || number > 536_870_911) throw new Malformed(`byte ${at} has the field number ${number}`);
    const type = Number(tag & 7n);
    if (type === 0) fields.push({ number, kind: 'varint', value: varint() });
    else if (type === 1) fields.push({ number, kind: 'fixed64', bytes: take(8) });
    else if (type === 2) fields.push({ number, kind: 'bytes', bytes: take(Number(varint())) });
    else if (type === 5) fields.push({ number, kind: 'fixed32', bytes: take(4) });
    else throw new Malformed(`byte ${at} has wire type ${type}`);
  }
  return fields;

  function varint(): bigint {
    const read = readVarint(bytes, at);
    at = read.end;
    return read.value;
  }

  function take(length: number): Uint8Array {
    if (length > bytes.length - at) throw new Malformed(`it ends at byte ${bytes.length}, inside a field`);
    at += length;
    return bytes.subarray(at - length, at);
  }
}

export function readVarint(bytes: Uint8Array, from: number): { value: bigint; end: number } {
  let low = 0;
  for (let i = 0; i < 10; i += 1) {
    const byte = bytes[from + i];
    if (byte === undefined) throw new Malformed(`it ends at byte ${bytes.length}, inside a number`);
    if (i < 4) low += (byte & 0x7f) * 2 ** (7 * i);
    if (byte < 0x80) return i < 4 ? { value: BigInt(low), end: from + i + 1 } : longVarint(bytes, from, i + 1);
  }
  throw new Malformed(`byte ${from} begins a number of more than 10 bytes`);
}

function longVarint(bytes: Uint8Array, from: number, length: number): { value: bigint; end: number } {
  let value = 0n;
  for (let i = 0; i < length; i += 1) value |= BigInt((bytes[from + i] ?? 0) & 0x7f) << BigInt(7 * i);
  return { value: BigInt.asUintN(64, value), end: from + length };
}
