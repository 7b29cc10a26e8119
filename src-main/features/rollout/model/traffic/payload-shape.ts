import { isExactNumber, parseExactJson } from '#basics/text/exact-json.ts';

type JsonType = 'null' | 'boolean' | 'integer' | 'number' | 'string' | 'object' | 'array';

/** The types and field names that were seen in a set of JSON values. It never stores the values themselves. */
interface Shape {
  seen: number;
  types: Set<JsonType>;
  /** How many of the values were objects. */
  objects: number;
  fields: Map<string, Shape>;
  items: Shape | null;
}

/** The maximum number of distinct fields of an object. An object with more is treated as a map whose keys are data. */
const MAX_FIELDS = 40;
const DEEPEST = 6;
const MAX_ITEMS = 5;
const LARGEST_TEXT = 64_000;

/** Infers the format and the JSON Schema of a subject's payloads from the samples passed to `add`. */
export class PayloadShape {
  #json: Shape | null = null;
  /** The kinds of non-JSON payloads that were seen. */
  #others = new Set<'empty' | 'text' | 'binary'>();
  #count = 0;

  /** The number of examined payloads. */
  get count(): number {
    return this.#count;
  }

  /** @param text the payload; `null` if it is not text */
  add(text: string | null): void {
    if (text !== null && text.length > LARGEST_TEXT) return;
    this.#count += 1;
    if (text === null) return void this.#others.add('binary');
    if (text === '') return void this.#others.add('empty');
    try {
      this.#json = merged(this.#json, shapeOf(parseExactJson(text, 'value'), 0));
    } catch {
      this.#others.add('text');
    }
  }

  merge(other: PayloadShape): void {
    this.#count += other.#count;
    this.#json = merged(this.#json, other.#json);
    for (const item of other.#others) this.#others.add(item);
  }

  /** The kinds of payloads seen, such as "JSON", "JSON, empty" or "binary"; `null` if no payload was examined. */
  get form(): string | null {
    const forms = [...(this.#json === null ? [] : ['JSON']), ...this.#others];
    return forms.length === 0 ? null : forms.join(', ');
  }

  /** A JSON Schema that fits every payload so far; `null` if some are not JSON. */
  get schema(): Record<string, unknown> | null {
    return this.#json === null || this.#others.size > 0 ? null : schemaOf(this.#json);
  }
}

/**
 * Describes each field of a JSON Schema in one line, such as `customer.id: string`. The line of an optional field ends
 * with `, sometimes`.
 */
export function fieldLines(schema: Record<string, unknown>, path = '', isAlways = true): string[] {
  const { type, properties, items, required } = schema as {
    type?: string | string[];
    properties?: Record<string, Record<string, unknown>>;
    items?: Record<string, unknown>;
    required?: string[];
  };
  const own = `${path}: ${[type ?? 'any'].flat().join(' or ')}${isAlways ? '' : ', sometimes'}`;
  const below = Object.entries(properties ?? {}).flatMap(([name, one]) =>
    fieldLines(one, path === '' ? name : `${path}.${name}`, required?.includes(name) ?? false),
  );
  const ofItems = items === undefined ? [] : fieldLines(items, `${path}[]`);
  const isShown = path !== '' && below.length + ofItems.length === 0;
  return [...(isShown ? [own] : []), ...below, ...ofItems];
}

function shapeOf(value: unknown, depth: number): Shape {
  const type = typeOf(value);
  const shape: Shape = { seen: 1, types: new Set([type]), objects: 0, fields: new Map(), items: null };
  if (depth >= DEEPEST) return shape;
  if (Array.isArray(value)) {
    for (const item of value.slice(0, MAX_ITEMS)) shape.items = merged(shape.items, shapeOf(item, depth + 1));
  } else if (type === 'object') {
    shape.objects = 1;
    const entries = Object.entries(value as object).slice(0, MAX_FIELDS + 1);
    for (const [name, one] of entries) shape.fields.set(name, shapeOf(one, depth + 1));
  }
  return shape;
}

function typeOf(value: unknown): JsonType {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  if (typeof value === 'string' || typeof value === 'boolean') return typeof value as 'string' | 'boolean';
  // The parser represents an integer that is too large for a double as an object. Report its type as `integer`.
  return isExactNumber(value) ? 'integer' : 'object';
}

function merged(a: Shape | null, b: Shape | null): Shape | null {
  if (a === null || b === null) return a ?? b;
  const fields = new Map(a.fields);
  for (const [name, shape] of b.fields) {
    const both = merged(fields.get(name) ?? null, shape);
    if (both !== null && fields.size <= MAX_FIELDS) fields.set(name, both);
  }
  return {
    seen: a.seen + b.seen,
    types: new Set([...a.types, ...b.types]),
    objects: a.objects + b.objects,
    fields,
    items: merged(a.items, b.items),
  };
}

function schemaOf({ types, objects, fields, items }: Shape): Record<string, unknown> {
  const names = [...types].filter((type) => type !== 'integer' || !types.has('number'));
  const isMap = fields.size > MAX_FIELDS;
  const required = [...fields].flatMap(([name, { seen }]) => (seen === objects ? [name] : []));
  return {
    type: names.length === 1 ? names[0] : names,
    ...(fields.size > 0 && !isMap
      ? { properties: Object.fromEntries([...fields].map(([name, shape]) => [name, schemaOf(shape)])) }
      : {}),
    ...(required.length > 0 && !isMap ? { required } : {}),
    ...(items === null ? {} : { items: schemaOf(items) }),
  };
}
