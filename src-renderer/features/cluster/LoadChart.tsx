import { cx } from '#renderer/ui/cx.ts';
import type { LoadView } from './load-view.ts';
import styles from './LoadChart.module.css';
import { sparkline } from './sparkline.ts';

const WIDTH = 300;
const HEIGHT = 54;

interface LoadChartProps {
  view: LoadView;
  /** The label at the right end of the axis: "now", or the past time selected on the timeline. */
  end: string;
}

/** A chart of acked messages per second over 60 s. Periods without acks are red. */
export function LoadChart({ view, end }: LoadChartProps) {
  const { line, area } = sparkline(view.samples, WIDTH, HEIGHT, 1);
  return (
    <figure aria-label={view.summary}>
      <div className={styles.plot}>
        <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
          <path d={area} className={styles.area} />
          <path d={line} className={styles.line} />
        </svg>
        {view.gaps.map((gap) => (
          <span
            key={gap.from}
            className={cx(styles.gap, gap.isOpen && styles.open)}
            style={{ left: `${gap.from * 100}%`, width: `${Math.max(0.5, (gap.to - gap.from) * 100)}%` }}
          />
        ))}
      </div>
      <figcaption className={styles.axis}>
        <span>{end === 'now' ? '60 s ago' : '60 s before'}</span>
        <span className={styles[view.caption.tone]}>{view.caption.text}</span>
        <span>{end}</span>
      </figcaption>
    </figure>
  );
}
