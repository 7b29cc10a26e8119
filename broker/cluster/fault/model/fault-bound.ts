/**
 * The default duration of a fault, in milliseconds, after which Jetlab clears it. Faults that cannot be cleared have no
 * duration.
 */
export const DEFAULT_BOUND_MS = 60_000;
export const LONGEST_BOUND_MS = 600_000;
