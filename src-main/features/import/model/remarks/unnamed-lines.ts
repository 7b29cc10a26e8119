import { formatFew } from '#basics/text/count.ts';
import { saysSubjects } from '../formats/table/column-titles.ts';
import type { ReadLine } from '../imported-design.ts';
import { remark, type Remark } from './remark.ts';

const MAX_NAMED = 200;

/**
 * Returns a remark about the lines of a text that added nothing to the design; none if there are none.
 *
 * @param taken further lines that count as used, such as the title row of an imported table
 */
export function unnamedLines(text: string, lines: readonly ReadLine[], taken: readonly number[]): Remark[] {
  const known = new Set([...taken, ...lines.flatMap((line) => line.line ?? [])]);
  const ranges: [from: number, to: number][] = [];
  let open: [from: number, to: number] | null = null;
  for (const [at, words] of text.split('\n').entries()) {
    if (words.trim() === '') continue;
    // Do not report a title such as `Subjects:`. It was used, because it says what the names below it are.
    if (known.has(at + 1) || (/^\s*#|:[\s*]*$|^[A-Z]/.test(words) && saysSubjects(words))) open = null;
    else if (open !== null) open[1] = at + 1;
    else ranges.push((open = [at + 1, at + 1]));
  }
  const named = ranges.map(([from, to]) => (from === to ? `${from}` : `${from}–${to}`));
  return ranges.length === 0 ? [] : [remark('unread-lines', null, { ranges: formatFew(named, MAX_NAMED) })];
}

/** The numbers of the lines that do not match a pattern. */
export function linesOtherThan(pattern: RegExp, text: string): number[] {
  return text.split('\n').flatMap((line, at) => (pattern.test(line) ? [] : at + 1));
}
