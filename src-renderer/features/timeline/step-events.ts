import { kindInfo } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { timeEnd, useTimeView } from './time-view.ts';

/**
 * A period without acks is shown in the event panel automatically only if it lasts at least this long. A shorter one
 * should not displace the election or node kill that the user is looking at.
 */
const SHORT_GAP_MS = 1_000;

/**
 * Returns the event to show: the selected one, or else the newest up to `until`. Advisories and short publish gaps
 * appear only when selected.
 */
export function shownEvent(
  events: readonly TimelineEvent[],
  selected: number | null,
  until = Number.POSITIVE_INFINITY,
): TimelineEvent | null {
  if (selected !== null) return events.find((e) => e.id === selected) ?? null;
  return events.findLast((e) => e.at <= until && isNews(e)) ?? null;
}

function isNews({ kind, lane, at, endedAt }: TimelineEvent): boolean {
  const { traffic } = kindInfo(kind);
  if (traffic === 'gap') return endedAt !== null && endedAt - at >= SHORT_GAP_MS;
  return lane !== 'advisories' && traffic !== 'run';
}

/**
 * Returns the event before or after the one with this id; `null` past either end of the list. If no event has this id,
 * returns the newest.
 */
export function neighbour(events: readonly TimelineEvent[], id: number | null, by: 1 | -1): TimelineEvent | null {
  const index = events.findIndex((e) => e.id === id);
  if (index < 0) return events.at(-1) ?? null;
  return events[index + by] ?? null;
}

/**
 * The delay after an event by which its effect should be visible in the recording. The event's timestamp is too early
 * for that, because it is the time of the request or of the first observation.
 */
const JUST_AFTER_MS = 500;

/**
 * Returns the moment to show for an event: late enough that its effect is visible, but before the user's next action
 * could undo it.
 */
export function momentAfter(
  event: Pick<TimelineEvent, 'at' | 'facts'>,
  events: readonly TimelineEvent[] = useTimeline.getState().log.events,
): number {
  // Use the time of the fault's proof, because on a busy machine a fault can take effect well after it was injected.
  const provedAt = event.at + Number(event.facts['provedAfterMs'] ?? 0);
  const next = events.find(
    (candidate) => candidate.at > event.at && candidate.lane === 'actions' && candidate.actor !== null,
  );
  return Math.min(provedAt + JUST_AFTER_MS, (next?.at ?? Number.POSITIVE_INFINITY) - 1);
}

/** Selects an event, and scrolls the plot so that it is visible. */
export function chooseEvent(event: Pick<TimelineEvent, 'id' | 'at'>): void {
  useTimeline.getState().select(event.id);
  useTimeView.getState().show(event.at, timeEnd());
}
