import type { TimelineEvent } from '#features/event/model/event.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import type { World } from '#renderer/state/world.ts';
import { clockMs } from '#renderer/ui/times.ts';
import { iconOf, referenceTo } from './format-event.ts';
import { chooseEvent, momentAfter } from './step-events.ts';
import { timeEnd, useTimeView } from './time-view.ts';

/** How many events the palette can find, and how many it shows before the user types. */
const MAX_OFFERED = 40;
const SHOWN_UNSOUGHT = 3;

/**
 * Returns up to `max` of the latest events, newest first. Leaves out advisories and the load generator's `load.run`
 * events.
 */
export function recentEvents(events: readonly TimelineEvent[], max = MAX_OFFERED): TimelineEvent[] {
  const found: TimelineEvent[] = [];
  for (let i = events.length - 1; i >= 0 && found.length < max; i -= 1) {
    const event = events[i];
    if (event && event.lane !== 'advisories' && event.kind !== 'load.run') found.push(event);
  }
  return found;
}

/** Returns the command palette's rows that jump to a recent event, such as "n1 killed, 14:32:06.118". */
export function timelineOffers(world: World): Offer[] {
  return recentEvents(useTimeline.getState().log.events).flatMap((event, index) =>
    offer(showMoment(event), null, world, {
      group: 'places',
      words: event.text,
      onlyWhenSought: index >= SHOWN_UNSOUGHT,
      ...(event.node === null ? {} : { node: event.node }),
    }),
  );
}

function showMoment(event: TimelineEvent) {
  return defineAction({
    id: `timeline.show ${event.id}`,
    icon: iconOf(event),
    kind: 'plain',
    worksInPast: true,
    title: () => `${referenceTo(event)}, ${clockMs(event.at)}`,
    detail: () => 'Timeline',
    run: () => {
      useTimeView.getState().scrubTo(momentAfter(event), timeEnd());
      chooseEvent(event);
    },
  });
}
