import { useNow } from '#renderer/state/now.ts';
import { cx } from '#renderer/ui/cx.ts';
import { latency } from '#renderer/ui/times.ts';
import styles from './faults.module.css';
import { rttFigures, rttPath } from './rtt-samples.ts';
import { useRttSamples } from './rtt-store.ts';

interface RttChartProps {
  link: string;
  /** Whether a fault affects the link's round-trip time. The chart's line is then drawn in the fault colour. */
  isChanged: boolean;
}

const SIZE = { width: 316, height: 44 };

/** Charts a route's round-trip time over the last two minutes. The servers measure it once a second. */
export function RttChart({ link, isChanged }: RttChartProps) {
  const samples = useRttSamples(link);
  const now = useNow();
  const figures = rttFigures(samples);
  const path = rttPath(samples, now, SIZE);
  const words = figures ? `p50 ${shown(figures.p50)} · p99 ${shown(figures.p99)}` : 'no round trip was measured';
  return (
    <div className={cx(isChanged && styles.changed)}>
      <svg
        className={styles.chart}
        viewBox={`0 0 ${SIZE.width} ${SIZE.height}`}
        width="100%"
        height={SIZE.height}
        preserveAspectRatio="none"
        role="img"
        aria-label={`Round trip over the last two minutes: ${words}`}
      >
        <path className={styles.area} d={path.area} />
        <path className={styles.line} d={path.line} vectorEffect="non-scaling-stroke" />
      </svg>
      <p className={styles.axis}>
        <span>2 min ago</span>
        <span className="mono">{words}</span>
        <span>now</span>
      </p>
    </div>
  );
}

/** Shows "< 0.1 ms" instead of a rounded zero. */
function shown(ms: number): string {
  return ms < 0.05 ? '< 0.1 ms' : latency(ms);
}
