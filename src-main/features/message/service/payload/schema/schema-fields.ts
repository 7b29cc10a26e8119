import { exactNumber, isExact, JSON_NUMBER } from '#basics/text/exact-json.ts';
import type { SchemaField } from '../../../model/payload-schema.ts';
import { digitsAmong } from './exact-keywords.ts';
import { documentOf, type WholeSchema } from './json-schema.ts';
import { partOf, referred, type Placed } from './schema-parts.ts';

export const MAX_FIELDS = 200;
/**
 * The maximum nesting depth. An object below it is treated as a single field, which also stops the recursion of schemas
 * that contain themselves.
 */
export const MAX_LEVELS = 4;
const MAX_STEPS = 10;
const TYPES = ['string', 'number', 'integer', 'boolean'] as const;

/** Lists the fields of a schema that describes an object, in the schema's order. Any other schema has no fields. */
export function schemaFields(whole: WholeSchema): SchemaField[] {
  const files = { ...whole.files, [whole.uri]: documentOf(whole) };
  const fields: SchemaField[] = [];
  const knownDigits = digitsAmong(whole.numbers ?? []);

  /** Returns the subschema itself, and all subschemas that it includes with `$ref` and `allOf`. */
  const partsOf = ({ part, uri }: Placed, steps = 0): Placed[] => {
    if (steps > MAX_STEPS) return [];
    const named = typeof part['$ref'] === 'string' ? referred(part['$ref'], uri, files) : [];
    const all = Array.isArray(part['allOf']) ? part['allOf'].map((item) => ({ part: partOf(item), uri })) : [];
    return [{ part, uri }, ...[...named, ...all].slice(0, MAX_STEPS).flatMap((item) => partsOf(item, steps + 2))];
  };

  const add = (parts: readonly Placed[], above: readonly string[]): void => {
    const required = new Set(parts.flatMap(({ part }) => (Array.isArray(part['required']) ? part['required'] : [])));
    const properties = new Map<string, Placed>(
      parts.flatMap(({ part, uri }) =>
        Object.entries(partOf(part['properties'])).map(([name, one]) => [name, { part: partOf(one), uri }] as const),
      ),
    );
    for (const name of required) if (!properties.has(String(name))) properties.set(String(name), { part: {}, uri: '' });
    for (const [name, property] of properties) {
      if (fields.length >= MAX_FIELDS) return;
      const inner = partsOf(property);
      const reported = (key: string): unknown => inner.find(({ part }) => key in part)?.part[key];
      const path = [...above, name];
      const isObject = reported('properties') !== undefined && path.length < MAX_LEVELS;
      const [choices, only, about] = [
        reported('enum'),
        reported('const'),
        reported('description') ?? reported('title'),
      ];
      fields.push({
        path,
        isRequired: required.has(name),
        about: typeof about === 'string' ? about : '',
        type: isObject ? 'object' : (TYPES.find((type) => [reported('type')].flat().includes(type)) ?? 'json'),
        ...asWritten(Array.isArray(choices) ? choices : only === undefined ? [] : [only], knownDigits),
      });
      if (isObject) add(inner, path);
    }
  };
  add(partsOf({ part: partOf(files[whole.uri]), uri: whole.uri }), []);
  return fields;
}

/** Gives choices the digits of their schema. If those of one are unknown, the field has no choices, and is typed in. */
function asWritten(
  choices: unknown[],
  knownDigits: ReturnType<typeof digitsAmong>,
): Pick<SchemaField, 'choices' | 'exactChoices'> {
  const unknown: number[] = [];
  const exactChoices = JSON.stringify(choices, (_, value: unknown) => {
    // A small whole number needs no lookup, which could find the `1.0` of another field.
    if (typeof value !== 'number' || Number.isSafeInteger(value)) return value;
    const digits = knownDigits(value);
    if (digits !== null && JSON_NUMBER.test(digits)) return exactNumber(digits);
    if (digits === null || !isExact(value)) unknown.push(value);
    return value;
  });
  if (unknown.length > 0) return { choices: [] };
  return {
    choices: choices as SchemaField['choices'],
    ...(exactChoices !== JSON.stringify(choices) && { exactChoices }),
  };
}
