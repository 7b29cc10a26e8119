import { asText, distinct, entriesOf, fitsText, isMap, isOpen, lacks, Open, setOf, withOneType } from './hcl-values.ts';
import type { HclObject, HclValue } from './hcl-values.ts';

/** Returns `undefined` for arguments that it cannot handle. */
type HclFunction = (given: HclValue[]) => HclValue | undefined;

const ofList =
  (make: (list: HclValue[]) => HclValue): HclFunction =>
  ([list]) =>
    Array.isArray(list) ? make(list) : undefined;

/** Matches each part of a text, and captures it if it is an unresolved `${…}`. */
const KNOWN_PART = /(\$\{[^}]*\})|[^$]+/g;

const ofText =
  (change: (known: string) => string): HclFunction =>
  ([text]) =>
    fitsText(text) ? String(text).replaceAll(KNOWN_PART, (part, open?: string) => open ?? change(part)) : undefined;

/** The functions of Terraform that Jetlab evaluates. */
export const FUNCTIONS: ReadonlyMap<string, HclFunction> = new Map(
  Object.entries<HclFunction>({
    toset: ofList(setOf),
    tolist: ofList(withOneType),
    tomap: ([map]) => {
      if (!isMap(map)) return undefined;
      const values = withOneType(Object.values(map));
      return Object.fromEntries(Object.keys(map).map((key, at) => [key, values[at] ?? null]));
    },
    distinct: ofList(distinct),
    compact: ofList((list) => list.filter((value) => value !== '' && value !== null).map(asText)),
    concat: (lists) => (lists.every((list) => Array.isArray(list)) ? lists.flat() : undefined),
    flatten: ofList(flattened),
    merge: (maps) =>
      maps.every((map) => map === null || isMap(map)) ? (Object.assign({}, ...maps) as HclObject) : undefined,
    keys: ([map]) => entriesOf(map)?.map(([key]) => key),
    values: ([map]) => entriesOf(map)?.map(([, value]) => value),
    lookup: ([map, key, otherwise]) => {
      if (!isMap(map) || isOpen(key)) return undefined;
      return Object.hasOwn(map, String(key)) ? map[String(key)] : lacks(map, String(key)) ? otherwise : undefined;
    },
    join: ([separator, list, ...more]) =>
      Array.isArray(list) && more.length === 0 && [separator, ...list].every(fitsText)
        ? list.map(String).join(String(separator))
        : undefined,
    lower: ofText((text) => text.toLowerCase()),
    // Terraform keeps ß, of which JavaScript makes SS.
    upper: ofText((text) => text.replaceAll(/[^ß]+/g, (part) => part.toUpperCase())),
    tostring: ofText((text) => text),
    format: ([form, ...given]) => (typeof form === 'string' ? formatted(form, given) : undefined),
  }),
);

function flattened(value: HclValue): HclValue[] {
  return Array.isArray(value) ? value.flatMap(flattened) : [value];
}

/** Terraform's `format` with `%s`, `%d`, `%v` and `%02d`; `undefined` for other verbs, and for lists and maps. */
function formatted(form: string, given: HclValue[]): string | undefined {
  const verbs = [...form.matchAll(/%(?:[sdv]|0(\d)d)?/g)];
  const isKnown = verbs.every(([verb, width], at) => {
    const value = given[at];
    if (verb.endsWith('d') && /^0\d/.test(String(value))) return false;
    if (width !== undefined) return /^\d+$/.test(String(value));
    return verb !== '%' && value !== undefined && (typeof value !== 'object' || value instanceof Open);
  });
  if (!isKnown) return undefined;
  return form.replaceAll(/%(?:[sdv]|0(\d)d)/g, (_, width = '0') => String(given.shift()).padStart(Number(width), '0'));
}

const OF_NUMBERS: Readonly<Record<string, (a: number, b: number) => number | boolean>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

/** The result of an operator; `undefined` if Jetlab cannot work it out. */
export function calculated(sign: string, a: HclValue, b: HclValue): HclValue | undefined {
  if (sign === '==' || sign === '!=') return canCompare(a, b) ? (a === b) === (sign === '==') : undefined;
  if (typeof a === 'number' && typeof b === 'number') return ofNumbers(sign, a, b);
  if (typeof a !== 'boolean' || typeof b !== 'boolean') return undefined;
  return sign === '&&' ? a && b : sign === '||' ? a || b : undefined;
}

/** Terraform calculates with far more digits than JavaScript, so a result that would be rounded is `undefined`. */
function ofNumbers(sign: string, a: number, b: number): number | boolean | undefined {
  const result = OF_NUMBERS[sign]?.(a, b);
  if (typeof result !== 'number') return result;
  const areWhole = Number.isInteger(a) && Number.isInteger(b);
  if (!Number.isFinite(result) || (sign === '%' && !areWhole)) return undefined;
  if (Number.isSafeInteger(result)) return result;
  if (Number.isInteger(result))
    return areWhole && sign === '*' && String(BigInt(a) * BigInt(b)) === String(result) ? result : undefined;
  // The last digits are only noise if there are zeros before them, as in 3600 * 1.1 = 3960.0000000000005.
  const short = Number(result.toPrecision(12));
  return short === Number(result.toPrecision(15)) ? short : undefined;
}

/**
 * Whether `===` agrees with Terraform's `==` for these values: both are resolved, and at most one is a list or a map.
 */
function canCompare(...both: HclValue[]): boolean {
  const [a, b] = both;
  // Terraform can have converted 1 to "1" on the way, as for the branches of a condition.
  if (a !== b && both.every(fitsText) && String(a) === String(b)) return false;
  return !both.some(isOpen) && both.some((value) => value === null || typeof value !== 'object');
}
