import { scaleLinear } from 'd3-scale';
import type { Figure } from '#features/history/model/figures.ts';
import { areaPath, linePath } from '#renderer/ui/chart-lines.ts';

export interface Curve {
  line: string;
  area: string;
  /** The values at the foot and at the top of the chart; `null` without data. */
  low: number | null;
  high: number | null;
}

/**
 * Returns the curve of one figure, with gaps where nothing is known. For a size, such as stored bytes, the y axis
 * starts at the lowest value, so that a small change of a large stream shows. For other figures it starts at zero.
 */
export function curveOf(
  figure: Figure,
  values: readonly (number | null)[],
  size: { width: number; height: number },
): Curve {
  const known = values.filter((value) => value !== null);
  if (known.length === 0) return { line: '', area: '', low: null, high: null };
  const high = known.reduce((a, b) => Math.max(a, b));
  const low = figure.folds === 'last' ? known.reduce((a, b) => Math.min(a, b)) : 0;
  const step = size.width / values.length;
  // Widen the range of an all-zero figure to 0..1, so that it is drawn at the bottom. d3 draws an empty range at half
  // height.
  const y = scaleLinear([low, low === 0 && high === 0 ? 1 : high], [size.height, 0]);
  const points = values.map((value, i) => ({ x: (i + 0.5) * step, y: value === null ? null : y(value) }));
  return { line: linePath(points), area: areaPath(points, size.height), low, high };
}
