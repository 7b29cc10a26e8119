/**
 * Message templates: texts with fields that get a new value for each message, such as `{{uuid}}`, `{{n}}` and
 * `{{choice red green}}`. A backslash before the braces makes them literal text. The caller provides the random numbers
 * and the time, so that it can reproduce a message.
 */
export interface TemplateProblem {
  /** The offset in the template at which the invalid field starts, in characters. `to` is where it ends. */
  from: number;
  to: number;
  text: string;
  /** The name of the field, if the problem is that no such field exists. */
  unknown?: string;
}

export interface TemplateSources {
  /** Number of the message, from 0. */
  index: number;
  /** Milliseconds since the epoch. */
  now: number;
  /** Returns a random number that is at least 0 and below 1. */
  random(): number;
}

export interface Template {
  problems: TemplateProblem[];
  /** Whether the template gives the same text for every message. */
  isFixed: boolean;
  render(sources: TemplateSources): string;
}

type Part = string | ((sources: TemplateSources) => string);

/** Every field with its syntax and its result, for help and completion. */
export const TEMPLATE_FIELDS: readonly { write: string; gives: string }[] = [
  { write: '{{uuid}}', gives: 'a random UUID' },
  { write: '{{n}}', gives: 'a counter from 1' },
  { write: '{{n 100}}', gives: 'a counter from 100' },
  { write: '{{n 0 10}}', gives: 'a counter from 0 in steps of 10' },
  { write: '{{int 1 100}}', gives: 'a whole number, both ends included' },
  { write: '{{float 0 1 3}}', gives: 'a number with three decimals' },
  { write: '{{choice red green blue}}', gives: 'one of the words' },
  { write: '{{cycle red green blue}}', gives: 'the words in turn' },
  { write: '{{hex 8}}', gives: 'random hexadecimal digits' },
  { write: '{{bytes 100}}', gives: 'random letters, as many as you say' },
  { write: '{{now}}', gives: 'the time, as RFC 3339' },
  { write: '{{unix}}', gives: 'seconds since 1970' },
  { write: '{{unixMs}}', gives: 'milliseconds since 1970' },
];

const FIELD = /(\\?)\{\{([^{}]*)\}\}/g;
const MAX_BYTES = 1_000_000;
const BLOCK_LENGTH = 4_096;

/**
 * Parses a text with template fields. Invalid fields are listed in `problems`, and are kept as plain text.
 *
 * @param variables additional fields, by name
 */
export function parseTemplate(text: string, variables: ReadonlyMap<string, string> = new Map()): Template {
  const parts: Part[] = [];
  const problems: TemplateProblem[] = [];
  let done = 0;
  for (const match of text.matchAll(FIELD)) {
    const [whole, escape, inside] = match;
    parts.push(text.slice(done, match.index));
    done = match.index + whole.length;
    const name = (inside ?? '').trim();
    const field = escape === '\\' ? whole.slice(1) : (variables.get(name) ?? fieldOf(name));
    if (typeof field === 'object') {
      const { problem, ...more } = field;
      problems.push({ from: match.index, to: done, text: problem, ...more });
      parts.push(whole);
    } else parts.push(field);
  }
  parts.push(text.slice(done));
  const isFixed = parts.every((part) => typeof part === 'string');
  const fixed = isFixed ? parts.join('') : '';
  return {
    problems,
    isFixed,
    render: (sources) =>
      isFixed ? fixed : parts.map((part) => (typeof part === 'string' ? part : part(sources))).join(''),
  };
}

/**
 * Replaces each template field with digits of the same length, so that a syntax error in the rest of the text keeps its
 * position.
 */
export function fieldsAsDigits(text: string): string {
  return text.replace(FIELD, (field) => '1'.repeat(field.length));
}

