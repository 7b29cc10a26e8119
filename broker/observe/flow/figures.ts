import type { CallRecord } from '../call/record.ts';
import { RECENT_MS } from './model/flows.ts';
import { median } from './model/median.ts';

/** A median is that of no more than so many of the newest calls. */
const MAX_SAMPLES = 200;

/** The calls of the last seconds, or else the newest ones. */
export function newest(calls: readonly CallRecord[], now: number, max = MAX_SAMPLES): CallRecord[] {
  const last = calls.slice(-max);
  const recent = last.filter(({ at, endedAt }) => (endedAt ?? at) > now - RECENT_MS);
  return recent.length > 0 ? recent : last;
}

/** The median time until the results of the newest calls that have one. */
export function medianDuration(calls: readonly CallRecord[], now: number): number | null {
  return median(
    newest(
      calls.slice(-10 * MAX_SAMPLES).filter(({ endedAt }) => endedAt !== null),
      now,
    ).map(({ at, endedAt }) => (endedAt ?? at) - at),
  );
}

/** How many of the calls a second there were lately. */
export function recentRate(calls: readonly CallRecord[], now: number): number {
  const count = calls.length - 1 - calls.findLastIndex(({ at }) => at <= now - RECENT_MS);
  const ms = Math.min(RECENT_MS, Math.max(1_000, now - (calls[0]?.at ?? 0)));
  return (count * 1_000) / ms;
}

/** How many of the calls a second there were from the first to the last; `null` for a single one. */
export function meanRate(calls: readonly CallRecord[]): number | null {
  const ms = (calls.at(-1)?.at ?? 0) - (calls[0]?.at ?? 0);
  return calls.length < 2 ? null : ((calls.length - 1) * 1_000) / Math.max(ms, 1_000);
}
