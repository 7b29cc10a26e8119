/** A text adapted for the editor, which treats each line end as a single LF character. */
export interface EditedText {
  /** The text for the editor. */
  inner: string;
  /** Converts the editor's text back to the line ends of the original text. */
  outer: (inner: string) => string;
  /** The position in the editor for an offset of the original text. */
  positionOf: (at: number) => number;
}

/**
 * Converts CRLF line ends to LF for the editor, and back to CRLF in its output. A text with mixed line ends is not
 * converted, so that lines that the user does not edit stay unchanged.
 */
export function editedText(text: string): EditedText {
  if (!text.includes('\r\n') || /(^|[^\r])\n|\r(?!\n)/.test(text)) {
    return { inner: text, outer: (inner) => inner, positionOf: (at) => at };
  }
  let ends: number[] | null = null;
  return {
    inner: text.replaceAll('\r\n', '\n'),
    outer: (inner) => inner.replaceAll('\n', '\r\n'),
    positionOf(at) {
      ends ??= endsOf(text);
      return at - countBefore(ends, at);
    },
  };
}

function endsOf(text: string): number[] {
  const ends: number[] = [];
  for (let at = text.indexOf('\r\n'); at !== -1; at = text.indexOf('\r\n', at + 2)) ends.push(at);
  return ends;
}

/** Counts the numbers in the sorted array `ascending` that are less than `limit`. */
function countBefore(ascending: readonly number[], limit: number): number {
  let [low, high] = [0, ascending.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((ascending[middle] ?? 0) < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}
