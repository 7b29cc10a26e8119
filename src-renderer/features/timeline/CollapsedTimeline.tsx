import { useMemo } from 'react';
import { useTimeline } from '#renderer/state/timeline.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { clockMs } from '#renderer/ui/times.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import styles from './CollapsedTimeline.module.css';
import { FoldButton } from './FoldButton.tsx';
import { iconOf } from './format-event.ts';
import { lastingFaults } from './lasting-faults.ts';
import { layoutPlot } from './layout-plot.ts';
import { LiveMark } from './LiveMark.tsx';
import { shownEvent } from './step-events.ts';
import { useTimeEnd, useTimeView, windowAt } from './time-view.ts';

/** The timeline collapsed to one line: a strip of events, and the text of the selected event, or else of the newest. */
export function CollapsedTimeline() {
  const [ref, { width }] = useSize<HTMLDivElement>();
  const now = useTimeEnd(1_000);
  const view = useTimeView();
  const window = windowAt(view, now);
  const reported = useTimeline((state) => state.log.events);
  const events = useMemo(() => lastingFaults(reported), [reported]);
  const layout = useMemo(
    () => layoutPlot(events, { window: { from: window.from, to: window.to }, width, now }, null),
    [events, window.from, window.to, width, now],
  );
  const selected = useTimeline((state) => state.selected);
  const shown = useMemo(() => shownEvent(events, selected), [events, selected]);
  return (
    <section className={styles.strip} aria-label="Timeline">
      <span className={styles.name}>
        <FoldButton isOpen={false} />
        Timeline
      </span>
      <LiveMark />
      <div ref={ref} className={styles.plot} aria-hidden="true">
        {layout.running.map((run) => (
          <i key={`r${run.left}`} className={styles.acked} style={{ left: run.left, width: run.right - run.left }} />
        ))}
        {layout.actions.marks.map((mark) => (
          <i
            key={`a${mark.id}`}
            className={cx(mark.variant === 'act' ? styles.act : styles.fault)}
            style={{ left: mark.left, width: mark.variant === 'act' ? 2 : mark.width }}
          />
        ))}
        {layout.flags.map((flag) => (
          <i key={`f${flag.id}`} className={cx(styles.flag, styles[flag.severity])} style={{ left: flag.x }} />
        ))}
        {layout.gaps.map((gap) => (
          <i key={`g${gap.id}`} className={styles.gap} style={{ left: gap.left, width: gap.right - gap.left }} />
        ))}
      </div>
      <span className={styles.newest}>
        {shown ? (
          <>
            <Icon name={iconOf(shown)} size={12} />
            <span className="mono">{clockMs(shown.at)}</span>
            <span className="ellipsis">{shown.title}</span>
          </>
        ) : (
          <span className="ellipsis">Faults, elections and publish gaps appear here once the cluster runs.</span>
        )}
      </span>
    </section>
  );
}
