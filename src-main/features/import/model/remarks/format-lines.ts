import type { Remark } from './remark.ts';

const MAX_NAMED = 20;

/** Formats line numbers: "line 3", or "lines 3, 7-9". */
export function formatLines(lines: ReadonlySet<number>): string {
  const sorted = [...lines].toSorted((a, b) => a - b);
  const ends = sorted.filter((line) => !lines.has(line + 1));
  const runs = sorted
    .filter((line) => !lines.has(line - 1))
    .map((line, at) => (line === ends[at] ? line : `${line}-${ends[at]}`));
  return `${lines.size === 1 ? 'line' : 'lines'} ${runs.slice(0, MAX_NAMED).join(', ')}${runs.length > MAX_NAMED ? ', …' : ''}`;
}

/** Matches the line numbers in the text of a remark: after "Also at line", and those of `formatLines` in brackets. */
const LINES_IN_TEXT = /(?<= Also at line |\((?:also )?lines? )\d+(?:(?:, |-)\d+)*/g;

/** Translates the line numbers in the text of a remark, if the imported text was a part of a page or of several files. */
export function withMovedLines(remark: Remark, placeOf: (line: number) => string): Remark {
  const moved = (lines: string): string => lines.replaceAll(/\d+/g, (line) => placeOf(Number(line)));
  return { ...remark, text: remark.text.replaceAll(LINES_IN_TEXT, (lines) => moved(lines.replaceAll('-', ' to '))) };
}
