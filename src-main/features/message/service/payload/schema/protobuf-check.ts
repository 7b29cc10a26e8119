import { Malformed } from '../formats/byte-reader.ts';
import { utf8 } from '../formats/format-value.ts';
import { readFields, readVarint, type WireField } from '../formats/protobuf-wire.ts';
import { kindOf, type FieldShape, type MessageShape, type ProtobufShapes } from '../formats/protobuf.ts';

const MAX_LEVELS = 64;

/**
 * Returns a validator that checks a payload against a Protobuf message type and lists its problems. An unknown field
 * counts as a problem, although Protobuf readers skip it, because it may be the only sign that the payload has the
 * wrong type.
 *
 * @throws Error if there is no such type
 */
export function protobufChecker(type: string, shapes: ProtobufShapes): (payload: Uint8Array) => string[] {
  const whole = shapeNamed(type, shapes);
  if (whole === null) throw new Error(`it has no message ${type}`);

  function ofMessage(bytes: Uint8Array, shape: MessageShape, path: readonly string[]): string[] {
    const at = (...more: string[]): string => [...path, ...more].join('.') || 'it';
    if (path.length > MAX_LEVELS) return [`it has more than ${MAX_LEVELS} levels`];
    let fields: WireField[];
    try {
      fields = readFields(bytes);
    } catch (error) {
      if (!(error instanceof Malformed)) throw error;
      const hasGroups = Object.values(shape.fields).some(({ isGroup }) => isGroup);
      return [`${at()} is not Protobuf${hasGroups ? ', or has a group, which Jetlab cannot read' : ''}`];
    }
    const present = new Set(fields.map(({ number }) => String(number)));
    const missing = Object.entries(shape.fields).filter(([number, shape]) => shape.isRequired && !present.has(number));
    return [
      ...missing.map(([, { name }]) => `${at(name)} is missing`),
      ...fields.flatMap((field) => {
        const known = shape.fields[field.number];
        if (known === undefined) return [`${at()} has a field ${field.number}, which is not in ${shape.name}`];
        return ofField(field, known, [...path, known.name]);
      }),
    ];
  }

  function ofField(field: WireField, known: FieldShape, path: readonly string[]): string[] {
    const at = path.join('.');
    const wrong = [`${at} must be of the type ${known.mapKey === null ? known.type : 'map'}`];
    if (known.mapKey !== null)
      return field.kind === 'bytes' ? ofMessage(field.bytes, entryOf(known, known.mapKey), path) : wrong;
    const kind = kindOf(known, shapes);
    if (known.repeated && field.kind === 'bytes' && kind !== 'bytes') return isPacked(field.bytes, kind) ? [] : wrong;
    if (field.kind !== kind || known.isGroup) return wrong;
    if (field.kind === 'varint') {
      const value = Number(BigInt.asIntN(32, field.value));
      const isUnknown = known.of !== null && shapes.enums[known.of]?.[value] === undefined;
      return isUnknown ? [`${at} has a value that is not in ${known.of}`] : [];
    }
    if (known.type === 'string') return utf8(field.bytes) === null ? [`${at} is not UTF-8`] : [];
    const inner = known.of === null ? null : shapeNamed(known.of, shapes);
    return inner === null ? [] : ofMessage(field.bytes, inner, path);
  }

  return (payload) => [...new Set(ofMessage(payload, whole, []))];
}

function shapeNamed(type: string, { messages }: ProtobufShapes): MessageShape | null {
  return Object.hasOwn(messages, type) ? (messages[type] ?? null) : null;
}

/** Returns the shape of a map entry, which on the wire is a message with a key and a value. */
function entryOf(map: FieldShape, keyType: string): MessageShape {
  const value = { ...map, name: 'value', repeated: false, mapKey: null, isGroup: false };
  return { name: 'an entry of a map', fields: { 1: { ...value, name: 'key', type: keyType, of: null }, 2: value } };
}

function isPacked(bytes: Uint8Array, kind: 'varint' | 'fixed32' | 'fixed64'): boolean {
  if (kind !== 'varint') return bytes.length % (kind === 'fixed32' ? 4 : 8) === 0;
  try {
    for (let at = 0; at < bytes.length;) at = readVarint(bytes, at).end;
    return true;
  } catch {
    return false;
  }
}
