import type { TimelineEvent } from '#features/event/model/event.ts';

/**
 * The timeline's events in this window, oldest first, each id once. A new version of an event replaces the earlier one.
 * Each change creates a new log object, except that `byId` is always the same map, because copying 100,000 entries for
 * each new event would be slow.
 */
export interface EventLog {
  readonly events: readonly TimelineEvent[];
  readonly byId: ReadonlyMap<number, TimelineEvent>;
  /** The time from which the log has every event; `null` until the first event arrives. */
  readonly completeFrom: number | null;
}

export const EMPTY_LOG: EventLog = { events: [], byId: new Map(), completeFrom: null };

/** The maximum number of events that a window keeps. Beyond it the oldest are dropped; they can be loaded again. */
export const MAX_EVENTS = 120_000;

/**
 * Adds a batch of events from the live feed to the log. `restarted` is true if the feed has started over, so that
 * events before this batch may be missing.
 */
export function addLive(log: EventLog, batch: readonly TimelineEvent[], restarted: boolean): EventLog {
  if (batch.length === 0) return log.completeFrom === null ? log : { ...log };
  const oldest = earliest(batch);
  const joins = !restarted || log.events.length === 0 || batch.some((e) => log.byId.has(e.id));
  const base = joins ? log : EMPTY_LOG;
  const merged = merge(base.events, base.byId, batch);
  return bounded({ ...merged, completeFrom: base.completeFrom ?? oldest });
}

/**
 * Adds the events that were loaded for an earlier time range, and records that the log is now complete from `from` on.
 */
export function addRange(log: EventLog, from: number, batch: readonly TimelineEvent[]): EventLog {
  const merged = merge(log.events, log.byId, batch);
  return bounded({ ...merged, completeFrom: Math.min(log.completeFrom ?? from, from) });
}

function merge(
  events: readonly TimelineEvent[],
  held: ReadonlyMap<number, TimelineEvent>,
  batch: readonly TimelineEvent[],
): { events: readonly TimelineEvent[]; byId: Map<number, TimelineEvent> } {
  const byId = events.length === 0 ? new Map<number, TimelineEvent>() : (held as Map<number, TimelineEvent>);
  const before = byId.size;
  for (const event of batch) byId.set(event.id, event);
  const areNew = byId.size === before + batch.length;
  if (areNew && earliest(batch) >= (events.at(-1)?.at ?? -Infinity))
    return { events: [...events, ...batch.toSorted(inOrder)], byId };
  return { events: [...byId.values()].toSorted(inOrder), byId };
}

function bounded(log: EventLog): EventLog {
  if (log.events.length <= MAX_EVENTS) return log;
  const events = log.events.slice(-MAX_EVENTS);
  return { events, byId: new Map(events.map((e) => [e.id, e])), completeFrom: events[0]?.at ?? log.completeFrom };
}

function inOrder(a: TimelineEvent, b: TimelineEvent): number {
  return a.at - b.at || a.id - b.id;
}

function earliest(batch: readonly TimelineEvent[]): number {
  return batch.reduce((min, e) => Math.min(min, e.at), Number.POSITIVE_INFINITY);
}