function fieldOf(inside: string): Part | { problem: string; unknown?: string } {
  const [name = '', ...given] = inside.trim().split(/\s+/);
  if (given.length > 0 && /^(?:uuid|now|unix|unixMs)$/.test(name))
    return { problem: `${name} takes nothing after it, and here it has ${given.join(' ')}.` };
  switch (name) {
    case 'uuid':
      return ({ random }) => uuid(random);
    case 'n':
    case 'counter':
      // A counter can begin with a 64-bit id, whose last digits a number would lose.
      if (/^\d{16,}(?: -?\d+)?$/.test(given.join(' ')))
        return ({ index }) => String(BigInt(given[0] ?? 1) + BigInt(index) * BigInt(given[1] ?? 1));
      return numbers(
        given,
        [1, 1],
        2,
        ([first = 1, step = 1]) =>
          ({ index }) =>
            String(first + index * step),
      );
    case 'int':
      return numbers(given, [0, 100], 2, ([low = 0, high = 100]) =>
        high < low
          ? { problem: `int: the second number, ${high}, must not be less than the first, ${low}` }
          : ({ random }) => String(between(low, high, random())),
      );
    case 'float':
      return numbers(given, [0, 1, 3], 3, ([low = 0, high = 1, digits = 3]) =>
        digits < 0 || digits > 15 || !Number.isInteger(digits)
          ? { problem: 'float: choose 0 to 15 decimals' }
          : ({ random }) => (low + random() * (high - low)).toFixed(digits),
      );
    case 'choice':
      if (given.length === 0) return { problem: 'choice needs words: {{choice red green}}' };
      return ({ random }) => given[Math.floor(random() * given.length)] ?? '';
    case 'cycle':
      if (given.length === 0) return { problem: 'cycle needs words: {{cycle red green}}' };
      return ({ index }) => given[index % given.length] ?? '';
    case 'hex':
      return sized(given, 8, '0123456789abcdef');
    case 'bytes':
      return sized(given, 16, 'abcdefghijklmnopqrstuvwxyz');
    case 'now':
      return ({ now }) => new Date(now).toISOString();
    case 'unix':
      return ({ now }) => String(Math.floor(now / 1_000));
    case 'unixMs':
      return ({ now }) => String(now);
    default:
      return name === ''
        ? { problem: 'The field is empty.' }
        : { problem: `There is no field ${inside}.`, unknown: name };
  }
}

function numbers(
  given: readonly string[],
  defaults: readonly number[],
  max: number,
  make: (values: number[]) => Part | { problem: string },
): Part | { problem: string } {
  if (given.length > max) return { problem: `Write at most ${max} numbers here.` };
  const values = defaults.map((value, i) => (given[i] === undefined ? value : Number(given[i])));
  const wrong = given.find((_, i) => !Number.isFinite(values[i]));
  return wrong === undefined ? make(values) : { problem: `${wrong} is not a number.` };
}

function sized(given: readonly string[], length: number, alphabet: string): Part | { problem: string } {
  return numbers(given, [length], 1, ([size = length]) =>
    !Number.isInteger(size) || size < 1 || size > MAX_BYTES
      ? { problem: `The length must be a whole number from 1 to ${MAX_BYTES}.` }
      : ({ random }) => randomText(alphabet, size, random),
  );
}

/**
 * Returns `size` random characters from `alphabet`. Converts them to a string in blocks, because appending single
 * characters is many times slower.
 */
function randomText(alphabet: string, size: number, random: () => number): string {
  const letters = Uint8Array.from(alphabet, (letter) => letter.charCodeAt(0));
  const codes = new Uint8Array(size);
  for (let i = 0; i < size; i++) codes[i] = letters[Math.floor(random() * letters.length)] ?? 0;
  let text = '';
  for (let at = 0; at < size; at += BLOCK_LENGTH) {
    // `apply` is several times faster than a spread, which uses the array's iterator.
    text += Reflect.apply(String.fromCharCode, null, codes.subarray(at, at + BLOCK_LENGTH)) as string;
  }
  return text;
}

function between(low: number, high: number, random: number): number {
  return Math.floor(low + random * (high - low + 1));
}

/** Generates a UUID of version 4 (RFC 9562), which has fixed version and variant bits. */
function uuid(random: () => number): string {
  return 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replaceAll(/[xy]/g, (letter) => {
    const digit = Math.floor(random() * 16);
    return (letter === 'x' ? digit : (digit & 0x3) | 0x8).toString(16);
  });
}

/** Converts a subject with template fields to a filter that matches every subject that the template can produce. */
export function filterOf(subject: string): string {
  return subject.replaceAll(/\{\{.*?\}\}/g, '*').replaceAll(/[^.]*\*[^.]*/g, '*');
}
