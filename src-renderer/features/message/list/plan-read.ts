import { rangeAt } from './known-messages.ts';
import type { Source } from './list-items.ts';
import { placeItems, type Anchor, type Order } from './view-window.ts';

/**
 * Decides which page of messages to request next, to fill the visible lines. The page continues from messages that are
 * already loaded. If none are loaded nearby, the page is read around the view. Returns `null` if all visible messages
 * are loaded.
 */
export function planRead(
  source: Source,
  order: Order,
  anchor: Anchor,
  height: number,
  page: number,
): { seq: number; towards: 'newer' | 'older' } | null {
  const unknown = placeItems(source, order, anchor, height)
    .map(({ item }) => item)
    .filter((item) => item.kind === 'unknown')
    .map((item) => item.from);
  if (unknown.length === 0) return null;
  const low = Math.min(...unknown);
  const high = Math.max(...unknown);
  const isKnown = (seq: number) => rangeAt(source.known, seq) !== undefined;
  if (isKnown(low - 1)) return { seq: low, towards: 'newer' };
  if (isKnown(high + 1)) return { seq: high, towards: 'older' };
  if (source.isFiltered) return order === 'newest' ? { seq: high, towards: 'older' } : { seq: low, towards: 'newer' };
  const middle = Math.floor((low + high) / 2);
  return { seq: Math.max(source.first, middle - page / 2), towards: 'newer' };
}
