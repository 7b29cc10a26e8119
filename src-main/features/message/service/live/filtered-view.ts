import { asBuffer } from '#basics/node/as-buffer.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import type { LiveFilter } from '../../model/live.ts';
import type { Arrival, MessageRing } from './message-ring.ts';

/** How many buffered messages to check against a new filter in one step, which takes about 10 ms. */
const SLICE = 10_000;
const ASCII = /^[\x20-\x7e]*$/;

/**
 * Presents the buffered messages of a live session that match a filter as numbered rows. Row indexes only grow. After
 * the filter changes, the view rechecks the buffer in small steps, so that it does not block the event loop.
 */
export class FilteredView {
  readonly #ring: MessageRing;
  #filter: LiveFilter = { subject: null, text: '' };
  #matches: (message: Arrival) => boolean = () => true;
  /**
   * Maps rows to messages: entry `i` is the ring buffer ordinal of the row with index `#from + i`. Unused without a
   * filter.
   */
  #ordinals: number[] = [];
  #from = 0;
  #isAll = true;
  /** The position (ordinal) in the ring buffer of the next message to check against the filter. */
  #nextToCheck = 0;
  #timer: NodeJS.Immediate | null = null;

  constructor(ring: MessageRing) {
    this.#ring = ring;
  }

  get filter(): LiveFilter {
    return this.#filter;
  }

  get first(): number {
    if (this.#isAll) return this.#ring.first;
    this.#forget();
    return this.#from;
  }

  get end(): number {
    return this.#isAll ? this.#ring.end : this.#from + this.#ordinals.length;
  }

  /** Whether all buffered messages have been checked against the current filter. */
  get isComplete(): boolean {
    return this.#isAll || this.#timer === null;
  }

  setFilter(filter: LiveFilter): void {
    this.#filter = filter;
    this.#isAll = filter.subject === null && filter.text === '';
    this.#matches = matcherOf(filter);
    this.#ordinals = [];
    this.#from = 0;
    this.#nextToCheck = this.#ring.first;
    this.#stop();
    if (!this.#isAll) this.#poll();
  }

  /** Updates the view. Call it after each message that is added to the ring buffer. */
  pushed(): void {
    if (this.#isAll || this.#timer !== null) return;
    const ordinal = this.#ring.end - 1;
    const message = this.#ring.at(ordinal);
    this.#nextToCheck = this.#ring.end;
    if (message !== null && this.#matches(message)) this.#ordinals.push(ordinal);
  }

  cleared(): void {
    this.#from = this.end;
    this.#ordinals = [];
  }

  ordinalOf(index: number): number | null {
    if (this.#isAll) return index;
    return this.#ordinals[index - this.#from] ?? null;
  }

  close(): void {
    this.#stop();
  }

  #poll(): void {
    const upTo = Math.min(this.#ring.end, Math.max(this.#nextToCheck, this.#ring.first) + SLICE);
    for (let at = Math.max(this.#nextToCheck, this.#ring.first); at < upTo; at++) {
      const message = this.#ring.at(at);
      if (message !== null && this.#matches(message)) this.#ordinals.push(at);
    }
    this.#nextToCheck = upTo;
    this.#timer = upTo < this.#ring.end ? setImmediate(() => this.#poll()) : null;
  }

  /** Removes the rows whose messages have left the ring buffer. */
  #forget(): void {
    let gone = 0;
    while ((this.#ordinals[gone] ?? Infinity) < this.#ring.first) gone++;
    if (gone === 0) return;
    this.#ordinals.splice(0, gone);
    this.#from += gone;
  }

  #stop(): void {
    if (this.#timer !== null) clearImmediate(this.#timer);
    this.#timer = null;
  }
}

function matcherOf({ subject, text }: LiveFilter): (message: Arrival) => boolean {
  const hasText = containing(text);
  return (message) => (subject === null || subjectMatches(message.subject, subject)) && hasText(message);
}

/** Returns a test for whether a message's subject or payload contains `text`. Ignores case only if `text` is ASCII. */
function containing(text: string): (message: Arrival) => boolean {
  if (text === '') return () => true;
  if (!ASCII.test(text)) {
    return ({ subject, payload }) => subject.includes(text) || asBuffer(payload).includes(text);
  }
  const wanted = text.toLowerCase();
  return ({ subject, payload }) =>
    subject.toLowerCase().includes(wanted) || asBuffer(payload).toString('latin1').toLowerCase().includes(wanted);
}
