import type { ValueSink } from '#basics/text/pretty-text.ts';
import { Malformed } from './byte-reader.ts';
import { formatBytes, formatNumber, quotedUtf8 } from './format-value.ts';
import { readFields, readVarint, type WireField } from './protobuf-wire.ts';

/** The fields of a message type by number. Plain data, because it is sent to the worker thread. */
export interface MessageShape {
  name: string;
  fields: Record<number, FieldShape>;
}

export interface FieldShape {
  name: string;
  /** The name in Protobuf's JSON form, which the option `json_name` can set. */
  jsonName?: string;
  repeated: boolean;
  /** Whether the field is `required`, which only proto2 allows. */
  isRequired?: boolean;
  /** Whether the field is a group of proto2, or has the same encoding by a feature of an edition. */
  isGroup?: boolean;
  /** For an enum, the numbers of its values by their names, aliases too. */
  values?: Record<string, number>;
  /** Whether a list of numbers or enums is sent as one field. */
  isPacked?: boolean;
  /** The name of the `oneof` that the field belongs to, if any. */
  oneof?: string | undefined;
  /** The type as the .proto file writes it: a scalar type, or the name of a message or enum. `of` has its full name. */
  type: string;
  /** Full name of a known message or enum; `null` for scalars. */
  of: string | null;
  /** For a map field, the type of its keys; `type` is then the type of its values. `null` for other fields. */
  mapKey: string | null;
}

export interface ProtobufShapes {
  messages: Record<string, MessageShape>;
  /** For each enum, the names of its values by their numbers. */
  enums: Record<string, Record<number, string>>;
}

const MAX_LEVELS = 64;
export const NO_SHAPES: ProtobufShapes = { messages: {}, enums: {} };

/**
 * Writes a Protobuf message to `out` as text. With a `type`, fields are shown by name. Without one, and for fields that
 * the type lacks, it shows the field number and guesses the value from the bytes. Does not generate or run code. Throws
 * `Malformed`.
 */
export function writeProtobuf(bytes: Uint8Array, out: ValueSink, shapes: ProtobufShapes, type: string | null): void {
  const shape = type === null ? null : (own(shapes.messages, type) ?? null);
  if (type !== null && shape === null) throw new Malformed(`the workspace has no type ${type}`);
  writeMessage(readFields(bytes), out, shapes, shape, 0);
}

function writeMessage(
  fields: readonly WireField[],
  out: ValueSink,
  shapes: ProtobufShapes,
  shape: MessageShape | null,
  level: number,
): void {
  if (level > MAX_LEVELS) throw new Malformed(`it has more than ${MAX_LEVELS} levels`);
  out.open('{');
  for (const [number, group] of byNumber(fields)) {
    const known = shape === null ? undefined : own(shape.fields, number);
    out.key(known ? JSON.stringify(known.name) : String(number));
    const isList = known ? known.repeated && known.mapKey === null : group.length > 1;
    if (known?.mapKey != null) writeMap(group, out, shapes, known, level);
    else if (isList) {
      out.open('[');
      for (const field of group) writeRepeated(field, out, shapes, known, level);
      out.close(']');
    } else {
      // If a field that is not repeated occurs several times, the last value counts (protobuf.dev, "Last One Wins").
      const last = group.at(-1);
      if (last) writeField(last, out, shapes, known, level);
    }
  }
  out.close('}');
}

function byNumber(fields: readonly WireField[]): Map<number, WireField[]> {
  const groups = new Map<number, WireField[]>();
  for (const field of fields) {
    const group = groups.get(field.number);
    if (group) group.push(field);
    else groups.set(field.number, [field]);
  }
  return groups;
}

/** Writes one occurrence of a repeated field. It holds one value, or several if the numbers are packed. */
function writeRepeated(
  field: WireField,
  out: ValueSink,
  shapes: ProtobufShapes,
  known: FieldShape | undefined,
  level: number,
): void {
  const kind = known ? kindOf(known, shapes) : undefined;
  if (field.kind !== 'bytes' || known === undefined || kind === undefined || kind === 'bytes') {
    return writeField(field, out, shapes, known, level);
  }
  const size = kind === 'fixed64' ? 8 : kind === 'fixed32' ? 4 : 0;
  for (let at = 0; at < field.bytes.length;) {
    if (kind === 'varint') {
      const { value, end } = readVarint(field.bytes, at);
      writeField({ number: field.number, kind, value }, out, shapes, known, level);
      at = end;
    } else {
      const bytes = field.bytes.subarray(at, at + size);
      if (bytes.length < size) throw new Malformed('a packed list ends inside a number');
      writeField({ number: field.number, kind, bytes }, out, shapes, known, level);
      at += size;
    }
  }
}

