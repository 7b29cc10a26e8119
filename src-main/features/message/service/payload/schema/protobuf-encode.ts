import protobuf from 'protobufjs';
import { isExactNumber } from '#basics/text/exact-json.ts';
import { nearestName } from '#basics/text/nearest-name.ts';
import { kindOf, type FieldShape, type MessageShape, type ProtobufShapes } from '../formats/protobuf.ts';
import { isBase64 } from '../is-base64.ts';
import { fieldsOfJson, holdsJson, isWrapper, textFormOf, wellKnownName } from './protobuf-well-known.ts';

const WIRE_TYPES = { varint: 0, fixed64: 1, bytes: 2, fixed32: 5 } as const;
const DECIMAL = /^(?:float|double)$/;
const INTEGER = /^(u?int|sint|s?fixed)(32|64)$/;
type IntegerType = `${'int' | 'uint' | 'sint' | 'fixed' | 'sfixed'}${32 | 64}`;

/**
 * Encodes a JSON value as a Protobuf message. In the JSON, an enum is a name or a number, and bytes are base64. A
 * field or value that the type cannot hold is reported as a problem; only decimals are rounded to their bits.
 */
export function encodeProtobuf(value: unknown, type: string, shapes: ProtobufShapes) {
  const problems: string[] = [];
  const writer = protobuf.Writer.create();

  function writeMessage(written: unknown, shape: MessageShape | undefined, path: string): void {
    if (shape === undefined) return void problems.push(`the type of ${path || 'the message'} is unknown`);
    const fields = holdsJson(shape.name) ? fieldsOfJson(shape.name, written) : written;
    if (!isRecord(fields)) return void problems.push(`${path || 'it'} must be an object`);
    const known = Object.entries(shape.fields);
    const setOneofs = new Set<string>();
    const namesUsed = new Map<FieldShape, string>();
    for (const [name, item] of Object.entries(fields)) {
      // The fields that hold free JSON are not in what the user wrote.
      const at = holdsJson(shape.name) ? path : path === '' ? name : `${path}.${name}`;
      const [number, field] =
        known.find(([, own]) => own.jsonName === name) ??
        known.find(([, own]) => own.name === name) ??
        known.find(([, own]) => camelCase(own.name) === camelCase(name)) ??
        [];
      if (field?.oneof !== undefined && item !== null) {
        if (setOneofs.has(field.oneof)) problems.push(`${at} is a second field of the oneof ${field.oneof}`);
        setOneofs.add(field.oneof);
      }
      if (field !== undefined) {
        const earlier = namesUsed.get(field);
        if (earlier !== undefined) problems.push(`${at} and ${earlier} are the same field, so write only one of them`);
        namesUsed.set(field, name);
        writeField(Number(number), field, item, at);
      } else {
        const nearest = nearestName(
          name,
          known.map(([, own]) => own.name),
        );
        problems.push(`${shape.name} has no field ${name}${nearest === null ? '' : ` (the nearest is ${nearest})`}`);
      }
    }
  }

  function writeField(number: number, field: FieldShape, item: unknown, path: string): void {
    const takesNull = wellKnownName(field.of) === 'Value' && !field.repeated && field.mapKey === null;
    if (item === null && !takesNull) return;
    if (field.isGroup && field.mapKey === null)
      return void problems.push(`${path} is a group, which Jetlab cannot encode`);
    if (field.mapKey !== null) {
      if (!isRecord(item)) return void problems.push(`${path} must be an object`);
      const keys = new Set<string>();
      for (const [key, entry] of Object.entries(item)) {
        const sent = INTEGER.test(field.mapKey) && fitsInteger(field.mapKey, key) ? String(BigInt(key)) : key;
        if (keys.has(sent)) problems.push(`${path} has the key ${sent} twice`);
        keys.add(sent);
        writer.uint32(number * 8 + WIRE_TYPES.bytes).fork();
        writeValue(1, { ...field, type: field.mapKey, of: null }, key, `the key ${key} of ${path}`);
        writeValue(2, field, entry, `${path}.${key}`);
        writer.ldelim();
      }
    } else if (!field.repeated) writeValue(number, field, item, path);
    else if (Array.isArray(item)) writeList(number, field, item, path);
    else problems.push(`${path} must be a list`);
  }

  function writeList(number: number, field: FieldShape, list: readonly unknown[], path: string): void {
    const isPacked = field.isPacked && kindOf(field, shapes) !== 'bytes' && list.length > 0;
    if (isPacked) writer.uint32(number * 8 + WIRE_TYPES.bytes).fork();
    for (const [i, one] of list.entries()) writeValue(isPacked ? null : number, field, one, `${path}[${i}]`);
    if (isPacked) writer.ldelim();
  }

  /** @param number `null` inside a packed list, whose values have no tags */
  function writeValue(number: number | null, field: FieldShape, item: unknown, path: string): void {
    if (number !== null) writer.uint32(number * 8 + WIRE_TYPES[kindOf(field, shapes)]);
    const text = typeof item === 'string' ? item : JSON.stringify(item);
    const names = field.of === null ? undefined : field.values;
    if (names !== undefined) {
      const [, found] = Object.entries(names).find((entry) => entry.map(String).includes(text)) ?? [];
      if (found === undefined) problems.push(`${path} must be one of ${Object.keys(names).join(', ')}`);
      else writer.int32(found);
    } else if (field.of !== null && isWrapper(field.of) && !isRecord(item)) {
      const inner = shapes.messages[field.of]?.fields[1];
      writer.fork();
      if (inner === undefined) problems.push(`the type of ${path} is unknown`);
      else writeValue(1, inner, item, path);
      writer.ldelim();
    } else if (field.of !== null) {
      const form = typeof item === 'string' ? textFormOf(field.of) : undefined;
      const fields = form === undefined ? item : form.read(text);
      writer.fork();
      if (fields === null && form !== undefined) problems.push(`${path} must be ${form.example}`);
      else writeMessage(fields, shapes.messages[field.of], path);
      writer.ldelim();
    } else if (isRecord(item) || Array.isArray(item) || item === null || !writeScalar(field.type, text))
      problems.push(
        `${path} must be of the type ${field.type}${/^-?\d+$/.test(text) && DECIMAL.test(field.type) ? ', which cannot hold all its digits' : ''}`,
      );
  }

  /** Writes a value of a scalar type. Returns `false` if the type cannot hold the value. */
  function writeScalar(scalar: string, text: string): boolean {
    if (scalar === 'string' && text.isWellFormed()) writer.string(text);
    else if (scalar === 'bytes' && isBase64(text)) writer.bytes(Buffer.from(text, 'base64'));
    else if (scalar === 'bool' && ['true', 'false'].includes(text)) writer.bool(text === 'true');
    else if ((scalar === 'float' || scalar === 'double') && fitsDecimal(scalar, text)) writer[scalar](Number(text));
    else if (INTEGER.test(scalar) && fitsInteger(scalar, text))
      writer[scalar as IntegerType]((scalar.endsWith('64') ? text : Number(text)) as number);
    else return false;
    return true;
  }

  writeMessage(value, shapes.messages[type], '');
  return { bytes: writer.finish(), problems };
}

function fitsInteger(type: string, text: string): boolean {
  if (!/^-?\d+$/.test(text)) return false;
  const wrap = /^(uint|fixed)/.test(type) ? BigInt.asUintN : BigInt.asIntN;
  return wrap(Number(type.slice(-2)), BigInt(text)) === BigInt(text);
}

function fitsDecimal(type: 'float' | 'double', text: string): boolean {
  if (/^(?:NaN|-?Infinity)$/.test(text)) return true;
  const rounded = type === 'float' ? Math.fround(Number(text)) : Number(text);
  if (!/^[-+]?[\d.]+(?:e[-+]?\d+)?$/i.test(text) || !Number.isFinite(rounded)) return false;
  // A whole number can be an id, which must keep its digits.
  return !/^-?\d+$/.test(text) || BigInt(rounded) === BigInt(text);
}

/** Converts `order_id` to `orderId`. Protobuf's JSON form accepts both names for the same field. */
const camelCase = (name: string): string => name.replaceAll(/_(\w)/g, (_, letter: string) => letter.toUpperCase());

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !isExactNumber(value);
}
