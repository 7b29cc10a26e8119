import { z } from 'zod';
import { isExactNumber, parseExactJson } from '#basics/text/exact-json.ts';

/**
 * A JSON value. A number that a double cannot hold exactly is represented by an object, for which `isExactNumber` is
 * true.
 */
export type Json = string | number | boolean | null | Json[] | { [key: string]: Json };

/**
 * Accepts any value of a YAML file unchanged. `z.json()` is not used, because it would copy an exact number (see
 * `Json`) as if it were an ordinary object.
 */
export const JsonValue = z.unknown() as z.ZodType<Json>;

/** Parses a text as JSON, keeping the exact digits of its numbers. Returns the text itself if it is not JSON. */
export function jsonOr(text: string): Json {
  try {
    return parseExactJson(text, 'digits') as Json;
  } catch {
    return text;
  }
}

/**
 * Converts a value for insertion into a text: a string stays as it is, without quotes, and anything else becomes JSON.
 */
export function textOf(value: Json): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Whether a value is a list or an object. */
export function hasParts(value: Json | undefined): value is Json[] | Record<string, Json> {
  return typeof value === 'object' && value !== null && !isExactNumber(value);
}

/** Whether two scalar values are equal. Numbers are compared by all their digits, and `12.50` equals `12.5`. */
export function isSame(a: Json, b: Json): boolean {
  const isNumber = (value: Json): boolean => typeof value === 'number' || isExactNumber(value);
  return isNumber(a) && isNumber(b) ? normalized(JSON.stringify(a)) === normalized(JSON.stringify(b)) : a === b;
}

/** A JSON number as its significant digits and a power of ten. */
function normalized(number: string): string {
  const [, sign = '', whole = '', fraction = '', power = '0'] = /^(-?)(\d+)(?:\.(\d+))?(?:e(.+))?$/i.exec(number) ?? [];
  const digits = (whole + fraction).replace(/^0+/, '');
  const significant = digits.replace(/0+$/, '');
  const exponent = Number(power) - fraction.length + digits.length - significant.length;
  return significant === '' ? '0' : `${sign}${significant}e${exponent}`;
}

/** The part of a value at a path such as `answer.items.0.id` or `answer.items[0].id`; `undefined` if there is none. */
export function partAt(value: Json, path: string): Json | undefined {
  let part: Json | undefined = value;
  for (const step of path.split('.')) {
    const [, name, indexes = ''] = /^(.+?)((?:\[\d+\])+)$/.exec(step) ?? [];
    // Treat brackets as list indexes only if no field has them in its name.
    const isIndexed: boolean = name !== undefined && childOf(part, step) === undefined;
    for (const key of isIndexed ? [name ?? '', ...(indexes.match(/\d+/g) ?? [])] : [step]) part = childOf(part, key);
  }
  return part;
}

function childOf(value: Json | undefined, key: string): Json | undefined {
  if (!hasParts(value)) return undefined;
  if (Array.isArray(value)) return /^\d+$/.test(key) ? value[Number(key)] : undefined;
  return Object.hasOwn(value, key) ? value[key] : undefined;
}
