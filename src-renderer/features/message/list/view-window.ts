import { heightOf, keyOf, linesBack, linesFrom, type ListItem, type Source } from './list-items.ts';

export type Order = 'newest' | 'oldest';

/**
 * The scroll position of the message list: its top line, and how much of that line is hidden. The line is identified by
 * a sequence, never by an index, so that new, deleted or newly loaded messages do not move the visible ones.
 */
export interface Anchor {
  seq: number;
  /** The key of the top line. If that line no longer exists, the first line of `seq` is used. */
  key: string | null;
  /** How many pixels of the top line are scrolled out above the view. */
  hidden: number;
}

export interface PlacedItem {
  item: ListItem;
  key: string;
  /** Pixels from the top of the view; negative when partly above. */
  top: number;
}

/** Lines are also rendered this many pixels above and below the view, so that they are ready when the user scrolls. */
const OVERDRAW_PX = 250;

/** Positions the visible rows of the list from top to bottom, plus a few above and below the view. */
export function placeItems(source: Source, order: Order, anchor: Anchor, height: number): PlacedItem[] {
  const below: PlacedItem[] = [];
  let top = 0 - anchor.hidden;
  for (const item of after(source, order, anchor)) {
    if (top > height + OVERDRAW_PX) break;
    below.push({ item, key: keyOf(item), top });
    top += heightOf(item);
  }
  const above: PlacedItem[] = [];
  top = 0 - anchor.hidden;
  for (const item of before(source, order, anchor)) {
    if (top < -OVERDRAW_PX) break;
    top -= heightOf(item);
    above.push({ item, key: keyOf(item), top });
  }
  return [...above.toReversed(), ...below];
}

/** Returns the scroll position after scrolling by `by` pixels; it stays within the stream. */
export function scrolled(source: Source, order: Order, anchor: Anchor, by: number, height: number): Anchor {
  const next = by >= 0 ? down(source, order, anchor, anchor.hidden + by) : up(source, order, anchor, -by);
  return clamped(source, order, next, height);
}

/** Returns the scroll position that puts the first line at the top of the view. */
export function atStart(source: Source, order: Order): Anchor {
  return { seq: order === 'newest' ? source.last : source.first, key: null, hidden: 0 };
}

/** Returns the scroll position that puts the last line at the bottom of the view. */
export function atEnd(source: Source, order: Order, height: number): Anchor {
  let left = height;
  let last: ListItem | null = null;
  const lines = order === 'newest' ? linesFrom(source, source.first) : linesBack(source, source.last);
  for (const item of lines) {
    last = item;
    left -= heightOf(item);
    if (left <= 0) return { seq: seqOf(item, order), key: keyOf(item), hidden: -left };
  }
  return last === null ? atStart(source, order) : { seq: seqOf(last, order), key: keyOf(last), hidden: 0 };
}

/** Returns the scroll position that puts the line of a sequence a third of the way down the view. */
export function around(source: Source, order: Order, seq: number, height: number): Anchor {
  const within = Math.max(source.first, Math.min(source.last, seq));
  return scrolled(source, order, { seq: within, key: null, hidden: 0 }, -Math.floor(height / 3), height);
}

/** Scrolls only as far as needed to show the whole line of the sequence; `null` if it is already visible. */
export function revealed(source: Source, order: Order, anchor: Anchor, seq: number, height: number): Anchor | null {
  const placed = placeItems(source, order, anchor, height).find(
    ({ item }) => item.kind !== 'mark' && item.from <= seq && seq <= item.to,
  );
  if (placed === undefined) return around(source, order, seq, height);
  const bottom = placed.top + heightOf(placed.item);
  if (placed.top >= 0 && bottom <= height) return null;
  return scrolled(source, order, anchor, placed.top < 0 ? placed.top : bottom - height, height);
}

/** Returns the scroll position as a fraction: 0 at the top of the list, 1 at the bottom. */
export function fractionOf(source: Source, order: Order, anchor: Anchor): number {
  const span = source.last - source.first;
  if (span <= 0) return 0;
  const share = (anchor.seq - source.first) / span;
  return Math.max(0, Math.min(1, order === 'newest' ? 1 - share : share));
}

