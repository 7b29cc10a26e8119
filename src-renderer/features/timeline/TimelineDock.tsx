import { useEffect, type ReactNode } from 'react';
import { useTopic } from '#renderer/host/index.ts';
import { isLive } from '#renderer/state/moment.ts';
import { usePath } from '#renderer/state/route.ts';
import { isTimelineOpen, timelineFold } from '#renderer/state/timeline-fold.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { CollapsedTimeline } from './CollapsedTimeline.tsx';
import { EventCell } from './EventCell.tsx';
import { LaneLabels } from './LaneLabels.tsx';
import styles from './OpenTimeline.module.css';
import { PlotArea } from './PlotArea.tsx';
import { PROGRAM_LANE_HEIGHT, programLanes } from './program-lanes.ts';
import { useTimeEnd, useTimeView, windowAt } from './time-view.ts';
import { useTimelineFeed } from './use-timeline-feed.ts';

/** How often to check whether a program's events have scrolled out of the plot, so that its lane can be removed. */
const LANES_EVERY_MS = 5_000;

interface TimelineDockProps {
  /** The playback controls, shown above the lanes while a past moment is shown. */
  transport: ReactNode;
  /** Extra buttons, shown beside the zoom buttons. */
  tools?: ReactNode;
}

/** The timeline under every screen: 136 px expanded, 30 px collapsed. */
export function TimelineDock({ transport, tools = null }: TimelineDockProps) {
  const settings = useTopic('settings.value', null);
  const fold = timelineFold(usePath());
  useTimelineFeed();
  useEscToLive();
  return (
    <>
      {transport}
      <ProgramWatch />
      {settings && (isTimelineOpen(settings, fold) ? <OpenTimeline tools={tools} /> : <CollapsedTimeline />)}
    </>
  );
}

/**
 * Subscribes to the list of the user's programs, whichever screen is open. The host observes programs only while that
 * topic has a subscriber, so the timeline would otherwise miss their events.
 */
function ProgramWatch() {
  useTopic('program.list', null);
  return null;
}

/** The expanded timeline: the names of the lanes at the left, the plot, and the selected event at the right. */
function OpenTimeline({ tools }: { tools: ReactNode }) {
  const load = useTopic('load.status', null);
  const events = useTimeline((state) => state.log.events);
  const now = useTimeEnd(LANES_EVERY_MS);
  const programs = programLanes(events, windowAt(useTimeView(), now), now);
  return (
    <section
      className={styles.timeline}
      style={{ gridTemplateRows: `calc(var(--h-timeline) - 1px + ${programs.length * PROGRAM_LANE_HEIGHT}px)` }}
      aria-label="Timeline"
    >
      <LaneLabels programs={programs} />
      <PlotArea isLoadRunning={load?.at === 'running'} programs={programs} tools={tools} />
      <EventCell />
    </section>
  );
}

/** Esc returns to live from anywhere, unless a dialog or menu handles it first. */
function useEscToLive(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || event.defaultPrevented || isLive()) return;
      if (document.querySelector('[role="dialog"], [role="alertdialog"], [role="menu"]')) return;
      useTimeView.getState().follow();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
}
