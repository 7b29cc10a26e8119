/** The middle value, to one decimal; `null` if there is none. */
export function median(values: readonly number[]): number | null {
  const middle = values.toSorted((a, b) => a - b)[values.length >> 1];
  return middle === undefined ? null : Math.round(middle * 10) / 10;
}
