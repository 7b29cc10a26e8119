/** The rules for restarting a crashed node: how long to wait, and when to give up. All times are in milliseconds. */
export interface BackOffPolicy {
  /** Wait before the first, second, … restart. The last value is used for all later ones. */
  delaysMs: readonly number[];
  /** After this many crashes within the window, Jetlab stops restarting the node. */
  limit: number;
  windowMs: number;
  /** A node that was ready for this long has recovered: its earlier crashes no longer count. */
  healthyMs: number;
}

export const DEFAULT_BACK_OFF: BackOffPolicy = {
  delaysMs: [500, 1_000, 2_000, 4_000],
  limit: 5,
  windowMs: 120_000,
  healthyMs: 60_000,
};

/**
 * Returns the times of the crashes that still count towards `policy.limit` at `now`. `readyForMs` is how long the node
 * had been ready before its latest crash, or `null` if it was not ready.
 */
export function countingCrashes(
  crashes: readonly number[],
  now: number,
  readyForMs: number | null,
  policy: BackOffPolicy,
): number[] {
  if (readyForMs !== null && readyForMs >= policy.healthyMs) return [];
  return crashes.filter((at) => now - at < policy.windowMs);
}

/**
 * Returns when to restart the node after the crash at `now`, which is the last entry of `crashes`. `null` means that
 * Jetlab gives up.
 */
export function retryAt(crashes: readonly number[], now: number, policy: BackOffPolicy): number | null {
  if (crashes.length >= policy.limit) return null;
  const delay = policy.delaysMs[Math.min(crashes.length, policy.delaysMs.length) - 1] ?? 0;
  return now + delay;
}
