/** Milliseconds since the start of the run, with fractions. Never goes back. */
export type RunClock = () => number;

/** A smaller drift is not corrected, because `Date.now` has only whole milliseconds. */
const MAX_DRIFT_MS = 20;

/**
 * Creates the clock of a run.
 *
 * @param startedAt start of the run in milliseconds since the epoch; every process of the run gets the same value
 */
export function runClock(startedAt: number): RunClock {
  // The monotonic clock stops while the computer sleeps, so that of an older process can be behind.
  const drift = Date.now() - performance.timeOrigin - performance.now();
  const offset = performance.timeOrigin - startedAt + (Math.abs(drift) > MAX_DRIFT_MS ? drift : 0);
  return () => Math.round((performance.now() + offset) * 1_000) / 1_000;
}
