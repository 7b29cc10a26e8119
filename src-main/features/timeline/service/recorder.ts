import { kindInfo } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { ItemFeed } from '#platform/rpc/item-feed.ts';
import type { NewEvent, TimelineStore } from './timeline-store.ts';

/** A new event. Only four fields are required, and the others get default values. */
export type EventDraft = Pick<NewEvent, 'lane' | 'kind' | 'title' | 'text'> & Partial<NewEvent>;

/** Finds the cause of an event among the known ones; `null` if no rule names one (../model/cause.ts). */
export type FindCause = (event: TimelineEvent, earlier: readonly TimelineEvent[]) => number | null;

/** How many recent events are searched for the cause of a new one, and are sent to a new subscriber. */
const RECENT = 500;

/**
 * Writes events, finds their causes, and sends them to all subscribers. A changed event is sent again with the same id.
 */
export class Recorder {
  readonly feed: ItemFeed<TimelineEvent>;
  readonly #store: TimelineStore;
  readonly #findCause: FindCause;
  #recent: TimelineEvent[];

  constructor(store: TimelineStore, findCause: FindCause) {
    this.#store = store;
    this.#findCause = findCause;
    this.#recent = store.newest(RECENT);
    this.feed = new ItemFeed({ held: () => [...this.#recent] });
  }

  add(draft: EventDraft): TimelineEvent {
    const event: NewEvent = {
      at: Date.now(),
      endedAt: null,
      open: false,
      severity: 'info',
      actor: null,
      node: null,
      group: null,
      causeId: null,
      facts: {},
      ...draft,
    };
    event.causeId ??= this.#findCause({ id: Number.MAX_SAFE_INTEGER, ...event }, this.#recent);
    const added = this.#store.append(event);
    this.#recent.push(added);
    if (this.#recent.length > RECENT) this.#recent = this.#recent.slice(-RECENT);
    this.feed.push(added);
    return added;
  }

  /**
   * Changes an event, and looks for its cause again if it has none yet. Returns `null` if the event no longer exists.
   */
  change(id: number, change: Partial<NewEvent>): TimelineEvent | null {
    const before = this.get(id);
    if (before === null) return null;
    const event = { ...before, ...change };
    event.causeId ??= this.#findCause(event, this.#recent);
    this.#store.update(event);
    this.#recent = this.#recent.map((item) => (item.id === id ? event : item));
    this.feed.push(event);
    return event;
  }

  get(id: number): TimelineEvent | null {
    return this.#recent.find((event) => event.id === id) ?? this.#store.get(id);
  }

  /** The newest recent event that matches. */
  findRecent(fits: (event: TimelineEvent) => boolean): TimelineEvent | null {
    return this.#recent.findLast(fits) ?? null;
  }

  /**
   * Closes the events that a crashed host left open. They end at `lastAlive`, the last time that host was known to be
   * running. The event of a job is closed without an end time.
   */
  endSpansOf(lastAlive: number): void {
    for (const span of this.#store.open()) {
      if (kindInfo(span.kind).isJob) {
        const text = `${span.text} Jetlab stopped before this ended.`;
        this.change(span.id, { open: false, text, severity: 'late' });
        continue;
      }
      const text =
        `${span.text} Jetlab stopped before this ended. The end shown here is the last time at which Jetlab was running.`.trim();
      this.change(span.id, { open: false, endedAt: Math.max(span.at, lastAlive), text });
    }
  }

  /** Closes the open events at a normal shutdown. */
  endSpans(at: number): void {
    for (const span of this.#store.open()) this.change(span.id, { open: false, endedAt: Math.max(span.at, at) });
  }
}
