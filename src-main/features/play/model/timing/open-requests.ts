import type { Ledger } from '../ledger/ledger.ts';
import type { Publication } from '../plan.ts';
import type { Requests } from '../times.ts';
import { SpreadMeter } from './spread-meter.ts';

interface Open {
  sentAt: number;
  /** Whether the caller is still there. */
  isWanted(): boolean;
  onEnd: ((isAnswered: boolean) => void) | undefined;
}

interface OfSubject {
  publication: Publication;
  /** By the id of the message, oldest first. */
  open: Map<number, Open>;
  counts: Pick<Requests, 'answered' | 'failed' | 'timedOut' | 'tooSlow'>;
  replies: SpreadMeter;
}

/** Follows each request until its first reply or its timeout, as a caller does. */
export class OpenRequests {
  readonly #ledger: Ledger;
  readonly #bySubject = new Map<string, OfSubject>();

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  get isEmpty(): boolean {
    return [...this.#bySubject.values()].every(({ open }) => open.size === 0);
  }

  add(publication: Publication, id: number, open: Open): void {
    const own = this.#bySubject.get(publication.name) ?? {
      publication,
      open: new Map(),
      counts: { answered: 0, failed: 0, timedOut: 0, tooSlow: 0 },
      replies: new SpreadMeter(),
    };
    this.#bySubject.set(publication.name, Object.assign(own, { publication }));
    own.open.set(id, open);
  }

  /** Records a reply. One after the timeout, or a second one, does not count. */
  replied(id: number, isError: boolean, now: number): void {
    const own = this.#bySubject.get(this.#ledger.publicationOf(id)?.name ?? '');
    const open = own?.open.get(id);
    if (own === undefined || open === undefined) return;
    own.open.delete(id);
    own.counts[isError ? 'failed' : 'answered'] += 1;
    if (!isError) own.replies.add(now - open.sentAt, now);
    open.onEnd?.(!isError);
  }

  expire(now: number): void {
    for (const { publication, open: all, counts } of this.#bySubject.values()) {
      for (const [id, open] of all) {
        if (now - open.sentAt < publication.timeoutMs) break;
        all.delete(id);
        if (!open.isWanted()) continue;
        counts.timedOut += 1;
        const isHeld = [...this.#ledger.publications.linesOf(id)].some((line) => line.waiting.get(id)?.held);
        if (isHeld && !publication.isTolerant) counts.tooSlow += 1;
        open.onEnd?.(false);
      }
    }
  }

  read(isWhole: boolean): Requests[] {
    return [...this.#bySubject].map(([subject, { publication, counts, replies }]) => ({
      subject,
      timeoutMs: publication.timeoutMs,
      ...counts,
      replyMs: replies.read(isWhole),
    }));
  }
}
