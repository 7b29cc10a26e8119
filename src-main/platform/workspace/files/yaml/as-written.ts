import { visit, type Document } from 'yaml';
import type { z } from 'zod';
import { exactNumber, JSON_NUMBER } from '#domain/text/exact-json.ts';
import '#domain/problem-texts.ts';

/** A reason why a value does not fit its schema. */
export interface Misfit {
  path: PropertyKey[];
  /** The code of the Zod issue. */
  code: string;
  message: string;
}

/** `.5` and `5.` are not valid JSON, but people mean them as numbers. */
const SHORT_DECIMAL = /^-?(\.\d+|[1-9]\d*\.)$/;
const WRONG_KIND = new Set(['invalid_type', 'invalid_union', 'invalid_value']);

/**
 * The possible interpretations of a scalar, such as a number and a text. The first one that fits the schema is used.
 */
class Readings {
  readonly all: readonly unknown[];

  constructor(...all: unknown[]) {
    this.all = [...new Set(all)];
  }
}

/**
 * Parses a YAML document with a schema, and preserves each value as it is written. In a field that allows any value,
 * `1.10` and a 64-bit id keep their digits (see `exactNumber`), and `007` is a string. A string field gets the
 * characters as written. In an enum field, letter case does not matter.
 */
export function readAsWritten<T>(
  document: Document,
  schema: z.ZodType<T>,
): { raw: unknown } & ({ file: T; misfits?: undefined } | { misfits: Misfit[] }) {
  const tree: unknown = withReadings(document).toJS();
  const tries = new Map<string, number>();
  for (;;) {
    const hasMore = new Set<string>();
    const raw = choose(tree, [], tries, hasMore);
    // `jitless` keeps Zod from compiling each schema at its first use, which would cost more time than it saves on
    // these few files.
    const parsed = schema.safeParse(raw, { jitless: true });
    if (parsed.success) return { raw, file: parsed.data };
    const misfits = parsed.error.issues.flatMap((issue) => leaves(issue, []));
    const wrongKind = misfits.filter(({ code }) => WRONG_KIND.has(code)).map(({ path }) => keyOf(path));
    const open = new Set(wrongKind.filter((key) => hasMore.has(key)));
    if (open.size === 0) return { raw, misfits };
    for (const key of open) tries.set(key, (tries.get(key) ?? 0) + 1);
  }
}

function withReadings(document: Document): Document {
  const copy = document.clone();
  visit(copy, {
    Scalar(role, node) {
      const { value, source = String(value) } = node;
      if (role === 'key' && value === null) node.value = source;
      if (typeof value !== 'number' && typeof value !== 'boolean') return;
      node.value = role === 'key' ? source : new Readings(freeValueOf(value, source), source, value);
    },
  });
  return copy;
}

/**
 * Interprets what YAML read as a number or a boolean, for a field whose schema allows any value. A number keeps its
 * digits, and one that is not valid JSON, such as `007`, stays a string.
 */
function freeValueOf(value: number | boolean, source: string): unknown {
  if (typeof value === 'boolean') return value;
  if (SHORT_DECIMAL.test(source)) return freeValueOf(value, source.replace(/\.$/, '').replace('.', '0.'));
  if (!JSON_NUMBER.test(source)) return source;
  return String(value) === source ? value : exactNumber(source);
}

/**
 * Builds the value for one attempt at validation. A scalar can have several interpretations, such as a number or a
 * string, and `tries` maps its path to the index of the one to use. Adds the path to `hasMore` if others remain. The
 * last one is YAML's own value, so if none fits, the error is about that value.
 */
function choose(
  value: unknown,
  path: PropertyKey[],
  tries: ReadonlyMap<string, number>,
  hasMore: Set<string>,
): unknown {
  if (typeof value === 'string' || value instanceof Readings) {
    const all = typeof value === 'string' ? [value, value.toLowerCase(), value] : [...value.all, plainOf(value)];
    const turn = tries.get(keyOf(path)) ?? 0;
    if (turn < all.length - 1) hasMore.add(keyOf(path));
    return all[turn];
  }
  if (Array.isArray(value)) return value.map((item, at) => choose(item, [...path, at], tries, hasMore));
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, choose(item, [...path, key], tries, hasMore)]),
  );
}

const plainOf = ({ all }: Readings): unknown => all.find((value) => ['number', 'boolean'].includes(typeof value));
const keyOf = (path: readonly PropertyKey[]): string => path.map(String).join('\n');

type Issue = Misfit & { keys?: string[]; errors?: Issue[][] };

/**
 * Flattens a Zod issue. For a union, it returns the issues of the option that fits best, because they are more specific
 * than the union's own message.
 */
function leaves(issue: object, above: readonly PropertyKey[]): Misfit[] {
  const { code, path, message, keys, errors } = issue as Issue;
  const here = [...above, ...path];
  if (code === 'unrecognized_keys' && keys) return keys.map((key) => ({ path: [...here, key], code, message }));
  if (code === 'invalid_union' && errors && errors.length > 0) {
    const deepest = errors.toSorted((a, b) => depthOf(b) - depthOf(a))[0] ?? [];
    if (depthOf(deepest) > 0) return deepest.flatMap((inner) => leaves(inner, here));
  }
  return [{ path: here, code, message }];
}

function depthOf(issues: readonly Issue[]): number {
  return Math.max(0, ...issues.map((issue) => issue.path.length));
}
