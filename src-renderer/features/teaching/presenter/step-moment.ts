/**
 * Returns the next or previous moment to step to. Returns `null` when stepping past the last moment, which means live,
 * and when stepping before the first.
 *
 * @param times the times of events and marks, in any order
 * @param at the playback position; `null` is live
 */
export function stepMoment(times: readonly number[], at: number | null, by: 1 | -1): number | null {
  const sorted = [...new Set(times)].toSorted((a, b) => a - b);
  if (by === -1) return sorted.findLast((time) => at === null || time < at) ?? null;
  return at === null ? null : (sorted.find((time) => time > at) ?? null);
}
