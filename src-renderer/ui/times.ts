/** Re-exports the time and duration formatters of `broker/basics` under short names, for use in JSX. */
export {
  formatClock as clock,
  formatClockMs as clockMs,
  formatDateAndClock as dateAndClock,
  formatExactLength as exactLength,
  formatLength as latency,
  formatLength as length,
  formatUptime as lasting,
  formatWhen as ago,
} from '#basics/text/elapsed.ts';

const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const YEAR = 365 * DAY;
/** The round step sizes of a time axis, in seconds. */
const STEPS = [1, 2, 5, 10, 15, 30, MINUTE, 2 * MINUTE, 5 * MINUTE, 10 * MINUTE, 15 * MINUTE, 30 * MINUTE].concat([
  HOUR,
  2 * HOUR,
  4 * HOUR,
  6 * HOUR,
  12 * HOUR,
  DAY,
  2 * DAY,
  7 * DAY,
  30 * DAY,
]);

/**
 * Returns the distance between the ticks of a time axis, in milliseconds: the shortest round step that divides
 * `lengthMs` into at most `max` parts.
 */
export function timeStep(lengthMs: number, max: number): number {
  const step =
    STEPS.find((seconds) => lengthMs / (seconds * 1_000) <= max) ?? Math.ceil(lengthMs / 1_000 / max / YEAR) * YEAR;
  return step * 1_000;
}
