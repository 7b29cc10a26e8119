import type { KeyboardEvent } from 'react';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { clockMs } from '#renderer/ui/times.ts';
import styles from './EventList.module.css';
import { headlineOf } from './format-event.ts';
import { chooseEvent, momentAfter, neighbour } from './step-events.ts';
import { timeEnd, useTimeView } from './time-view.ts';

/**
 * How many events on each side of the selected one are rendered as options. `aria-posinset` and `aria-setsize` still
 * count all events.
 */
const AROUND = 30;

interface EventListProps {
  /** The events that the plot shows, oldest first. */
  events: readonly TimelineEvent[];
}

/**
 * An invisible list of the plot's events, for keyboard users and assistive technology. It has one tab stop. The arrow
 * keys select an event, which the plot highlights, and Enter shows the moment of that event.
 */
export function EventList({ events }: EventListProps) {
  const selected = useTimeline((state) => state.selected);
  const index = events.findIndex((event) => event.id === selected);
  const from = Math.max(0, (index < 0 ? events.length : index) - AROUND);
  const near = events.slice(from, from + 2 * AROUND);
  const onKeyDown = (event: KeyboardEvent) => {
    const chosen = index < 0 ? null : selected;
    const targets: Record<string, () => TimelineEvent | null | undefined> = {
      ArrowLeft: () => neighbour(events, chosen, -1),
      ArrowUp: () => neighbour(events, chosen, -1),
      ArrowRight: () => neighbour(events, chosen, 1),
      ArrowDown: () => neighbour(events, chosen, 1),
      Home: () => events[0],
      End: () => events.at(-1),
    };
    const target = targets[event.key]?.();
    if (event.key in targets) event.preventDefault();
    if (target) chooseEvent(target);
    const here = events[index];
    if (event.key === 'Enter' && here) useTimeView.getState().scrubTo(momentAfter(here), timeEnd());
  };
  return (
    <div
      role="listbox"
      tabIndex={0}
      aria-label="Events on the timeline"
      aria-activedescendant={index < 0 ? undefined : optionId(selected)}
      className={styles.list}
      onKeyDown={onKeyDown}
    >
      {near.map((event, i) => (
        <span
          key={event.id}
          id={optionId(event.id)}
          role="option"
          aria-selected={event.id === selected}
          aria-setsize={events.length}
          aria-posinset={from + i + 1}
          className="visually-hidden"
        >
          {clockMs(event.at)} {event.kind === 'program.gap' ? headlineOf(event) : event.title}
        </span>
      ))}
    </div>
  );
}

function optionId(id: number | null): string {
  return `timeline-event-${id}`;
}
