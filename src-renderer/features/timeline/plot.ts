import type { TimelineEvent } from '#features/event/model/event.ts';
import { xOf, type TimeWindow } from './time-window.ts';

/** What a lane needs to know to place its events. */
export interface Plot {
  window: TimeWindow;
  /** The width of the plot in pixels. */
  width: number;
  /** The current time. Events that are still in progress are drawn up to it, and nothing beyond it. */
  now: number;
}

export interface Placed {
  event: TimelineEvent;
  /** The event's left and right end in pixels, clipped to the plot. They are equal for an instant event. */
  left: number;
  right: number;
}

/**
 * Returns the events that overlap the visible time range, with their positions in pixels, oldest first. Leaves out
 * events that begin after `now`.
 */
export function place(events: Iterable<TimelineEvent>, plot: Plot): Placed[] {
  const placed: Placed[] = [];
  for (const event of events) {
    if (event.at > plot.now) continue;
    const end = endOf(event, plot.now);
    if (end < plot.window.from || event.at > plot.window.to) continue;
    const left = Math.max(0, xOf(plot.window, event.at, plot.width));
    const right = Math.min(plot.width, xOf(plot.window, end, plot.width));
    placed.push({ event, left, right: Math.max(left, right) });
  }
  return placed;
}

/**
 * Returns when an event ended, as seen from `now`. An event in progress lasts until `now`, and an instant event ends
 * when it begins.
 */
export function endOf(event: TimelineEvent, now: number): number {
  if (event.open) return now;
  return Math.min(now, event.endedAt ?? event.at);
}

export function isSpan(event: TimelineEvent): boolean {
  return event.open || event.endedAt !== null;
}

/**
 * Estimates the width of 11 px interface text, assuming that each character is as wide as the widest common letter.
 * That is good enough to keep labels apart.
 */
export function textWidth(text: string): number {
  return text.length * 6.3 + 4;
}

/** The event that represents a group of events: the newest of the most severe ones. */
export function mostImportant<T extends { event: TimelineEvent }>(items: readonly T[]): T {
  const [first, ...rest] = items;
  if (!first) throw new Error('mostImportant needs at least one event');
  return rest.reduce((best, item) => (rank(item.event) >= rank(best.event) ? item : best), first);
}

function rank(event: TimelineEvent): number {
  return { info: 0, late: 1, down: 2 }[event.severity];
}
