/**
 * Returns the next or previous time in `times`, seen from the playback position. Returns `null` if there is none in
 * that direction. After a step forwards, `null` means the live view.
 *
 * @param times the times of events and marks, in any order
 * @param at the playback position; `null` is live
 */
export function stepMoment(times: readonly number[], at: number | null, by: 1 | -1): number | null {
  const sorted = [...new Set(times)].toSorted((a, b) => a - b);
  if (by === -1) return sorted.findLast((time) => at === null || time < at) ?? null;
  return at === null ? null : (sorted.find((time) => time > at) ?? null);
}
