import { seededRandom } from '#basics/seeded-random.ts';
import { patternSample } from './pattern-sample.ts';

type Schema = Record<string, unknown>;

/** Beyond this depth only required properties are filled in, so that the sample of a recursive schema is finite. */
const OPTIONAL_DEPTH = 3;
const MAX_DEPTH = 12;
const MAX_ITEMS = 100;
const MAX_VALUES = 5_000;

const FORMATS: Record<string, string> = {
  'date-time': '2026-01-01T12:00:00Z',
  date: '2026-01-01',
  time: '12:00:00Z',
  duration: 'PT1M',
  email: 'user@example.com',
  hostname: 'example.com',
  ipv4: '192.0.2.1',
  ipv6: '2001:db8::1',
  uri: 'https://example.com/',
  uuid: '3f2b8c1e-5a4d-4e6f-9b7a-0c1d2e3f4a5b',
};

/**
 * Returns a sample value for a JSON Schema. It respects types, enums, bounds, formats, patterns and `$ref`, and takes
 * the first alternative of `oneOf` or `anyOf`. It ignores `not` and conditions such as `if`.
 *
 * @param named the schemas of the design, which `#/components/schemas/NAME` refers to
 */
export function sampleOfSchema(root: unknown, named: ReadonlyMap<string, unknown>): unknown {
  const document = { ...asSchema(root), components: { schemas: Object.fromEntries(named) } };
  let values = 0;

  const flatten = (given: unknown, depth: number): Schema => {
    const { $ref, allOf, oneOf, anyOf, ...own } = asSchema(given);
    if (depth > MAX_DEPTH || (values += 1) > MAX_VALUES) return { type: 'null' };
    const parts = [
      ...(typeof $ref === 'string' ? [resolve(document, $ref) ?? named.get($ref)] : []),
      ...listOf(allOf),
      ...listOf(oneOf ?? anyOf).slice(0, 1),
    ];
    return parts.map((part) => flatten(part, depth + 1)).reduce(merge, own);
  };

  const sample = (given: unknown, depth: number): unknown => {
    const schema = flatten(given, depth);
    if ('const' in schema) return schema['const'];
    const [known] = [...listOf(schema['examples']), ...listOf(schema['enum'])];
    if (known !== undefined) return known;
    switch (typeOf(schema)) {
      case 'object': {
        const properties = asSchema(schema['properties']);
        const required = listOf(schema['required']).map(String);
        const names = new Set([...(depth < OPTIONAL_DEPTH ? Object.keys(properties) : []), ...required]);
        return Object.fromEntries([...names].map((name) => [name, sample(properties[name], depth + 1)]));
      }
      case 'array': {
        const first = listOf(schema['prefixItems'] ?? schema['items']);
        const usual = Math.min(depth < OPTIONAL_DEPTH ? 1 : 0, numberOf(schema['maxItems']) ?? 1);
        const length = Math.min(MAX_ITEMS, Math.max(first.length, numberOf(schema['minItems']) ?? 0, usual));
        return Array.from({ length }, (_, at) => sample(first[at] ?? schema['items'], depth + 1));
      }
      case 'integer':
        return sampleNumber(schema, 1);
      case 'number':
        return sampleNumber(schema, null);
      case 'boolean':
        return true;
      case 'null':
        return null;
      default:
        return sampleString(schema);
    }
  };
  return sample(root, 0);
}

function typeOf(schema: Schema): unknown {
  const types = [schema['type'] ?? []].flat();
  const implied = 'properties' in schema || 'required' in schema ? 'object' : 'items' in schema ? 'array' : 'string';
  return types.find((type) => type !== 'null') ?? types[0] ?? implied;
}

function sampleNumber(schema: Schema, unit: number | null): number {
  const [above, below] = [numberOf(schema['exclusiveMinimum']), numberOf(schema['exclusiveMaximum'])];
  const min = Math.max(numberOf(schema['minimum']) ?? -Infinity, above ?? -Infinity);
  const max = Math.min(numberOf(schema['maximum']) ?? Infinity, below ?? Infinity);
  const step = numberOf(schema['multipleOf']) ?? unit ?? Math.min(1, (max - min) / 2 || 1);
  const nearest = Math.round(Math.min(Math.max(1, min), max) / step) * step;
  const fits = (value: number): boolean => value >= min && value <= max && value !== above && value !== below;
  return [nearest, nearest + step, nearest - step, min].find(fits) ?? nearest;
}

function sampleString(schema: Schema): string {
  const { format, pattern } = schema;
  const matching = typeof pattern === 'string' ? patternSample(pattern, seededRandom(1)) : null;
  const known = matching ?? (typeof format === 'string' && Object.hasOwn(FORMATS, format) ? FORMATS[format] : null);
  const minLength = Math.min(numberOf(schema['minLength']) ?? 0, 100_000);
  return known ?? 'text'.padEnd(minLength, 'x').slice(0, numberOf(schema['maxLength']));
}

function merge(a: Schema, b: Schema): Schema {
  const merged = { ...b, ...a };
  if ('properties' in merged) merged['properties'] = { ...asSchema(b['properties']), ...asSchema(a['properties']) };
  if ('required' in merged) merged['required'] = [...listOf(a['required']), ...listOf(b['required'])];
  return merged;
}

function resolve(document: Schema, reference: string): unknown {
  if (!reference.startsWith('#')) return undefined;
  const keys = reference.split('/').slice(1);
  return keys.reduce<unknown>((at, key) => asSchema(at)[key.replaceAll('~1', '/').replaceAll('~0', '~')], document);
}

function asSchema(value: unknown): Schema {
  return typeof value === 'object' && value !== null ? (value as Schema) : {};
}

function listOf(value: unknown): unknown[] {
  return Array.isArray(value) ? value : [];
}

function numberOf(value: unknown): number | undefined {
  return typeof value === 'number' ? value : undefined;
}
