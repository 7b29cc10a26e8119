import { Open, type HclObject, type HclValue } from './hcl-values.ts';

export const asText = (value: HclValue | undefined): string => String(value ?? '');
const asList = (value: HclValue | undefined): HclValue[] => entriesOf(value ?? null)?.map(([, value]) => value) ?? [];

/** Matches each part of a text, and captures it if it is an unresolved `${…}`. */
const KNOWN_PART = /(\$\{[^}]*\})|[^$]+/g;
export const OF_TEXTS = new Set(['lower', 'upper', 'tostring', 'format']);

/** The supported Terraform functions. Each returns `undefined` for arguments that it cannot handle. */
export const FUNCTIONS: Readonly<Record<string, (given: HclValue[]) => HclValue | undefined>> = {
  toset: ([list]) => setOf(list),
  tolist: ([list]) => list,
  tomap: ([map]) => map,
  distinct: ([list]) => distinct(list),
  compact: ([list]) => asList(list).filter((value) => value !== '' && value !== null),
  concat: (lists) => lists.flatMap(asList),
  flatten: ([list]) => flattened(asList(list)),
  merge: (maps) => Object.assign({}, ...maps) as HclObject,
  keys: ([map]) => entriesOf(map ?? null)?.map(([key]) => key),
  values: ([map]) => asList(map),
  lookup: ([map, key, otherwise]) => (asText(key).includes('${') ? undefined : valueIn(map, asText(key), otherwise)),
  join: ([separator, list]) => asList(list).map(asText).join(asText(separator)),
  lower: ([text]) => asText(text).replaceAll(KNOWN_PART, (part, open?: string) => open ?? part.toLowerCase()),
  upper: ([text]) => asText(text).replaceAll(KNOWN_PART, (part, open?: string) => open ?? part.toUpperCase()),
  tostring: ([value]) => asText(value),
  format: ([form, ...given]) => formatted(asText(form), given),
};

function distinct(list: HclValue | undefined): HclValue | undefined {
  return Array.isArray(list) ? [...new Set(list)] : list;
}

/** The lists that `toset` has made. In a set, each value is its own key. */
const SETS = new WeakSet<HclValue[]>();

function setOf(list: HclValue | undefined): HclValue | undefined {
  const set = distinct(list);
  if (Array.isArray(set)) SETS.add(set);
  return set;
}

function valueIn(map: HclValue | undefined, key: string, otherwise: HclValue | undefined): HclValue | undefined {
  return Object.hasOwn(Object(map) as object, key) ? (map as HclObject)[key] : otherwise;
}

function flattened(value: HclValue): HclValue[] {
  return Array.isArray(value) ? value.flatMap(flattened) : [value];
}

/** Terraform's `format` with `%s`, `%d`, `%v` and `%02d`; `undefined` for other verbs, and for lists and maps. */
function formatted(form: string, given: HclValue[]): string | undefined {
  const verbs = [...form.matchAll(/%(?:[sdv]|0(\d)d)?/g)];
  const isKnown = verbs.every(([verb, width], at) => {
    const value = given[at];
    if (width !== undefined) return /^\d+$/.test(asText(value));
    return verb !== '%' && value !== undefined && (typeof value !== 'object' || value instanceof Open);
  });
  if (!isKnown) return undefined;
  return form.replaceAll(/%(?:[sdv]|0(\d)d)/g, (_, width = '0') => asText(given.shift()).padStart(Number(width), '0'));
}

export function entriesOf(value: HclValue): [HclValue, HclValue][] | null {
  if (Array.isArray(value)) return value.map((item, at) => [SETS.has(value) ? item : at, item]);
  if (value === null || typeof value !== 'object' || value instanceof Open) return null;
  // Terraform goes through a map in the order of its keys.
  return Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1));
}

export function calculated(sign: string, a: HclValue, b: HclValue | undefined): HclValue | undefined {
  if (sign === '!' && typeof a === 'boolean') return !a;
  if (sign === '==' || sign === '!=') return canCompare(a, b ?? null) ? (a === b) === (sign === '==') : undefined;
  if (typeof a === 'boolean' && typeof b === 'boolean') return sign === '&&' ? a && b : a || b;
  if (typeof a !== 'number') return undefined;
  if (b === undefined) return sign === '-' ? -a : undefined;
  if (typeof b !== 'number') return undefined;
  switch (sign) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
      return a / b;
    case '%':
      return a % b;
    default:
      return undefined;
  }
}

/** Whether `===` gives what Terraform's `==` does: both values are known, and at most one is a list or a map. */
function canCompare(...both: HclValue[]): boolean {
  return (
    both.every((value) => !(value instanceof Open || (typeof value === 'string' && value.includes('${')))) &&
    both.some((value) => value === null || typeof value !== 'object')
  );
}
