/**
 * The global `JSON`, typed with its features for reading and writing the source text of values. TypeScript's libraries
 * have no types for them yet.
 */
const json = JSON as unknown as {
  parse(text: string, read: (key: string, value: unknown, context: { source?: string }) => unknown): unknown;
  rawJSON(text: string): object;
  isRawJSON(value: unknown): boolean;
};

/**
 * Matches JSON with a number whose spelling may change when it is parsed and written again: more than 15 digits,
 * trailing zeros in a fraction, an exponent, or -0.
 */
const MAY_CHANGE = /[\d.]{16}|\.\d*0(?!\d)|\d[eE]|-0/;

/**
 * Like `JSON.parse`, but a number that parsing would change, such as a 64-bit id, becomes an object that
 * `JSON.stringify` writes with the original digits.
 *
 * @param keeps `value` preserves only whole numbers whose value would change. `digits` also preserves spellings such as
 * `1.10`.
 * @throws SyntaxError
 */
export function parseExactJson(text: string, keeps: 'digits' | 'value'): unknown {
  if (!MAY_CHANGE.test(text)) return JSON.parse(text);
  return json.parse(text, (_, value, { source }) => {
    if (typeof value !== 'number' || source === undefined) return value;
    const changes = keeps === 'digits' ? String(value) !== source : !isExact(value) && /^-?\d+$/.test(source);
    return changes ? json.rawJSON(source) : value;
  });
}

/** Matches the texts that `exactNumber` takes. */
export const JSON_NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?$/;

/** Wraps a number's source text in an object that `JSON.stringify` writes with the same digits. */
export function exactNumber(source: string): unknown {
  return json.rawJSON(source);
}

/** Whether a value is a number that was kept as its source text, by `exactNumber` or `parseExactJson`. */
export function isExactNumber(value: unknown): boolean {
  return json.isRawJSON(value);
}

/**
 * Whether a number is certain not to have lost digits in parsing. Above 2^53, doubles cannot represent all whole
 * numbers.
 */
export function isExact(value: number): boolean {
  return !Number.isInteger(value) || Number.isSafeInteger(value);
}
