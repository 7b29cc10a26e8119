import type { TimelineEvent } from '#features/event/model/event.ts';

export type RangeCall = (input: {
  from: number;
  to: number;
  limit: number;
}) => Promise<{ events: TimelineEvent[]; total: number }>;

/** Maximum number of events per response. */
export const RANGE_LIMIT = 5_000;
/**
 * The maximum number of calls for one time range. It is enough for 100,000 events, and stops the splitting of a range
 * that never fits into one response.
 */
const MAX_CALLS = 64;

/**
 * Loads all events in a time range. If there are too many for one response, splits the range in half and loads both
 * halves, because the response does not say which events are missing.
 */
export async function loadRange(call: RangeCall, from: number, to: number): Promise<TimelineEvent[]> {
  const found = new Map<number, TimelineEvent>();
  const open: [number, number][] = [[from, to]];
  for (let calls = 0; calls < MAX_CALLS; calls += 1) {
    const next = open.pop();
    if (!next) break;
    const [start, end] = next;
    const { events, total } = await call({ from: start, to: end, limit: RANGE_LIMIT });
    for (const event of events) found.set(event.id, event);
    if (events.length >= total || end - start <= 1) continue;
    const middle = Math.floor((start + end) / 2);
    open.push([start, middle], [middle, end]);
  }
  return [...found.values()];
}
