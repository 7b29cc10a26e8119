import { isScalar, type Scalar } from 'yaml';
import { exactNumber, JSON_NUMBER } from '../text/exact-json.ts';

/*
 * YAML reads `007` as 7, `1.10` as 1.1 and `True` as true, and rounds a 64-bit id. In a name or a version, the author
 * means the characters. This file has the rules that keep them.
 */

/**
 * Creates what stands for a scalar in the data, from its value, spelling and place. Both YAML libraries call it in
 * the same way. `written` is the source text without quotes.
 */
export type MakeScalar = (value: unknown, written: string, offset: number) => unknown;

/** Whether a value is a number or a boolean, which does not show how it was written. */
export function losesSpelling(value: unknown): value is number | boolean {
  return typeof value === 'number' || typeof value === 'boolean';
}

/** Makes each number and boolean its source text. */
export const textAsWritten: MakeScalar = (value, written) => (losesSpelling(value) ? written : value);

/** Makes a scalar a JSON value. A number keeps its digits, and one that is not valid JSON, such as `007`, is a string. */
export function jsonValueAsWritten(value: unknown, written: string): unknown {
  if (typeof value !== 'number') return value;
  if (!JSON_NUMBER.test(written)) return written;
  return String(value) === written ? value : exactNumber(written);
}

/** The source text of a node that YAML reads as a number or a boolean; `null` for any other node. */
export function spellingOf(node: unknown): string | null {
  return isScalar(node) && losesSpelling(node.value) ? (node.source ?? null) : null;
}

/** The name of a key, so that `01` does not become `1`, nor `~` become `null`. */
export function keyAsWritten(key: Scalar): unknown {
  return spellingOf(key) ?? key.value ?? key.source ?? '';
}

/** For each parsed map or list, the source text of each number or boolean that JavaScript would print differently. */
export type Spellings = Map<object, Map<string, string>>;

/**
 * Finds the spellings by comparing parsed values with a copy in which each number and boolean is its source text.
 *
 * @param written the copy, which has the same maps and lists as `values`
 */
export function spellingsOf(values: unknown, written: unknown): Spellings {
  const spellings: Spellings = new Map();
  const compare = (value: unknown, copy: unknown): void => {
    if (typeof value !== 'object' || value === null || typeof copy !== 'object' || copy === null) return;
    for (const [key, inner] of Object.entries(value)) {
      const text: unknown = Reflect.get(copy, key);
      if (typeof inner === 'object') compare(inner, text);
      else if (typeof text === 'string' && text !== String(inner))
        spellings.set(value, (spellings.get(value) ?? new Map<string, string>()).set(key, text));
    }
  };
  compare(values, written);
  return spellings;
}

/** Parses a valid JSON text, with each number as its source text. */
export function jsonAsWritten(text: string): unknown {
  return JSON.parse(
    text.replaceAll(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g, (token) => (token.startsWith('"') ? token : `"${token}"`)),
  );
}
