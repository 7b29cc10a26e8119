import { formatLength } from '#basics/text/elapsed.ts';
import type { Trace } from '#broker/observe/trace/model/trace.ts';

/** A time in which nothing began or ended, drawn shorter than it was. `from` and `to` are places from 0 to 1. */
export interface Fold {
  from: number;
  to: number;
  ms: number;
}

export interface Axis {
  /** The place of a time, from 0 to 1. */
  placeOf(at: number): number;
  folds: Fold[];
  ticks: { place: number; label: string }[];
}

const MAX_FOLDS = 4;
/** A time is folded if it is this long, and so many times as long as all that stays to scale. */
const [SHORTEST_FOLD_MS, MUCH_LONGER] = [500, 2];
/** The share of the width that one fold takes, and that all take together. */
const [FOLD_WIDTH, FOLDS_WIDTH] = [0.18, 0.44];

/**
 * The time axis of a trace.
 *
 * @param maxTicks how many labels the width has room for
 */
export function axisOf({ spans, incidents, readAt }: Trace, { isFolding = true, maxTicks = 6 } = {}): Axis {
  const own = spans.filter(({ kind }) => kind !== 'absence').flatMap(({ at, endedAt }) => [at, endedAt ?? readAt]);
  const [start, end] = [own.reduce((a, b) => Math.min(a, b), readAt), own.reduce((a, b) => Math.max(a, b), 0)];
  const during = incidents.flatMap(({ at, endedAt }) => [at, endedAt ?? readAt]).filter((at) => at > start && at < end);
  const gaps = isFolding ? longGapsIn([...own, ...during].sort((a, b) => a - b)) : [];
  const scaledMs = Math.max(0.001, end - start - gaps.reduce((sum, { from, to }) => sum + to - from, 0));
  const width = Math.min(FOLD_WIDTH, FOLDS_WIDTH / gaps.length);
  const perMs = (1 - width * gaps.length) / scaledMs;
  const placeOf = (at: number) => {
    const time = Math.min(end, Math.max(start, at));
    return gaps.reduce(
      (place, { from, to }) => {
        const within = Math.min(to, Math.max(from, time)) - from;
        return place + (within / (to - from)) * width - within * perMs;
      },
      (time - start) * perMs,
    );
  };

  const folds = gaps.map(({ from, to }) => ({ from: placeOf(from), to: placeOf(to), ms: to - from }));
  const stepMs = roundUp(1 / perMs / maxTicks);
  const bounds = [start, ...gaps.flatMap(({ from, to }) => [from, to]), end];
  const ticks: Axis['ticks'] = [];
  for (let part = 0; part < bounds.length; part += 2) {
    const [from, to] = [(bounds[part] ?? start) - start, (bounds[part + 1] ?? end) - start];
    for (let step = Math.ceil(from / stepMs); step * stepMs <= to; step++) {
      const [place, label] = [placeOf(start + step * stepMs), labelOf(step * stepMs, stepMs)];
      // A label stands to the right of its tick, and must not reach that of a fold.
      const isInTheWay = folds.some((fold) => place < fold.from && fold.from - place < 0.5 / maxTicks);
      if (!isInTheWay && label !== ticks.at(-1)?.label) ticks.push({ place, label });
    }
  }
  return { placeOf, folds, ticks };
}

/** The longest gaps between times, as many as are each much longer than the rest together. In the order of time. */
function longGapsIn(times: readonly number[]): { from: number; to: number }[] {
  const longest = times
    .slice(1)
    .map((to, at) => ({ from: times[at] ?? to, to }))
    .filter(({ from, to }) => to - from >= SHORTEST_FOLD_MS)
    .sort((a, b) => b.to - b.from - (a.to - a.from))
    .slice(0, MAX_FOLDS);
  let restMs = (times.at(-1) ?? 0) - (times[0] ?? 0);
  const last = longest
    .map(({ from, to }) => to - from >= MUCH_LONGER * (restMs -= to - from) && restMs > 0)
    .lastIndexOf(true);
  return longest.slice(0, last + 1).sort((a, b) => a.from - b.from);
}

/** The next of 1, 2, 5, 10, 20 and so on. */
function roundUp(ms: number): number {
  const power = 10 ** Math.floor(Math.log10(ms));
  return power * ([1, 2, 5].find((factor) => factor * power >= ms) ?? 10);
}

/** Has as many digits as tell one tick from the next, up to milliseconds. */
function labelOf(ms: number, stepMs: number): string {
  if (ms === 0) return '0';
  if (ms < 1_000) return `${Number(ms.toPrecision(6))} ms`;
  return ms < 60_000 ? `${Number((ms / 1_000).toFixed(stepMs < 10 ? 3 : 2))} s` : formatLength(ms);
}
