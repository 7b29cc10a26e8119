import type { FuncKeywordDefinition } from 'ajv';
import { isExact, isExactNumber, parseExactJson } from '#basics/text/exact-json.ts';
import { compareDecimals, decimalKey, InexactNumber, isMultiple } from './decimal.ts';

/**
 * A custom keyword that Jetlab adds beside `type: integer`. It checks the original digits, because parsing can round a
 * fraction to an integer.
 */
export const WHOLE_NUMBER = 'x-jetlab-whole-number';

/** Matches JSON in which parsing may round a number. */
const MAY_ROUND = /[\d.]{16}|\d[eE]/;

const LIMITS = [
  ['minimum', '>=', (order: number) => order >= 0],
  ['maximum', '<=', (order: number) => order <= 0],
  ['exclusiveMinimum', '>', (order: number) => order > 0],
  ['exclusiveMaximum', '<', (order: number) => order < 0],
] as const;

/** Returns a value of the payload with its numbers' original digits, given the parsed value and its JSON pointer. */
export type AsSent = (parsed: unknown, pointer: string) => unknown;

/**
 * Returns the `AsSent` function for a payload. It parses the payload a second time only if a keyword needs the original
 * digits.
 */
export function asSentIn(json: string): AsSent {
  if (!MAY_ROUND.test(json)) return (parsed) => parsed;
  let whole: unknown;
  return (parsed, pointer) => {
    // Return a string without looking it up. It may be a property name, and then `pointer` refers to the enclosing
    // object, not to the string.
    if (typeof parsed === 'string') return parsed;
    whole ??= parseExactJson(json, 'digits');
    const steps = pointer.split('/').slice(1);
    return steps.reduce<unknown>(
      (above, step) => (above as Record<string, unknown>)[step.replaceAll('~1', '/').replaceAll('~0', '~')],
      whole,
    );
  };
}

const isNumber = (value: unknown): boolean => typeof value === 'number' || isExactNumber(value);
const hasParts = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !isExactNumber(value);

/**
 * Returns exact replacements for Ajv's keywords that compare numbers, because Ajv calculates with doubles.
 *
 * @param numbers the numbers in the schema's files, as they are written there
 * @param onInexact called if a result depends on unknown digits. The keyword then accepts the value
 */
export function exactKeywords(numbers: readonly string[], asSent: AsSent, onInexact: (error: InexactNumber) => void) {
  const knownDigits = digitsAmong(numbers);
  const digitsOf = (number: number): string => {
    const digits = knownDigits(number);
    if (digits === null) throw new InexactNumber();
    return digits;
  };
  const shown = (value: unknown): string =>
    (typeof value === 'number' ? knownDigits(value) : null) ?? JSON.stringify(value);
  const compare = (sent: unknown, limit: number): number => {
    const text = JSON.stringify(sent);
    // Compare the exact digits only if both numbers round to the same double. Otherwise rounding preserves their order.
    return Number(text) === limit ? compareDecimals(text, digitsOf(limit)) : Number(text) - limit;
  };
  const isEqual = (sent: unknown, wanted: unknown): boolean => {
    if (typeof wanted === 'number') return isNumber(sent) && compare(sent, wanted) === 0;
    if (!hasParts(sent) || !hasParts(wanted)) return sent === wanted;
    const names = Object.keys(wanted);
    return (
      Array.isArray(sent) === Array.isArray(wanted) &&
      Object.keys(sent).length === names.length &&
      names.every((name) => Object.hasOwn(sent, name) && isEqual(sent[name], wanted[name]))
    );
  };
  const define = <Value>(
    about: Pick<FuncKeywordDefinition, 'type' | 'schemaType'> & { keyword: string },
    message: (value: Value) => string,
    fits: (sent: unknown, value: Value) => boolean,
  ): FuncKeywordDefinition & { keyword: string } => ({
    ...about,
    errors: false,
    error: { message: ({ schema }) => message(schema as Value) },
    validate: (value: Value, parsed: unknown, _schema?: unknown, place?: { instancePath: string }) => {
      try {
        return fits(asSent(parsed, place?.instancePath ?? ''), value);
      } catch (error) {
        if (!(error instanceof InexactNumber)) throw error;
        onInexact(error);
        return true;
      }
    },
  });
  return [
    define<unknown>({ keyword: 'const' }, (value) => `must be ${shown(value)}`, isEqual),
    define<unknown[]>(
      { keyword: 'enum', schemaType: 'array' },
      (values) => `must be one of ${values.map(shown).join(', ')}`,
      (sent, values) => values.some((value) => isEqual(sent, value)),
    ),
    ...LIMITS.map(([keyword, sign, holds]) =>
      define<number>(
        { keyword, type: 'number', schemaType: 'number' },
        (limit) => `must be ${sign} ${shown(limit)}`,
        (sent, limit) => holds(compare(sent, limit)),
      ),
    ),
    define<number>(
      { keyword: 'multipleOf', type: 'number', schemaType: 'number' },
      (step) => `must be multiple of ${shown(step)}`,
      (sent, step) => {
        if (step <= 0) throw new Error('multipleOf must be above 0');
        return isMultiple(JSON.stringify(sent), digitsOf(step));
      },
    ),
    define<true>(
      { keyword: WHOLE_NUMBER, type: 'number' },
      () => 'must be an integer',
      (sent) => typeof sent === 'number' || isMultiple(JSON.stringify(sent), '1'),
    ),
    define<boolean>(
      { keyword: 'uniqueItems', type: 'array', schemaType: 'boolean' },
      () => 'must not have duplicate items',
      (sent, isWanted) => !isWanted || new Set((sent as unknown[]).map(keyOf)).size === (sent as unknown[]).length,
    ),
  ];
}

/** Returns a text that is the same for equal JSON values. */
function keyOf(value: unknown): string {
  if (isNumber(value)) return decimalKey(JSON.stringify(value));
  if (Array.isArray(value)) return `[${value.map(keyOf).join()}]`;
  if (!hasParts(value)) return JSON.stringify(value);
  const fields = Object.entries(value).map(([name, item]) => `${JSON.stringify(name)}:${keyOf(item)}`);
  return `{${fields.toSorted().join()}}`;
}

/**
 * Returns a function that finds how a parsed number is written in a schema. It gives `null` if digits may be lost.
 *
 * @param numbers the numbers in the schema's files, as they are written there
 */
export function digitsAmong(numbers: readonly string[]): (number: number) => string | null {
  const spellings = Map.groupBy(numbers, Number);
  return (number) => {
    const [first, ...others] = spellings.get(number) ?? [];
    if (first === undefined) return isExact(number) ? String(number) : null;
    return others.every((other) => compareDecimals(first, other) === 0) ? first : null;
  };
}
