import { diffArrays } from 'diff';
import { mergeFields, readDocument } from '#basics/text/json-fields.ts';
import { formatJson } from '#basics/text/json-text.ts';

/** The result of a line-by-line three-way merge, like that of `diff3`. */
export interface Merged {
  text: string;
  /**
   * The number of ranges in which both sides changed the same lines. The text then has both versions between markers.
   */
  conflicts: number;
}

export const MARKS = { mine: '<<<<<<< mine', theirs: '=======', end: '>>>>>>> theirs' };

/** One side's change to a range of lines of the base. */
interface Hunk {
  /** The base's lines from `from` (inclusive) to `to` (exclusive) are replaced by `lines`. */
  from: number;
  to: number;
  lines: string[];
}

/**
 * Does a three-way merge of a key's value, line by line. If lines conflict and `base`, `mine` and `theirs` are all
 * JSON, merges them field by field instead.
 */
export function mergeValues(base: string, mine: string, theirs: string): Merged {
  const merged = merge3(base, mine, theirs);
  const documents = [base, mine, theirs].map(readDocument);
  if (merged.conflicts === 0 || documents.includes(undefined)) return merged;
  const [before, own, other] = documents;
  const { conflicts } = mergeFields(before, own, other, 'mine');
  const textWith = (prefers: 'mine' | 'theirs') =>
    JSON.stringify(mergeFields(before, own, other, prefers).value, null, 2).split('\n');
  return { text: marked(textWith('mine'), textWith('theirs')), conflicts };
}

/** Combines both texts into one, with conflict markers around the lines that differ. */
function marked(mine: readonly string[], theirs: readonly string[]): string {
  const lines: string[] = [];
  let own: string[] = [];
  let other: string[] = [];
  const flush = () => {
    if (own.length + other.length > 0) lines.push(MARKS.mine, ...own, MARKS.theirs, ...other, MARKS.end);
    [own, other] = [[], []];
  };
  for (const { value, added, removed } of diffArrays([...mine], [...theirs])) {
    if (removed) own.push(...value);
    else if (added) other.push(...value);
    else {
      flush();
      lines.push(...value);
    }
  }
  flush();
  return lines.join('\n');
}

/**
 * Formats the merged text like the other client's value: JSON is compacted to one line if that value is on one line.
 */
export function laidOutAs(theirs: string, merged: string): string {
  const oneLine = theirs.trim().includes('\n') ? null : formatJson(merged, { indent: 0 });
  return oneLine?.isJson && merged.trim().includes('\n') ? oneLine.text : merged;
}

export function merge3(base: string, mine: string, theirs: string): Merged {
  if (mine === theirs || theirs === base) return { text: mine, conflicts: 0 };
  if (mine === base) return { text: theirs, conflicts: 0 };
  const lines = base.split('\n');
  const left = hunksOf(lines, mine.split('\n'));
  const right = hunksOf(lines, theirs.split('\n'));
  const merged: string[] = [];
  let conflicts = 0;
  let at = 0;
  while (left.length > 0 || right.length > 0) {
    const begin = Math.min(left[0]?.from ?? Infinity, right[0]?.from ?? Infinity);
    merged.push(...lines.slice(at, begin));
    // Group the hunks that overlap or touch, whichever side they come from.
    const taken = { left: [] as Hunk[], right: [] as Hunk[] };
    let end = begin;
    for (;;) {
      const side = touches(left[0], begin, end) ? 'left' : touches(right[0], begin, end) ? 'right' : null;
      if (side === null) break;
      const hunk = (side === 'left' ? left : right).shift();
      if (hunk === undefined) break;
      taken[side].push(hunk);
      end = Math.max(end, hunk.to);
    }
    const own = applied(lines, begin, end, taken.left);
    const other = applied(lines, begin, end, taken.right);
    if (taken.right.length === 0 || same(own, other)) merged.push(...own);
    else if (taken.left.length === 0) merged.push(...other);
    else {
      conflicts += 1;
      merged.push(MARKS.mine, ...own, MARKS.theirs, ...other, MARKS.end);
    }
    at = end;
  }
  merged.push(...lines.slice(at));
  return { text: merged.join('\n'), conflicts };
}

function touches(hunk: Hunk | undefined, begin: number, end: number): boolean {
  if (hunk === undefined) return false;
  return hunk.from === begin || hunk.from < end || (hunk.from === end && hunk.to === hunk.from && end > begin);
}

function hunksOf(base: readonly string[], other: readonly string[]): Hunk[] {
  const hunks: Hunk[] = [];
  let at = 0;
  for (const part of diffArrays([...base], [...other])) {
    if (!part.added && !part.removed) {
      at += part.value.length;
      continue;
    }
    const last = hunks.at(-1);
    const open = last !== undefined && last.to === at ? last : { from: at, to: at, lines: [] };
    if (open !== last) hunks.push(open);
    if (part.added) open.lines.push(...part.value);
    else {
      at += part.value.length;
      open.to = at;
    }
  }
  return hunks;
}

function applied(base: readonly string[], begin: number, end: number, hunks: readonly Hunk[]): string[] {
  const lines: string[] = [];
  let at = begin;
  for (const hunk of hunks) {
    lines.push(...base.slice(at, hunk.from), ...hunk.lines);
    at = hunk.to;
  }
  return [...lines, ...base.slice(at, end)];
}

function same(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((line, i) => line === b[i]);
}
