import { useMemo } from 'react';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { ActionLane } from './ActionLane.tsx';
import { AdvisoryLane } from './AdvisoryLane.tsx';
import { Axis } from './Axis.tsx';
import { ElectionLane } from './ElectionLane.tsx';
import styles from './EventStrip.module.css';
import { lastingFaults } from './lasting-faults.ts';
import { layoutPlot } from './layout-plot.ts';
import { LANES } from './plot-hits.ts';
import type { TimeWindow } from './time-window.ts';
import { useHistory } from './use-timeline-feed.ts';

interface EventStripProps {
  window: TimeWindow;
  width: number;
  /**
   * The x position in px of a time label that is drawn over the axis. Axis labels that would overlap it are left out.
   */
  clear: number;
  /** Selects the events to show. Pass a stable function. */
  isWanted: (event: TimelineEvent) => boolean;
}

/**
 * A small timeline of actions, elections and advisories for a given time range, to be shown above charts with the same
 * range.
 */
export function EventStrip({ window: { from, to }, width, clear, isWanted }: EventStripProps) {
  useHistory(from);
  const reported = useTimeline((state) => state.log.events);
  const selected = useTimeline((state) => state.selected);
  const events = useMemo(() => lastingFaults(reported).filter(isWanted), [reported, isWanted]);
  const layout = useMemo(
    () => layoutPlot(events, { window: { from, to }, width, now: to }, selected),
    [events, from, to, width, selected],
  );
  return (
    <div className={styles.strip}>
      <Axis window={{ from, to }} width={width} clear={clear} />
      {(['actions', 'elections', 'advisories'] as const).map((lane) => (
        <span key={lane} className={styles.lane} style={LANES[lane]} />
      ))}
      <ActionLane {...layout.actions} selected={selected} />
      <ElectionLane flags={layout.flags} selected={selected} />
      <AdvisoryLane ticks={layout.ticks} selected={selected} />
    </div>
  );
}
