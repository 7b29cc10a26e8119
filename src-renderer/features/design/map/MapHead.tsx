import { memo } from 'react';
import { cx } from '#renderer/ui/cx.ts';
import styles from './DesignMap.module.css';
import type { Lane } from './map-facts.ts';
import { MAX_LANE_NAME, type MapMeasures } from './map-measures.ts';

interface MapHeadProps {
  lanes: readonly Lane[];
  measures: MapMeasures;
  showsRate: boolean;
}

/**
 * The column titles of the subject map. Each stream has a narrow column (its lane), with its name at an angle above.
 */
export const MapHead = memo(function MapHead({ lanes, measures, showsRate }: MapHeadProps) {
  return (
    <div role="rowgroup" className={styles.head} style={{ width: measures.total, height: measures.head }}>
      <div role="row" aria-rowindex={1}>
        <span role="columnheader" style={{ left: 16 }}>
          Subject
        </span>
        <span role="columnheader" style={{ left: measures.declared }}>
          Declared
        </span>
        <span role="columnheader" style={{ left: measures.captured }}>
          Stored
        </span>
        <span role="columnheader" className={styles.laneHeads} style={{ left: measures.lanes }}>
          <span className="visually-hidden">Streams</span>
          {lanes.map((lane, i) => (
            <i
              key={lane.stream}
              className={cx(lane.inConflict && styles.conflictName)}
              style={{ left: i * measures.lane + measures.lane / 2 + 3 }}
              title={lane.stream}
              data-stream={lane.stream}
            >
              {lane.stream.length > MAX_LANE_NAME ? `${lane.stream.slice(0, MAX_LANE_NAME - 1)}…` : lane.stream}
            </i>
          ))}
        </span>
        <span role="columnheader" style={{ left: measures.consumers }}>
          Consumers
        </span>
        {showsRate && (
          <span role="columnheader" style={{ left: measures.rate }}>
            Live msg/s, log
          </span>
        )}
      </div>
    </div>
  );
});
