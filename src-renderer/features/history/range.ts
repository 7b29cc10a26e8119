import { create } from 'zustand';
import type { Span } from '#features/history/model/stretches.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** The lengths of the preset time ranges, which all end now. The preset `start` begins when the lab was started. */
export const LAST = {
  '10min': 10 * MINUTE,
  hour: HOUR,
  day: 24 * HOUR,
  week: 7 * 24 * HOUR,
} as const;
export type Range = keyof typeof LAST | 'start' | Span;

/** The shortest range. A shorter one would have only a few samples. */
const SHORTEST_MS = MINUTE;

/** The chosen range, which survives a visit to another screen; `null` before the user has chosen one. */
export const useRange = create<{ range: Range | null; choose(range: Range): void }>()((set) => ({
  range: null,
  choose: (range) => set({ range }),
}));

/** Returns the initial range: the last hour, or the time since the lab started if that is less than an hour. */
export function firstRange({ now, startedAt }: { now: number; startedAt: number | null }): 'hour' | 'start' {
  return startedAt !== null && now - startedAt < HOUR ? 'start' : 'hour';
}

/**
 * Converts the chosen range to start and end times. They are rounded, so that the result does not change every second.
 */
export function spanOf(range: Range, { now, startedAt }: { now: number; startedAt: number | null }): Span {
  if (typeof range === 'object') return range;
  const ms = range === 'start' ? Math.max(SHORTEST_MS, now - (startedAt ?? now)) : LAST[range];
  const step = ms <= HOUR ? 5_000 : MINUTE;
  const to = Math.ceil(now / step) * step;
  return { from: range === 'start' && startedAt !== null ? Math.min(startedAt, to - ms) : to - ms, to };
}

/**
 * Returns the time range between `a` and `b`, which may be in either order. A range shorter than a minute is widened to
 * a minute.
 */
export function between(a: number, b: number): Span {
  const [from, to] = a < b ? [a, b] : [b, a];
  const missing = Math.max(0, SHORTEST_MS - (to - from));
  return { from: Math.round(from - missing / 2), to: Math.round(to + missing / 2) };
}

/** Scales a time range by `factor` around the time `around`. The result never ends after `now`. */
export function zoomed({ from, to }: Span, factor: number, around: number, now: number): Span {
  const next = between(around - (around - from) * factor, around + (to - around) * factor);
  const length = Math.min(next.to - next.from, LAST.week);
  const end = Math.min(now, next.to);
  return { from: end - length, to: end };
}
