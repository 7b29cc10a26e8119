/**
 * The maximum height of the scrolled element, because browsers can draw only about 33 million pixels. If the rows are
 * taller in total, one scrolled pixel represents several pixels of rows.
 */
const MAX_PX = 16_000_000;

export interface Rows {
  count: number;
  rowHeight: number;
  /** The height of the view. */
  height: number;
  scrollTop: number;
}

/**
 * Returns the rows in view, from `first` up to but not including `end`. `offset` is the position of the first row in
 * the scrolled element, in pixels.
 */
export function rowsInView(rows: Rows & { overscan: number }): {
  first: number;
  end: number;
  offset: number;
  totalHeight: number;
} {
  const { count, rowHeight, height, scrollTop, overscan } = rows;
  const { totalHeight } = scaleOf(rows);
  const top = virtualTop(rows);
  const first = Math.max(0, Math.floor(top / rowHeight) - overscan);
  const end = Math.min(count, Math.ceil((top + height) / rowHeight) + overscan);
  return { first, end: Math.max(first, end), offset: first * rowHeight - top + scrollTop, totalHeight };
}

/** Returns the scroll position that brings a row into view; `null` if the row is already visible. */
export function scrollFor(rows: Rows, index: number): number | null {
  const top = virtualTop(rows);
  const rowTop = index * rows.rowHeight;
  const { ratio } = scaleOf(rows);
  if (rowTop < top) return rowTop / ratio;
  if (rowTop + rows.rowHeight > top + rows.height) return (rowTop + rows.rowHeight - rows.height) / ratio;
  return null;
}

function virtualTop(rows: Rows): number {
  return rows.scrollTop * scaleOf(rows).ratio;
}

/**
 * Returns the height of the scrolled element, capped at `MAX_PX`. `ratio` is how many pixels the rows move per scrolled
 * pixel; it is 1 unless the height was capped.
 */
function scaleOf({ count, rowHeight, height }: Rows): { totalHeight: number; ratio: number } {
  const whole = count * rowHeight;
  if (whole <= MAX_PX) return { totalHeight: whole, ratio: 1 };
  return { totalHeight: MAX_PX, ratio: (whole - height) / Math.max(1, MAX_PX - height) };
}
