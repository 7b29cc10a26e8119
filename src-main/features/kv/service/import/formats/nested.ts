import { formatCount } from '#basics/text/count.ts';
import { isExactNumber } from '#basics/text/exact-json.ts';
import { encode, type ParsedKey } from '../parsed-key.ts';

const DEEPEST = 64;

/**
 * A parsed value with its original text, for formats whose parser would turn `01234` or `True` into a number or
 * boolean.
 */
export class Written {
  readonly text: string;
  readonly line: number;
  readonly #json: unknown;

  /** @param json the JSON value to use if this value is an element of a list, because Jetlab stores a list as JSON */
  constructor(text: string, line: number, json: unknown) {
    this.text = text;
    this.line = line;
    this.#json = json;
  }

  toJSON(): unknown {
    return this.#json;
  }
}

/**
 * Flattens nested objects into keys by joining the names of all levels. Strings are stored unchanged, other values as
 * JSON with their original digits. A `null` becomes an empty value, and its key is listed in `empty`.
 */
export function keysOfNested(root: object, delimiter: string): { keys: ParsedKey[]; empty: string[] } {
  const empty: string[] = [];
  const keys: ParsedKey[] = [];
  const walk = (given: unknown, path: readonly string[]): void => {
    const value = bytesAsNodeWrites(given) ?? given;
    const entries = entriesOf(value);
    if (entries.length > 0 && path.length < DEEPEST) {
      for (const [name, inner] of entries) walk(inner, [...path, name]);
      return;
    }
    const key = path.join(delimiter);
    const isNull = value === null || (value instanceof Written && value.text !== '' && value.toJSON() === null);
    if (isNull) empty.push(key);
    keys.push({ key, does: 'put', value: isNull ? new Uint8Array(0) : bytesOf(value), line: lineOf(value) });
  };
  for (const [name, value] of entriesOf(root)) walk(value, [name]);
  return { keys, empty };
}

const MAX_NAMED = 20;

/** Returns the remark that tells the user about the keys whose value is `null`. */
export function emptyRemark(keys: readonly string[]): string[] {
  if (keys.length === 0) return [];
  const more = keys.length > MAX_NAMED ? ` and ${formatCount(keys.length - MAX_NAMED)} more` : '';
  return [`These values are null, and become empty: ${keys.slice(0, MAX_NAMED).join(', ')}${more}.`];
}

/**
 * Drops a key that repeats an earlier one with the same value. If the values differ, marks the repeat with a problem,
 * because it is unclear which value is meant.
 */
export function withoutRepeats(keys: readonly ParsedKey[]): ParsedKey[] {
  const seen = new Map<string, ParsedKey>();
  return keys.flatMap((key) => {
    const before = seen.get(key.key);
    if (before === undefined || key.problem !== undefined) {
      seen.set(key.key, key);
      return [key];
    }
    if (Buffer.compare(before.value, key.value) === 0) return [];
    const other = before.line === null ? '' : `, the other one is on line ${before.line}`;
    return [{ ...key, problem: `${key.key} has two values${other}`, isUnclear: true }];
  });
}

/**
 * Reads bytes in the form `{type: "Buffer", data: [1, 2]}`, which Node writes, as did the YAML exports of earlier
 * Jetlab versions.
 */
function bytesAsNodeWrites(value: unknown): Uint8Array | null {
  const entries = entriesOf(value);
  if (entries.length !== 2) return null;
  const { type, data } = Object.fromEntries(entries);
  if (!Array.isArray(data)) return null;
  if ((type instanceof Written ? type.text : type) !== 'Buffer') return null;
  const bytes = data.map((item: unknown) =>
    Number(item instanceof Written || isExactNumber(item) ? jsonOf(item) : item),
  );
  return bytes.every((item) => Number.isInteger(item) && item >= 0 && item < 256) ? Uint8Array.from(bytes) : null;
}

function entriesOf(value: unknown): [string, unknown][] {
  if (value instanceof Map) return [...(value as Map<string, unknown>)];
  const isObject = typeof value === 'object' && value !== null && !isExactNumber(value);
  if (!isObject || Array.isArray(value) || value instanceof Uint8Array || value instanceof Written) return [];
  return Object.entries(value);
}

function lineOf(value: unknown): number | null {
  if (value instanceof Written) return value.line;
  return Array.isArray(value) && value.length > 0 ? lineOf(value[0]) : null;
}

function bytesOf(value: unknown): Uint8Array {
  if (value instanceof Uint8Array) return value;
  if (value instanceof Written) return encode(value.text);
  return encode(typeof value === 'string' ? value : jsonOf(value));
}

/** Serializes a value as JSON, keeping the original digits of its numbers. */
export function jsonOf(value: unknown): string {
  return JSON.stringify(value, (_, inner: unknown) => (inner instanceof Map ? Object.fromEntries(inner) : inner));
}
