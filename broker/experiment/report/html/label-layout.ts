/** The estimated width of one character in a chart label, in pixels. */
const LETTER = 6.2;
const GAP = 6;

export interface LabelPosition {
  /**
   * The row of labels that this label is in, counted from the top. `null` if there is no space for the label; its
   * marker in the chart still has a tooltip.
   */
  row: number | null;
  /** Whether the label is to the left of its vertical marker, because the chart's right edge is near. */
  isLeft: boolean;
}

/** Puts each label next to its marker in the chart, in the first row where it covers no other label. */
export function placeLabels(
  labels: readonly { x: number; text: string }[],
  options: { rows: number; right: number },
): LabelPosition[] {
  const taken: { from: number; to: number }[][] = Array.from({ length: options.rows }, () => []);
  return labels.map(({ x, text }) => {
    const width = text.length * LETTER + GAP;
    const isLeft = x + width > options.right;
    const span = isLeft ? { from: x - width, to: x } : { from: x, to: x + width };
    const row = taken.findIndex((spans) => spans.every(({ from, to }) => span.to <= from || span.from >= to));
    if (row >= 0) taken[row]?.push(span);
    return { row: row >= 0 ? row : null, isLeft };
  });
}
