import { mostImportant, type Placed } from './plot.ts';

/** A mark in the Advisories lane, for one or several events. */
export interface Tick {
  id: number;
  x: number;
  severity: 'info' | 'late' | 'down';
  count: number;
}

/**
 * The lane draws at most one tick per this many pixels, so that even 100,000 advisories need only a few hundred DOM
 * elements.
 */
const BUCKET = 4;

export function layoutAdvisories(placed: readonly Placed[]): Tick[] {
  const buckets = new Map<number, Placed[]>();
  for (const item of placed) {
    const bucket = Math.floor(item.left / BUCKET);
    const held = buckets.get(bucket);
    if (held) held.push(item);
    else buckets.set(bucket, [item]);
  }
  return [...buckets.values()].map((items) => {
    const { event, left } = mostImportant(items);
    return { id: event.id, x: left, severity: event.severity, count: items.length };
  });
}
