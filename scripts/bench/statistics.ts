/** The median. For an even count, it is the mean of the two middle values; for an empty list, NaN. */
export function median(values: number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  const upper = sorted[middle] ?? Number.NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? Number.NaN) + upper) / 2;
}

/** Smallest, middle and largest value, rounded to `digits`, with the count. */
export function spread(values: number[], digits = 1): { min: number; median: number; max: number; n: number } {
  const round = (value: number): number => Number(value.toFixed(digits));
  return {
    min: round(Math.min(...values)),
    median: round(median(values)),
    max: round(Math.max(...values)),
    n: values.length,
  };
}
