import { readPlainScalar } from './plain-scalar.ts';

const LONGEST_REPEATED = 24;

/** Interns values that repeat, such as the names of services. That saves memory and garbage collection time. */
export class RepeatedWords {
  /** The cache of interned values: for each hash that `read` computes, the last value with that hash. */
  readonly #known: string[] = [];

  /** The value of a plain scalar; `undefined` if only the full YAML parser can decide. */
  read(text: string, from: number, end: number): ReturnType<typeof readPlainScalar> {
    const length = end - from;
    if (length > LONGEST_REPEATED) return readPlainScalar(text.slice(from, end));
    const slot = (text.charCodeAt(end - 1) * 67 + text.charCodeAt(from + (length >> 1)) * 7 + length) & 1023;
    const known = this.#known[slot] ?? '';
    if (known.length === length && text.startsWith(known, from)) return known;
    const value = readPlainScalar(text.slice(from, end));
    if (typeof value === 'string') this.#known[slot] = value;
    return value;
  }
}
