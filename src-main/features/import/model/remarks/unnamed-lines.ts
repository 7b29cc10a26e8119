import { saysSubjects } from '../formats/table/column-titles.ts';
import type { ReadLine } from '../imported-design.ts';

const MAX_NAMED = 200;

/**
 * Returns a remark about the lines of a text that added nothing to the design; `null` if there are none.
 *
 * @param taken further lines that count as used, such as the title row of an imported table
 */
export function unnamedLines(text: string, lines: readonly ReadLine[], taken: readonly number[]): string | null {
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
  if (ranges.length === 0) return null;
  const named = ranges.slice(0, MAX_NAMED).map(([from, to]) => (from === to ? `${from}` : `${from}–${to}`));
  const more = ranges.length > MAX_NAMED ? ` and ${ranges.length - MAX_NAMED} other places` : '';
  return `Jetlab took nothing from these lines: ${named.join(', ')}${more}.`;
}

/** The numbers of the lines that do not match a pattern. */
export function linesOtherThan(pattern: RegExp, text: string): number[] {
  return text.split('\n').flatMap((line, at) => (pattern.test(line) ? [] : at + 1));
}
