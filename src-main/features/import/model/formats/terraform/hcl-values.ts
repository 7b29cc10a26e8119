export type HclValue = string | number | boolean | null | Open | HclValue[] | HclObject;
export interface HclObject {
  [key: string]: HclValue;
}

/** A value that cannot be resolved from the file alone. In a string, it is written as `${…}`. */
export class Open {
  readonly expression: string;
  /** The evaluated attributes and indexes of a reference: `b`, `0` and `id` for `a.b[count.index].id`. */
  readonly steps: readonly string[];
  constructor(expression: string, steps: readonly string[] = []) {
    this.steps = steps;
    this.expression = expression;
  }
  toString(): string {
    return `\${${this.expression}}`;
  }
}

/**
 * A reference to an index or key that a known list or map does not have. In Terraform that is an error, except inside
 * `try`.
 */
export class Missing extends Open {}

/** Stands for an escaped `${` during the import, so that it is not taken as an unresolved part. */
export const ESCAPED_OPENING = '\uE002';

/** Whether a value is a map, and not a list or an unresolved value. */
export function isMap(value: HclValue | undefined): value is HclObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Open);
}

/** Whether a value is unresolved, or a text with an unresolved part. */
export function isOpen(value: HclValue | undefined): boolean {
  return value instanceof Open || (typeof value === 'string' && value.includes('${'));
}

/** Whether a value can stand in a text. An unresolved one stays visible there as `${…}`. */
export function fitsText(value: HclValue | undefined): boolean {
  // JavaScript writes very large and very small numbers with an exponent, and Terraform does not.
  if (typeof value === 'number') return !String(value).includes('e');
  return value instanceof Open || (value !== undefined && typeof value !== 'object');
}

/** The lists that are sets. In a set, each value is its own key. */
const SETS = new WeakSet<HclValue[]>();

/** Makes a set of a list. Terraform keeps the texts and the numbers of a set in ascending order. */
export function setOf(list: readonly HclValue[]): HclValue[] {
  const isBefore = (a: HclValue, b: HclValue): boolean =>
    typeof a === 'number' && typeof b === 'number' ? a < b : String(a) < String(b);
  const set = list.every(fitsText) ? distinct(list).toSorted((a, b) => (isBefore(a, b) ? -1 : 1)) : distinct(list);
  SETS.add(set);
  return set;
}

/** Converts a number or a boolean to a text, and leaves other values alone. */
export function asText(value: HclValue): HclValue {
  return typeof value === 'object' ? value : String(value);
}

/** The items as a list, a set or a map of Terraform has them: all as texts, if one is a text. */
export function withOneType(items: readonly HclValue[]): HclValue[] {
  return items.some((item) => typeof item === 'string') ? items.map(asText) : [...items];
}

/** The items of a list without those that repeat an earlier one. */
export function distinct(list: readonly HclValue[]): HclValue[] {
  return [...new Map(withOneType(list).map((item) => [JSON.stringify(item), item])).values()];
}

/** The keys and values of a list, a set or a map, as a `for` gets them; `null` for any other value. */
export function entriesOf(value: HclValue | undefined): [HclValue, HclValue][] | null {
  if (Array.isArray(value)) return value.map((item, at) => [SETS.has(value) ? item : at, item]);
  // Terraform goes through a map in the order of its keys.
  return isMap(value) ? Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)) : null;
}

/**
 * Whether a list or a map certainly lacks `key`. Returns `false` if `key` or any key of `holder` is unresolved, because
 * the two could then be equal.
 */
export function lacks(holder: HclValue[] | HclObject, key: string): boolean {
  return !Object.hasOwn(holder, key) && !isOpen(key) && !Object.keys(holder).some(isOpen);
}

/** The unresolved expressions in a value, also those inside its texts, lists and blocks. */
export function openIn(value: HclValue | undefined): string[] {
  if (value instanceof Open) return [value.expression];
  if (typeof value === 'string') return Array.from(value.matchAll(/\$\{([^}]*)\}/g), ([, inner = '']) => inner);
  return value !== null && typeof value === 'object' ? [...new Set(Object.values(value).flatMap(openIn))] : [];
}

/** Returns the value if it is a fully resolved string, or a number, which Terraform converts; otherwise `null`. */
export function plainText(value: HclValue | undefined): string | null {
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && !value.includes('${') ? value : null;
}
