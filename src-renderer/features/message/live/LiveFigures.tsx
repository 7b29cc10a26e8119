import type { LiveStatus } from '#features/message/model/live.ts';
import { cx } from '#renderer/ui/cx.ts';
import { bytes, count } from '#renderer/ui/figures.ts';
import { sparklinePaths } from '#renderer/ui/sparkline-paths.ts';
import { StatStrip } from '#renderer/ui/StatStrip.tsx';
import styles from './LiveScreen.module.css';

const WIDTH = 96;
const HEIGHT = 18;

/**
 * Shows how many messages a live tail has received, how many of them it keeps for the list, and how many it has
 * skipped.
 */
export function LiveFigures({ status }: { status: LiveStatus }) {
  const skipped = skippedOf(status);
  const why = [
    status.skipped.ring > 0 && `${count(status.skipped.ring)} replaced by newer ones`,
    status.skipped.paused > 0 && `${count(status.skipped.paused)} while paused`,
    status.skipped.cleared > 0 && `${count(status.skipped.cleared)} cleared`,
  ].filter(Boolean);
  return (
    <StatStrip
      label="Tail figures"
      items={[
        ['Received', count(status.received)],
        ['Kept', count(status.kept)],
        [
          'Skipped',
          <span key="s" className={cx(skipped > 0 && 'text-late')} title={why.join(', ')}>
            {count(skipped)}
          </span>,
        ],
        ['Rate', `${count(Math.round(status.perSecond))} msg/s`],
        ['Bytes', `${bytes(status.bytesPerSecond)}/s`],
        ['Subjects', count(status.subjects.distinct)],
        ['Node', status.node ?? 'none'],
        [
          'Last 60 s',
          <svg
            key="h"
            className={styles.spark}
            width={WIDTH}
            height={HEIGHT}
            role="img"
            aria-label={`Messages per second, maximum ${count(Math.round(Math.max(0, ...status.history)))}`}
          >
            <path className={styles.line} d={rateLine(status.history, WIDTH, HEIGHT)} />
          </svg>,
        ],
      ]}
    />
  );
}

function skippedOf({ skipped }: Pick<LiveStatus, 'skipped'>): number {
  return skipped.ring + skipped.paused + skipped.cleared;
}

/**
 * Returns the SVG path of a sparkline of the rates in the last 60 seconds. The newest is at the right edge, and the y
 * axis starts at zero.
 */
function rateLine(history: readonly number[], width: number, height: number): string {
  const top = Math.max(1, ...history);
  const step = width / 59;
  const left = width - (history.length - 1) * step;
  const points = history.map((value, i) => ({ x: left + i * step, y: height - 1 - (value / top) * (height - 2) }));
  return sparklinePaths(points, height).line;
}
