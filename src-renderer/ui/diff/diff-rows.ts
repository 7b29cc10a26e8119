import { diffLines } from 'diff';

interface DiffLine {
  /** The line number, starting at 1. */
  number: number;
  text: string;
}

/**
 * One row of a side-by-side diff. Within a changed block, removed and added lines are paired from the top; a line that
 * is left over has `null` on the other side.
 */
export interface DiffRow {
  kind: 'same' | 'changed' | 'removed' | 'added';
  before: DiffLine | null;
  after: DiffLine | null;
}

/** The number of equal lines that stay visible around a difference. */
export const CONTEXT_LINES = 3;
/** The maximum number of changed lines to compare. With more, one text is shown as wholly replaced by the other. */
const MAX_EDITS = 5_000;
const LONGEST_MS = 200;

/**
 * Compares two texts, and returns the rows of their side-by-side diff. If the comparison exceeds `MAX_EDITS` or
 * `LONGEST_MS`, `exact` is false and the whole text is shown as replaced.
 */
export function diffRows(before: string, after: string): { rows: DiffRow[]; exact: boolean } {
  const parts = diffLines(before, after, { maxEditLength: MAX_EDITS, timeout: LONGEST_MS });
  const stretches = parts ?? [
    { value: before, removed: true, added: false },
    { value: after, removed: false, added: true },
  ];
  const rows: DiffRow[] = [];
  let beforeNumber = 0;
  let afterNumber = 0;
  let removed: DiffLine[] = [];
  const flush = () => {
    for (const line of removed) rows.push({ kind: 'removed', before: line, after: null });
    removed = [];
  };
  for (const stretch of stretches) {
    const lines = linesOf(stretch.value);
    if (stretch.removed) {
      flush();
      removed = lines.map((text) => ({ number: (beforeNumber += 1), text }));
    } else if (stretch.added) {
      for (const text of lines) {
        const line = { number: (afterNumber += 1), text };
        const pair = removed.shift() ?? null;
        rows.push({ kind: pair ? 'changed' : 'added', before: pair, after: line });
      }
      flush();
    } else {
      flush();
      for (const text of lines) {
        rows.push({
          kind: 'same',
          before: { number: (beforeNumber += 1), text },
          after: { number: (afterNumber += 1), text },
        });
      }
    }
  }
  flush();
  return { rows, exact: parts !== undefined };
}

/** Replaces each long run of unchanged lines with a single row that holds the number of those lines. */
export function foldSame(rows: readonly DiffRow[]): (DiffRow | { kind: 'folded'; count: number; at: number })[] {
  const near = rows.map(() => false);
  rows.forEach((row, at) => {
    if (row.kind === 'same') return;
    for (let i = Math.max(0, at - CONTEXT_LINES); i <= Math.min(rows.length - 1, at + CONTEXT_LINES); i += 1)
      near[i] = true;
  });
  const folded: (DiffRow | { kind: 'folded'; count: number; at: number })[] = [];
  rows.forEach((row, at) => {
    if (near[at]) {
      folded.push(row);
      return;
    }
    const last = folded.at(-1);
    if (last?.kind === 'folded') last.count += 1;
    else folded.push({ kind: 'folded', count: 1, at });
  });
  return folded;
}

function linesOf(text: string): string[] {
  if (text === '') return [];
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  return lines;
}
