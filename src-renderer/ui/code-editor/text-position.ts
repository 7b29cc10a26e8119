/** Converts a 1-based line and column to an offset in the text. Returns the text's length if there is no such line. */
export function offsetOf(text: string, line: number, column: number): number {
  let start = 0;
  for (let i = 1; i < line; i += 1) {
    const next = text.indexOf('\n', start);
    if (next < 0) return text.length;
    start = next + 1;
  }
  const end = text.indexOf('\n', start);
  return Math.min(start + column - 1, end < 0 ? text.length : end);
}

/**
 * Returns the range from the offset `from` to the end of the word there. If there is no word, the range is one
 * character long.
 */
export function wordAt(text: string, from: number): { from: number; to: number } {
  const length = /^[^\s:,[\]{}]+/.exec(text.slice(from))?.[0].length ?? 0;
  return { from, to: from + Math.max(length, 1) };
}
