import type { LiveStatus } from '../../model/live.ts';

const MAX_SUBJECTS = 20_000;
const TOP = 200;
const HISTORY_SECONDS = 60;

interface Count {
  subject: string;
  received: number;
  bytes: number;
  /** The value of `received` at the last tick. */
  before: number;
  perSecond: number;
}

/** Message counts by subject and in total, with rates that are computed once per second. */
export class SubjectRates {
  readonly #bySubject = new Map<string, Count>();
  #received = 0;
  #bytes = 0;
  #untold = 0;
  #before = { at: 0, received: 0, bytes: 0 };
  #perSecond = 0;
  #bytesPerSecond = 0;
  #history: number[] = [];
  #top: LiveStatus['subjects']['top'] = [];

  constructor(now: number) {
    this.#before.at = now;
  }

  /**
   * Counts a message, and returns its subject as an interned string, so that the buffered messages do not each hold a
   * copy of it.
   */
  count(subject: string, bytes: number): string {
    this.#received++;
    this.#bytes += bytes;
    const known = this.#bySubject.get(subject);
    if (known !== undefined) {
      known.received++;
      known.bytes += bytes;
      return known.subject;
    }
    if (this.#bySubject.size >= MAX_SUBJECTS) this.#untold++;
    else this.#bySubject.set(subject, { subject, received: 1, bytes, before: 0, perSecond: 0 });
    return subject;
  }

  /** Recomputes the rates from the messages since the last call. Call it once per second. */
  tick(now: number): void {
    const seconds = (now - this.#before.at) / 1_000;
    if (seconds <= 0) return;
    this.#perSecond = (this.#received - this.#before.received) / seconds;
    this.#bytesPerSecond = (this.#bytes - this.#before.bytes) / seconds;
    this.#before = { at: now, received: this.#received, bytes: this.#bytes };
    for (const count of this.#bySubject.values()) {
      count.perSecond = (count.received - count.before) / seconds;
      count.before = count.received;
    }
    this.#top = this.#busiest();
    this.#history = [...this.#history, this.#perSecond].slice(-HISTORY_SECONDS);
  }

  get rates(): Pick<LiveStatus, 'received' | 'bytes' | 'perSecond' | 'bytesPerSecond' | 'history'> {
    return {
      received: this.#received,
      bytes: this.#bytes,
      perSecond: this.#perSecond,
      bytesPerSecond: this.#bytesPerSecond,
      history: this.#history,
    };
  }

  subjects(): LiveStatus['subjects'] {
    return { top: this.#top, distinct: this.#bySubject.size, untold: this.#untold };
  }

  #busiest(): LiveStatus['subjects']['top'] {
    return [...this.#bySubject.values()]
      .toSorted((a, b) => b.perSecond - a.perSecond || b.received - a.received)
      .slice(0, TOP)
      .map(({ subject, received, perSecond, bytes }) => ({ subject, received, perSecond, bytes }));
  }
}
