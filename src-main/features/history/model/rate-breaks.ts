/** A point in time at which a rate changed to a new, lasting level. */
export interface RateBreak {
  /** The index of the first value at the new level. */
  index: number;
  /** The typical rate before the break. `after` is the typical rate after it. */
  before: number;
  after: number;
}

/** The number of values on each side of a possible break that are compared. */
const SIDE = 6;
/** A rate with more breaks than this counts as unsteady, and none of its breaks is reported. */
const MAX_BREAKS = 4;
/** The factor by which a rate must change to count as a break. */
const MIN_RATIO = 2;
/** Rates below this (one message in ten seconds) are too low to tell a real change from noise. */
const MIN_RATE = 0.1;

/**
 * Finds the points where a steady rate changed to another steady rate that is at least twice or at most half as high,
 * with no outlier on either side. Ignores unknown values. Returns nothing for a rate that always changes.
 */
export function rateBreaks(rates: readonly (number | null)[]): RateBreak[] {
  const known = rates.flatMap((rate, index) => (rate === null ? [] : [{ rate, index }]));
  const found: (RateBreak & { at: number; ratio: number })[] = [];
  for (let at = SIDE; at + SIDE <= known.length; at += 1) {
    if (known[at]?.rate === known[at - 1]?.rate) continue;
    const before = known.slice(at - SIDE, at).map((item) => item.rate);
    const after = known.slice(at, at + SIDE).map((item) => item.rate);
    const ratio = ratioOf(before, after);
    if (ratio < MIN_RATIO) continue;
    const last = found.at(-1);
    const next = { at, ratio, index: known[at]?.index ?? 0, before: median(before), after: median(after) };
    if (last === undefined || at - last.at >= SIDE) found.push(next);
    else if (ratio > last.ratio) found[found.length - 1] = next;
  }
  if (found.length > MAX_BREAKS) return [];
  return found.map(({ index, before, after }) => ({ index, before, after }));
}

/**
 * Returns the higher median of the two sides of a break divided by the lower one. Returns 0 if the values of the sides
 * overlap, or if both medians are below `MIN_RATE`.
 */
function ratioOf(before: readonly number[], after: readonly number[]): number {
  const [low, high] = median(before) < median(after) ? [before, after] : [after, before];
  const [top, foot] = [Math.max(...low), Math.min(...high)];
  if (foot <= top || median(high) < MIN_RATE) return 0;
  return median(low) === 0 ? Infinity : median(high) / median(low);
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
