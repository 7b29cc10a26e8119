import { scaleLinear } from 'd3-scale';
import { formatLength } from '#basics/text/elapsed.ts';
import type { EndpointPoint } from '#features/project/model/micro/service.ts';
import { linePath } from '#renderer/ui/chart-lines.ts';
import { counted } from '#renderer/ui/figures.ts';
import { clock } from '#renderer/ui/times.ts';
import styles from './project.module.css';

const [WIDTH, HEIGHT] = [316, 48];
/** The longest time between two points that the line still connects. A longer gap means that Jetlab was not polling. */
const MAX_APART_MS = 30_000;

/**
 * Charts an endpoint's mean processing time for each interval between two polls. The times come from the service's own
 * statistics.
 */
export function TimesChart({ points }: { points: readonly EndpointPoint[] }) {
  const [first, last] = [points[0], points.at(-1)];
  const times = points.flatMap(({ averageMs }) => averageMs ?? []);
  const isIncomplete = points.some(({ hasUnknownFigures }) => hasUnknownFigures);
  const missing = isIncomplete && <p className="text-late fs-12">The chart lacks what an instance has not reported.</p>;
  if (!first || !last || times.length === 0)
    return (
      missing || <p className="text-3 fs-12">Its times are drawn here when it answers a request while you look.</p>
    );
  const highest = Math.max(...times);
  const xOf = last.at === first.at ? () => WIDTH : scaleLinear([first.at, last.at], [0, WIDTH]);
  const yOf = scaleLinear([0, highest || 1], [HEIGHT, 0]);
  const line = points.flatMap(({ at, averageMs }, i) => {
    const x = xOf(at);
    const point = { x, y: averageMs === null ? null : yOf(averageMs) };
    return at - (points[i - 1]?.at ?? at) > MAX_APART_MS ? [{ x, y: null }, point] : [point];
  });
  const dots = line.flatMap(({ x, y }) => (y === null ? [] : `M${x.toFixed(1)} ${y.toFixed(1)}h0`));
  const sum = (of: 'requests' | 'errors'): number => points.reduce((total, point) => total + point[of], 0);
  const counts = [counted(sum('requests'), 'request'), counted(sum('errors'), 'error')];
  const errors = sum('errors') === 0 ? 'errors unknown' : `≥ ${counts[1]}`;
  const words = isIncomplete ? `≥ ${counts[0]}, ${errors}` : counts.join(', ');
  return (
    <div className={styles.times}>
      <p className={styles.axis}>
        <span>Mean time, up to {formatLength(highest)}</span>
      </p>
      <svg
        className={styles.chart}
        viewBox={`0 -4 ${WIDTH} ${HEIGHT + 4}`}
        width="100%"
        height={HEIGHT + 4}
        preserveAspectRatio="none"
        role="img"
        aria-label={`Mean time from ${clock(first.at)} to ${clock(last.at)}: ${formatLength(Math.min(...times))} to ${formatLength(highest)}; ${words}`}
      >
        <path d={linePath(line)} vectorEffect="non-scaling-stroke" />
        <path className={styles.dots} d={dots.join('')} vectorEffect="non-scaling-stroke" />
      </svg>
      <p className={styles.axis}>
        <span>{clock(first.at)}</span>
        <span>{words}</span>
        <span>{clock(last.at)}</span>
      </p>
      {missing}
    </div>
  );
}
