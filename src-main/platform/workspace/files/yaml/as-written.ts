import type { z } from 'zod';
import { dataOf } from '#basics/yaml/document-data.ts';
import { jsonValueAsWritten, losesSpelling } from '#basics/yaml/spelling.ts';
import type { Document } from '#basics/yaml/syntax-tree.ts';
import '#basics/errors/problem-texts.ts';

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
 * `1.10` and a 64-bit id keep their digits (see `jsonValueAsWritten`), and `007` is a string. A string field gets the
 * characters as written. In an enum field, letter case does not matter.
 */
export function readAsWritten<T>(
  document: Document,
  schema: z.ZodType<T>,
): { raw: unknown } & ({ file: T; misfits?: undefined } | { misfits: Misfit[] }) {
  const tree = dataOf(document, { scalar: readingsOf });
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

/** The first reading of a number or a boolean is for a field that allows any value, the second for a string. */
function readingsOf(value: unknown, written: string): unknown {
  if (!losesSpelling(value)) return value;
  const digits = SHORT_DECIMAL.test(written) ? written.replace(/\.$/, '').replace('.', '0.') : written;
  return new Readings(jsonValueAsWritten(value, digits), written, value);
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

const plainOf = ({ all }: Readings): unknown => all.find(losesSpelling);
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
