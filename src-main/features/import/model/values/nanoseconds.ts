const MILLISECOND = 1e6;
const SECOND = 1e9;
const HOUR_IN_MILLIS = 3_600_000;

/**
 * Says how likely a duration without a unit is meant as nanoseconds. An import takes a `doubtful` one as assumed, and
 * leaves out an `unlikely` one.
 *
 * @param field the wire name of its field
 * @param isForServer whether the file is known to go to the server as it is
 */
export function likelihoodOfNanos(
  field: string,
  value: number,
  isForServer = false,
): 'likely' | 'doubtful' | 'unlikely' {
  if (value >= 0 && value % SECOND === 0) return 'likely';
  // Configurations have no shorter durations in practice.
  if (value < MILLISECOND) return 'unlikely';
  // For example, 604800000 is far more likely a week in milliseconds than 0.6 s.
  const fitsMillis = value % HOUR_IN_MILLIS === 0;
  if (field !== 'max_age') return fitsMillis || value % (100 * MILLISECOND) > 0 ? 'doubtful' : 'likely';
  // A misread `max_age` would delete messages.
  return isForServer && !fitsMillis && value >= 100 * MILLISECOND && value % MILLISECOND === 0
    ? 'doubtful'
    : 'unlikely';
}
