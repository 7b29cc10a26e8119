import { RE2JS } from 're2js';

/** The maximum length of a regular expression, in characters. */
const MAX_LETTERS = 500;
const KEPT = 200;

const known = new Map<string, RE2JS | string>();

/**
 * Whether the whole subject token matches the regular expression; `null` if the expression is not valid. Uses RE2,
 * whose matching time is linear in the length of the token, so no expression can block Jetlab.
 */
export function patternAccepts(pattern: string, token: string): boolean | null {
  const read = readPattern(pattern);
  return typeof read === 'string' ? null : read.testExact(token);
}

/**
 * Why the expression is not valid, or `null`.
 *
 * @public for optional features
 */
export function patternFault(pattern: string): string | null {
  const read = readPattern(pattern);
  return typeof read === 'string' ? read : null;
}

function readPattern(pattern: string): RE2JS | string {
  let read = known.get(pattern);
  if (read === undefined) {
    read = compile(pattern);
    if (known.size >= KEPT) known.clear();
    known.set(pattern, read);
  }
  return read;
}

function compile(pattern: string): RE2JS | string {
  if (pattern.length > MAX_LETTERS) return `it is longer than ${MAX_LETTERS} letters`;
  try {
    return RE2JS.compile(pattern);
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    return text.replace(/^error parsing regexp: /, '');
  }
}
