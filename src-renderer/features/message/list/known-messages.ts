import type { MessagePage, MessageRow } from '#features/message/model/message.ts';

/** A range of stream sequences in which every message is loaded. Adjacent ranges are merged into one. */
export interface KnownRange {
  from: number;
  to: number;
  /** Oldest first. */
  rows: readonly MessageRow[];
}

/** The loaded ranges of a stream, oldest first. Immutable: adding returns a new value. */
export type Known = readonly KnownRange[];

export const NOTHING: Known = [];

/** The maximum number of rows to keep. Beyond it, the ranges furthest from the view are dropped first. */
const MAX_ROWS = 20_000;

/**
 * Adds a page, which replaces any rows already loaded in its range. If there are then too many rows, drops those
 * furthest from the sequence `near`.
 */
export function learn(known: Known, page: Pick<MessagePage, 'from' | 'to' | 'rows'>, near: number): Known {
  if (page.to < page.from) return known;
  let merged: KnownRange = { from: page.from, to: page.to, rows: page.rows };
  const others: KnownRange[] = [];
  for (const range of known) {
    if (range.to + 1 < page.from || range.from > page.to + 1) {
      others.push(range);
      continue;
    }
    const before = range.rows.filter((row) => row.seq < page.from);
    const after = range.rows.filter((row) => row.seq > page.to);
    merged = {
      from: Math.min(merged.from, range.from),
      to: Math.max(merged.to, range.to),
      rows: [...before, ...merged.rows, ...after],
    };
  }
  return forgetFar(
    [...others, merged].toSorted((a, b) => a.from - b.from),
    near,
  );
}

/** Removes one sequence from the loaded messages. */
export function forget(known: Known, seq: number): Known {
  return known.flatMap((range) =>
    range.from > seq || range.to < seq
      ? [range]
      : [
          { from: range.from, to: seq - 1, rows: range.rows.filter((row) => row.seq < seq) },
          { from: seq + 1, to: range.to, rows: range.rows.filter((row) => row.seq > seq) },
        ].filter((part) => part.from <= part.to),
  );
}

export function rangeAt(known: Known, seq: number): KnownRange | undefined {
  return known.find((range) => range.from <= seq && seq <= range.to);
}

/** Index of the first row with that sequence or a later one. */
export function rowIndex(rows: readonly MessageRow[], seq: number): number {
  let low = 0;
  let high = rows.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((rows[middle]?.seq ?? Infinity) < seq) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function rowAt(known: Known, seq: number): MessageRow | undefined {
  const range = rangeAt(known, seq);
  const row = range?.rows[rowIndex(range.rows, seq)];
  return row?.seq === seq ? row : undefined;
}

function forgetFar(ranges: KnownRange[], near: number): Known {
  let total = ranges.reduce((sum, range) => sum + range.rows.length, 0);
  if (total <= MAX_ROWS) return ranges;
  const distance = (range: KnownRange) => Math.max(range.from - near, near - range.to, 0);
  const far = ranges.toSorted((a, b) => distance(b) - distance(a));
  const kept = new Set(ranges);
  for (const range of far) {
    if (total <= MAX_ROWS || kept.size === 1) break;
    kept.delete(range);
    total -= range.rows.length;
  }
  const [only] = kept;
  if (kept.size > 1 || only === undefined || only.rows.length <= MAX_ROWS)
    return ranges.filter((range) => kept.has(range));
  // The only remaining range still has too many rows. Keep at most `MAX_ROWS / 2` of them, centred on the sequence
  // `near`.
  const middle = rowIndex(only.rows, near);
  const rows = only.rows.slice(Math.max(0, middle - MAX_ROWS / 4), middle + MAX_ROWS / 4);
  const [first, last] = [rows[0]?.seq ?? only.from, rows.at(-1)?.seq ?? only.to];
  return [{ from: Math.max(only.from, first), to: Math.min(only.to, last), rows }];
}
