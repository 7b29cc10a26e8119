import { Fragment, useMemo, useState, type ReactNode } from 'react';
import type { RecordingMark } from '#features/recording/model/recording.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { useReplay } from '#renderer/state/replay.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { cx } from '#renderer/ui/cx.ts';
import { clock, clockMs } from '#renderer/ui/times.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import { ActionLane } from './ActionLane.tsx';
import { AdvisoryLane } from './AdvisoryLane.tsx';
import { Axis } from './Axis.tsx';
import { Blanks } from './Blanks.tsx';
import { ElectionLane } from './ElectionLane.tsx';
import { EventList } from './EventList.tsx';
import { lastingFaults } from './lasting-faults.ts';
import { layoutPlot } from './layout-plot.ts';
import { Marks } from './Marks.tsx';
import { LANES } from './plot-hits.ts';
import styles from './PlotArea.module.css';
import type { ProgramLane } from './program-lanes.ts';
import { PublishLane } from './PublishLane.tsx';
import { useTimeEnd, useTimeView, windowAt } from './time-view.ts';
import { spanOf, formatSpan, xOf } from './time-window.ts';
import { usePlayheadKeys } from './use-playhead-keys.ts';
import { usePlotPointer } from './use-plot-pointer.ts';
import { useHistory } from './use-timeline-feed.ts';
import { ZoomButtons } from './ZoomButtons.tsx';

/** Returns the redraw interval of the plot: the time that one pixel represents, but at least 250 ms. */
const tickFor = (span: number, width: number) => Math.max(250, Math.round(span / Math.max(1, width)));

interface PlotAreaProps {
  isLoadRunning: boolean;
  programs: readonly ProgramLane[];
  tools: ReactNode;
}

/** The timeline's plot. Draws all lanes on one time axis with the playhead, and handles the pointer and the keys. */
export function PlotArea({ isLoadRunning, programs, tools }: PlotAreaProps) {
  const [ref, { width }] = useSize<HTMLDivElement>();
  const view = useTimeView();
  const now = useTimeEnd(tickFor(view.span, width));
  const window = windowAt(view, now);
  const reported = useTimeline((state) => state.log.events);
  const events = useMemo(() => lastingFaults(reported), [reported]);
  const selected = useTimeline((state) => state.selected);
  const moment = useMoment((state) => state.moment);
  const layout = useMemo(
    () => layoutPlot(events, { window: { from: window.from, to: window.to }, width, now }, selected, programs),
    [events, window.from, window.to, width, now, selected, programs],
  );
  useHistory(window.from - spanOf(window) / 2);
  const [hovered, setHovered] = useState<number | null>(null);
  const pointer = usePlotPointer({ ref, window, width, now, hits: layout.hits, onHover: setHovered });
  const keys = usePlayheadKeys({ window, now });
  const marks = useShownMarks();
  const shown = moment.at === 'past' ? moment.time : now;
  const x = xOf(window, shown, width);
  const labelAt = x + labelShift(x, width) + HALF_LABEL;
  const future = Math.max(0, width - xOf(window, now, width));
  const pointed = hovered === null ? undefined : events.find((e) => e.id === hovered);
  return (
    <div className={styles.area}>
      <div
        ref={ref}
        className={cx(styles.plot, pointed && styles.pointed)}
        title={pointed ? `${clockMs(pointed.at)} ${pointed.title}` : undefined}
        {...pointer}
      >
        {future > 0 && <span className={styles.future} style={{ width: future }} />}
        <Axis window={window} width={width} clear={labelAt} />
        <Blanks blanks={layout.blanks} />
        {(['actions', 'elections', 'advisories', 'publish'] as const).map((lane) => (
          <span key={lane} className={styles.lane} style={LANES[lane]} />
        ))}
        <ActionLane {...layout.actions} selected={selected} />
        <ElectionLane flags={layout.flags} selected={selected} />
        <AdvisoryLane ticks={layout.ticks} selected={selected} />
        <PublishLane running={layout.running} gaps={layout.gaps} selected={selected} lane={LANES.publish} />
        {layout.programs.map((program) => (
          <Fragment key={program.lane.top}>
            <span className={styles.lane} style={program.lane} />
            <PublishLane {...program} selected={selected} />
          </Fragment>
        ))}
        {!isLoadRunning && layout.running.length === 0 && layout.gaps.length === 0 && (
          <span className={styles.noLoad}>
            No load runs{programs.length === 0 && '. Your own programs get a lane each'}
          </span>
        )}
        <Marks marks={marks} window={window} width={width} clear={labelAt} />
        {x >= -1 && x <= width + 1 && (
          <div
            role="slider"
            tabIndex={0}
            aria-label="Shown moment"
            aria-orientation="horizontal"
            aria-valuemin={Math.round(window.from)}
            aria-valuemax={Math.round(now)}
            aria-valuenow={Math.round(shown)}
            aria-valuetext={moment.at === 'past' ? `${clock(shown)}, not live` : `${clock(shown)}, live`}
            className={styles.playhead}
            style={{ transform: `translateX(${Math.round(x)}px)` }}
            onKeyDown={keys}
          >
            <b style={{ transform: `translateX(${labelShift(x, width)}px)` }}>{clock(shown)}</b>
          </div>
        )}
      </div>
      <EventList events={layout.shown} />
      <ZoomButtons span={view.span} label={formatSpan(view.span)} onZoom={(factor) => view.zoomBy(factor, shown)}>
        {tools}
      </ZoomButtons>
    </div>
  );
}

const HALF_LABEL = 30;
const ZOOM_WIDTH = 82;

/** Returns the offset that keeps the playhead's time label inside the plot and away from the zoom buttons. */
function labelShift(x: number, width: number): number {
  return Math.min(Math.max(-HALF_LABEL, -x), width - ZOOM_WIDTH - x - 2 * HALF_LABEL);
}

/**
 * Returns the named moments to draw on the timeline. They come from the opened recording if there is one, and otherwise
 * from all recordings made in this workspace.
 */
function useShownMarks(): RecordingMark[] {
  const recordings = useTopic('recording.list', null);
  const openedId = useReplay((state) => state.opened?.id ?? null);
  return useMemo(
    () =>
      (recordings ?? [])
        .filter((recording) => (openedId === null ? recording.origin === 'live' : recording.id === openedId))
        .flatMap((recording) => recording.marks)
        .toSorted((a, b) => a.at - b.at),
    [recordings, openedId],
  );
}
