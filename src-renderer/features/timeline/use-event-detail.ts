import { useMemo } from 'react';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { useTimeline } from '#renderer/state/timeline.ts';

export interface EventDetail {
  cause: TimelineEvent | null;
  effects: readonly TimelineEvent[];
}

/**
 * Returns the cause and the effects of an event. They are requested from the host. Until it responds, they are taken
 * from the events that this window has already loaded.
 */
export function useEventDetail(event: TimelineEvent | null): EventDetail {
  const log = useTimeline((state) => state.log);
  // The call's error is ignored. Without an answer, the cause and effects come from the events that this window has
  // loaded.
  const { answer: detail, isCurrent } = useAnswer('timeline.event', event ? { id: event.id } : undefined);
  const held = useMemo(
    () => ({
      cause: event?.causeId == null ? null : (log.byId.get(event.causeId) ?? null),
      effects: event ? log.events.filter((e) => e.causeId === event.id) : [],
    }),
    [event, log],
  );
  if (detail === null || !isCurrent) return held;
  // Prefer the version of each event from the live feed. The response dates from when the event was selected, and an
  // event in progress may have grown since.
  const newest = (listed: TimelineEvent) => log.byId.get(listed.id) ?? listed;
  return {
    cause: detail.cause ? newest(detail.cause) : held.cause,
    effects: longer(detail.effects.map(newest), held.effects),
  };
}

/**
 * Returns the longer of two lists of effects. Effects keep arriving while the event is shown, so the longer list is the
 * newer one.
 */
function longer<T>(a: readonly T[], b: readonly T[]): readonly T[] {
  return b.length > a.length ? b : a;
}
