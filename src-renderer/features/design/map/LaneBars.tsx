import { cx } from '#renderer/ui/cx.ts';
import styles from './DesignMap.module.css';
import type { Lane, RowFacts } from './map-facts.ts';

interface LaneBarsProps {
  facts: RowFacts;
  above: RowFacts | undefined;
  below: RowFacts | undefined;
  lanes: readonly Lane[];
  laneWidth: number;
  rowHeight: number;
}

const INSET = 5;

/**
 * Draws the bars in one row of the subject map. Each stream has a column (its lane), which gets a bar if the stream
 * stores the row's subject. If streams overlap on the subject, their bars are hatched and joined.
 */
export function LaneBars({ facts, above, below, lanes, laneWidth, rowHeight }: LaneBarsProps) {
  const wide = Math.min(12, laneWidth - 6);
  const first = facts.conflict[0];
  const last = facts.conflict.at(-1);
  return (
    <>
      {facts.lanes.map((take, i) => {
        const lane = lanes[i];
        if (!take || !lane) return null;
        const goesUp = above?.lanes[i] === take && !above.conflict.includes(i);
        const goesDown = below?.lanes[i] === take && !below.conflict.includes(i);
        const top = goesUp ? -0.5 : INSET;
        const bottom = goesDown ? 0 : INSET;
        const isHatched = facts.conflict.includes(i);
        const left = i * laneWidth + (laneWidth - wide) / 2;
        if (isHatched) {
          return (
            <span
              key={lane.stream}
              className={styles.hatched}
              style={{ left: left - 3, width: wide + 6, top: 4, height: Math.max(12, rowHeight - 8) }}
            />
          );
        }
        return (
          <span
            key={lane.stream}
            className={cx(
              styles.bar,
              lane.state === 'draft' && styles.draft,
              take === 'part' && styles.part,
              goesUp && styles.goesUp,
              goesDown && styles.goesDown,
            )}
            style={{ left, width: wide, top, height: rowHeight - top - bottom }}
          />
        );
      })}
      {first !== undefined && last !== undefined && last > first && (
        <span
          className={styles.join}
          style={{
            left: first * laneWidth + laneWidth / 2 + 9,
            width: (last - first) * laneWidth - 18,
            top: rowHeight / 2,
          }}
        />
      )}
    </>
  );
}
