/**
 * After how many milliseconds a fault ends by itself, unless the user sets another time. Applies only to faults that
 * can be cleared.
 */
export const DEFAULT_BOUND_MS = 60_000;
export const LONGEST_BOUND_MS = 600_000;