function writeMap(
  entries: readonly WireField[],
  out: ValueSink,
  shapes: ProtobufShapes,
  known: FieldShape,
  level: number,
): void {
  out.open('{');
  for (const entry of entries) {
    if (entry.kind !== 'bytes') throw new Malformed(`an entry of ${known.name} is not a message`);
    const parts = readFields(entry.bytes);
    const key = parts.findLast((part) => part.number === 1);
    const value = parts.findLast((part) => part.number === 2);
    const keyShape: FieldShape = {
      name: 'key',
      repeated: false,
      type: known.mapKey ?? 'string',
      of: null,
      mapKey: null,
    };
    out.key(key ? scalarWord(key, keyShape) : '""');
    if (value) writeField(value, out, shapes, { ...known, mapKey: null, repeated: false }, level + 1);
    else out.value('null');
  }
  out.close('}');
}

function writeField(
  field: WireField,
  out: ValueSink,
  shapes: ProtobufShapes,
  known: FieldShape | undefined,
  level: number,
): void {
  if (known === undefined) return writeGuess(field, out, level);
  if (field.kind !== kindOf(known, shapes)) {
    // The field's wire type does not match its declared type, so write the value as if its type were unknown.
    return writeGuess(field, out, level);
  }
  const message = known.of === null ? undefined : own(shapes.messages, known.of);
  if (message && field.kind === 'bytes') return writeMessage(readFields(field.bytes), out, shapes, message, level + 1);
  const names = known.of === null ? undefined : own(shapes.enums, known.of);
  if (names && field.kind === 'varint') {
    const number = Number(BigInt.asIntN(32, field.value));
    const name = own(names, number);
    return out.value(name === undefined ? String(number) : JSON.stringify(name));
  }
  out.value(scalarWord(field, known));
}

/** Returns the wire type in which the field's values are encoded. */
export function kindOf(known: FieldShape, shapes: ProtobufShapes): WireField['kind'] {
  if (known.of !== null) return own(shapes.enums, known.of) ? 'varint' : 'bytes';
  if (known.type === 'string' || known.type === 'bytes') return 'bytes';
  if (known.type === 'double' || known.type === 'fixed64' || known.type === 'sfixed64') return 'fixed64';
  if (known.type === 'float' || known.type === 'fixed32' || known.type === 'sfixed32') return 'fixed32';
  return 'varint';
}

function scalarWord(field: WireField, known: FieldShape): string {
  if (field.kind === 'varint') {
    const { value } = field;
    if (known.type === 'bool') return String(value !== 0n);
    if (known.type === 'int32' || known.type === 'int64') return String(BigInt.asIntN(64, value));
    if (known.type === 'sint32' || known.type === 'sint64') return String((value >> 1n) ^ -(value & 1n));
    return String(value);
  }
  if (field.kind === 'bytes') {
    return known.type === 'string' ? (quotedUtf8(field.bytes) ?? formatBytes(field.bytes)) : formatBytes(field.bytes);
  }
  const view = new DataView(field.bytes.buffer, field.bytes.byteOffset, field.bytes.length);
  switch (known.type) {
    case 'double':
      return formatNumber(view.getFloat64(0, true));
    case 'float':
      return formatNumber(view.getFloat32(0, true));
    case 'fixed64':
      return String(view.getBigUint64(0, true));
    case 'sfixed64':
      return String(view.getBigInt64(0, true));
    case 'fixed32':
      return String(view.getUint32(0, true));
    default:
      return String(view.getInt32(0, true));
  }
}

/**
 * Writes a value of unknown type: as text if it is readable, otherwise as a message if it parses as one, otherwise as
 * bytes.
 */
function writeGuess(field: WireField, out: ValueSink, level: number): void {
  if (field.kind === 'varint') return out.value(String(field.value));
  if (field.kind !== 'bytes') return out.value(formatBytes(field.bytes));
  const text = quotedUtf8(field.bytes);
  if (text !== null && !/\\[bfu]/.test(text)) return out.value(text);
  const inner = level < MAX_LEVELS && field.bytes.length > 0 ? fieldsOrNull(field.bytes) : null;
  if (inner === null) return out.value(text ?? formatBytes(field.bytes));
  writeMessage(inner, out, NO_SHAPES, null, level + 1);
}

function fieldsOrNull(bytes: Uint8Array): WireField[] | null {
  try {
    return readFields(bytes);
  } catch {
    return null;
  }
}

/** Looks up a key, ignoring properties of the prototype. */
function own<T>(record: Record<string | number, T>, key: string | number): T | undefined {
  return Object.hasOwn(record, key) ? record[key] : undefined;
}