export function seqAtFraction(source: Source, order: Order, fraction: number): number {
  const share = order === 'newest' ? 1 - fraction : fraction;
  return Math.round(source.first + share * Math.max(0, source.last - source.first));
}

/** Yields the lines from the top line of the view downwards. */
function* after(source: Source, order: Order, anchor: Anchor): Generator<ListItem> {
  let isThere = !holdsKey(source, order, anchor);
  const lines = order === 'newest' ? linesBack(source, anchor.seq) : linesFrom(source, anchor.seq);
  for (const item of lines) {
    isThere ||= keyOf(item) === anchor.key;
    if (isThere) yield item;
  }
}

/** Yields the lines above the top line of the view, nearest first. */
function* before(source: Source, order: Order, anchor: Anchor): Generator<ListItem> {
  const skipped: ListItem[] = [];
  if (holdsKey(source, order, anchor)) {
    for (const item of order === 'newest' ? linesBack(source, anchor.seq) : linesFrom(source, anchor.seq)) {
      if (keyOf(item) === anchor.key) break;
      skipped.push(item);
    }
  }
  yield* skipped.toReversed();
  const first = firstLine(source, order, anchor);
  const edge = first === null ? anchor.seq : order === 'newest' ? first.to : first.from;
  yield* order === 'newest' ? linesFrom(source, edge + 1) : linesBack(source, edge - 1);
}

/** Whether one of the lines at `anchor.seq` still has the key `anchor.key`. */
function holdsKey(source: Source, order: Order, anchor: Anchor): boolean {
  if (anchor.key === null) return false;
  const lines = order === 'newest' ? linesBack(source, anchor.seq) : linesFrom(source, anchor.seq);
  let examined = 0;
  for (const item of lines) {
    if (keyOf(item) === anchor.key) return true;
    if (item.to < anchor.seq || item.from > anchor.seq || ++examined > MAX_MARKS) return false;
  }
  return false;
}

/** The maximum number of consumer markers at one sequence that `holdsKey` searches. */
const MAX_MARKS = 1_000;

function firstLine(source: Source, order: Order, anchor: Anchor): ListItem | null {
  const lines = order === 'newest' ? linesBack(source, anchor.seq) : linesFrom(source, anchor.seq);
  for (const item of lines) return item;
  return null;
}

function down(source: Source, order: Order, anchor: Anchor, px: number): Anchor {
  let left = px;
  let last: Anchor = { ...anchor, hidden: 0 };
  for (const item of after(source, order, anchor)) {
    last = { seq: seqOf(item, order), key: keyOf(item), hidden: left };
    if (left < heightOf(item)) return last;
    left -= heightOf(item);
  }
  return { ...last, hidden: 0 };
}

function up(source: Source, order: Order, anchor: Anchor, px: number): Anchor {
  if (px <= anchor.hidden) return { ...anchor, hidden: anchor.hidden - px };
  let left = px - anchor.hidden;
  let last: Anchor = { ...anchor, hidden: 0 };
  for (const item of before(source, order, anchor)) {
    last = { seq: seqOf(item, order), key: keyOf(item), hidden: 0 };
    if (left <= heightOf(item)) return { ...last, hidden: heightOf(item) - left };
    left -= heightOf(item);
  }
  return last;
}

/** Moves a scroll position so that no part of the view is empty while lines are hidden above it. */
export function clamped(source: Source, order: Order, anchor: Anchor, height: number): Anchor {
  let filled = -anchor.hidden;
  for (const item of after(source, order, anchor)) {
    filled += heightOf(item);
    if (filled >= height) return anchor;
  }
  return atEnd(source, order, height);
}

/** Returns the item's first sequence in this sort order: its highest if the newest come first, else its lowest. */
function seqOf(item: ListItem, order: Order): number {
  return order === 'newest' ? item.to : item.from;
}
