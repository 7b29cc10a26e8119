import { MAX_MARKS, MAX_READ_BYTES } from '#domain/program/ledger.ts';
import { hashOf, printOf } from './hash.ts';

/**
 * A word with fewer characters than this can occur in two unrelated messages by chance. Its mark is negated, so that it
 * can be told from the mark of a long word.
 */
const LONG_WORD = 6;
/** A word without a digit counts as an id if it has at least this many characters. */
const RANDOM_WORD = 16;

/** Matches a time stamp: RFC 3339, or a Unix time in seconds, milliseconds, microseconds or nanoseconds. */
const TIME_STAMP =
  /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?|(?<![\w-])[12]\d{9}(?:\d{3}){0,3}(?:\.\d+)?(?![\w-])/g;
const WORD = /[a-z\d]+(?:[-_][a-z\d]+)*/gi;

/**
 * Returns the hashes by which related messages, such as an input and its result, are matched: one of the payload
 * without time stamps (`gist`), and one of each word that can be an id (`marks`). See `Observed`.
 */
export function marksOf(
  { subject, id, print }: { subject: string; id: string | null; print: number },
  payload: Buffer,
): { gist: number; marks: number[] } {
  const whole = payload.toString('latin1', 0, MAX_READ_BYTES);
  const text = whole.replaceAll(TIME_STAMP, ' ');
  const words = new Set<string>();
  for (const [word] of `${subject} ${id ?? ''} ${text}`.matchAll(WORD)) {
    // The parts of a word between `-` and `_` are candidates too, because the input `order-17` may have the result
    // `invoice-17`.
    for (const part of [word, ...word.split(/[-_]/)])
      if (part.length >= RANDOM_WORD || /\d/.test(part)) words.add(part);
    if (words.size >= MAX_MARKS) break;
  }
  const rest = payload.subarray(MAX_READ_BYTES);
  return {
    gist: text === whole ? print : printOf(Buffer.concat([Buffer.from(text, 'latin1'), rest])),
    marks: [...words].map((word) => (word.length < LONG_WORD ? -1 : 1) * hashOf(Buffer.from(word))),
  };
}
