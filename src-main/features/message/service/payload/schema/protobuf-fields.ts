import type { SchemaField } from '../../../model/payload-schema.ts';
import type { FieldShape, ProtobufShapes } from '../formats/protobuf.ts';
import { holdsJson, isWrapper, textFormOf } from './protobuf-well-known.ts';
import { MAX_FIELDS, MAX_LEVELS } from './schema-fields.ts';

/** The scalar types that are no integers. */
const SCALARS: Record<string, SchemaField['type']> = {
  string: 'string',
  bytes: 'string',
  bool: 'boolean',
  float: 'number',
  double: 'number',
};

/** Lists the fields of a Protobuf message in the form in which `encodeProtobuf` takes them. */
export function protobufFields(type: string, shapes: ProtobufShapes): SchemaField[] {
  const fields: SchemaField[] = [];
  const add = (message: string, above: readonly string[]): void => {
    for (const field of Object.values(shapes.messages[message]?.fields ?? {})) {
      if (fields.length >= MAX_FIELDS) return;
      const path = [...above, field.name];
      const own = typeOf(field, shapes);
      const shown = own === 'object' && path.length >= MAX_LEVELS ? 'json' : own;
      const choices = shown === 'string' ? Object.values(shapes.enums[field.of ?? ''] ?? {}) : [];
      fields.push({ path, type: shown, isRequired: field.isRequired === true, choices, about: describe(field) });
      if (shown === 'object') add(field.of ?? '', path);
    }
  };
  if (!holdsJson(type)) add(type, []);
  return fields;
}

function typeOf({ type, of, repeated, mapKey }: FieldShape, shapes: ProtobufShapes): SchemaField['type'] {
  if (repeated || mapKey !== null || holdsJson(of)) return 'json';
  if (of === null) return SCALARS[type] ?? 'integer';
  if (Object.hasOwn(shapes.enums, of) || textFormOf(of)) return 'string';
  const wrapped = isWrapper(of) ? shapes.messages[of]?.fields[1] : undefined;
  return wrapped ? typeOf(wrapped, shapes) : 'object';
}

/** Says how to write a field, if its type in a form does not. */
function describe({ type, of, repeated, mapKey }: FieldShape): string {
  if (mapKey !== null) return `A map from ${mapKey} to ${type}`;
  if (repeated) return `A list of ${type}`;
  const form = type === 'bytes' ? 'Base64' : textFormOf(of ?? '')?.example;
  return form === undefined ? '' : `Write ${form}`;
}
