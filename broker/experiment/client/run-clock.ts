/** Milliseconds since the start of the run, with fractions. Never goes back. */
export type RunClock = () => number;

/**
 * Creates the clock of a run.
 *
 * @param startedAt start of the run in milliseconds since the epoch; every process of the run gets the same value
 */
export function runClock(startedAt: number): RunClock {
  const offset = performance.timeOrigin - startedAt;
  return () => Math.round((performance.now() + offset) * 1_000) / 1_000;
}
