import type { Clock } from '../call/clock.ts';
import type { CallReader } from '../call/read/call-reader.ts';
import { ownSubjectOf } from '../call/read/subjects.ts';
import type { CallRecord } from '../call/record.ts';
import { isTroubled } from '../verdict/model/judge.ts';
import { Gaps } from './gaps.ts';
import { answerOf, reasonOf } from './ledger-entries.ts';
import { isSettled, LEDGER_LENGTH } from './model/ledger.ts';
import type { Counts, Program } from './model/program.ts';

/**
 * The most stream names that are kept for one program. The same limit applies to the program's subjects and consumer
 * names.
 */
const MAX_NAMES = 20;

/** What is counted of a program. */
export type Counted = Counts & Program['other'];

/** Counts the calls of one program while somebody watches, and finds the periods in which it got no acks. */
export class ProgramStats {
  readonly name: string;
  /** The numbers that identify the program's open connections. */
  readonly open = new Set<number>();
  readonly total: Counted = {
    published: 0,
    answered: 0,
    refused: 0,
    taken: 0,
    acked: 0,
    received: 0,
    replied: 0,
    rejected: 0,
  };
  readonly #clock: Clock;
  readonly #subscriptions = new Map<string, string>();
  readonly #streams = new Set<string>();
  readonly #consumers = new Map<string, { stream: string; name: string }>();
  readonly #subjects = new Map<string, string>();
  readonly #gaps = new Gaps();
  /** The publishes that no sweep has looked at. */
  readonly #sent: CallRecord[] = [];
  readonly #changes: { at: number; what: 'connected' | 'broken' | 'left' }[] = [];
  #broken = 0;
  #reconnects = 0;
  #second: { at: number; total: Counted; answerMs: number[] };
  #rates: Pick<Program, 'perSecond' | 'otherPerSecond' | 'answerMs'> = {
    perSecond: null,
    otherPerSecond: null,
    answerMs: null,
  };

  constructor(name: string, clock: Clock) {
    this.name = name;
    this.#clock = clock;
    this.#second = { at: clock.now(), total: { ...this.total }, answerMs: [] };
  }

  connected(connection: number): void {
    this.open.add(connection);
    if (this.#reconnects < this.#broken) this.#reconnects++;
    this.#changes.push({ at: this.#clock.now(), what: 'connected' });
  }

  closed(connection: number, isBroken: boolean): void {
    this.open.delete(connection);
    if (isBroken) this.#broken++;
    if (isBroken || this.open.size === 0)
      this.#changes.push({ at: this.#clock.now(), what: isBroken ? 'broken' : 'left' });
  }

  published(call: CallRecord): void {
    this.total.published++;
    this.#sent.push(call);
  }

  /** Records that the response to a publish has reached the program. */
  answered(call: CallRecord): void {
    if (answerOf(call) === 'refused') {
      this.total.refused++;
      return;
    }
    this.total.answered++;
    if (this.#second.answerMs.length < LEDGER_LENGTH) this.#second.answerMs.push((call.endedAt ?? call.at) - call.at);
    if (call.stream !== null && this.#streams.size < MAX_NAMES) this.#streams.add(call.stream);
  }

  /** Takes the subscriptions and consumers that a connection has now, also those from before the watch. */
  readsOf({ subscriptions, consumers }: CallReader): void {
    for (const { call, isInbox } of subscriptions.all) {
      if (isInbox) this.#subscriptions.delete(call.subject);
      else if (!call.subject.startsWith('$')) keep(this.#subscriptions, call.subject, call.subject);
    }
    for (const { stream, name } of consumers) keep(this.#consumers, `${stream} ${name}`, { stream, name });
  }

  /**
   * Scans the program's publishes up to the time `until` for periods without acks. The caller chooses `until` so that
   * each publish has had enough time for a response.
   */
  sweep(until: number, now: number): void {
    const [sent, changes] = [takeUntil(this.#sent, until), takeUntil(this.#changes, until)];
    for (const item of changes.length === 0 ? sent : [...sent, ...changes].toSorted((a, b) => a.at - b.at)) {
      if (!('what' in item)) this.#judge(item, now);
      else if (item.what === 'broken') this.#gaps.trouble(item.at, 'broken');
      else if (item.what === 'connected') this.#gaps.connected(item.at);
      else this.#gaps.progress(item.at);
    }
    if (this.open.size > 0) this.#gaps.idle(now);
    for (const call of sent.slice(-MAX_NAMES)) {
      const subject = ownSubjectOf(call.subject) ?? call.subject;
      keep(this.#subjects, subject, subject);
    }
    if (now - this.#second.at >= 1_000) this.#endSecond(now);
  }

  figures(): Omit<Program, 'reconnects' | 'language' | 'version' | 'nodes' | 'connectedAt' | 'notWatched' | 'noTrips'> {
    const { received, replied, rejected, ...total } = this.total;
    return {
      name: this.name,
      total,
      ...this.#rates,
      observedReconnects: this.#reconnects,
      subjects: [...this.#subjects.keys()],
      streams: [...this.#streams],
      consumers: [...this.#consumers.values()],
      subscriptions: [...this.#subscriptions.keys()],
      other: { received, replied, rejected },
      gaps: this.#gaps.all,
    };
  }

  #judge(call: CallRecord, now: number): void {
    const { at, endedAt, outcome } = call;
    if (outcome === 'sent' || outcome === 'received' || outcome === 'not-received' || outcome === 'unknown') return;
    const attempt = { at, reply: '', answer: answerOf(call), answeredAt: endedAt };
    const refusal = attempt.answer === 'refused' ? `${call.subject}: ${reasonOf(call)}` : undefined;
    if (isTroubled(attempt, now)) this.#gaps.trouble(at, 'publishes', refusal);
    // The response to a publish ends the open gap. That includes a gap that the line above has just opened because this
    // same response was late.
    if (this.#gaps.isOpen && isSettled(attempt)) this.#gaps.progress(endedAt ?? now);
  }

  #endSecond(now: number): void {
    const { at, total, answerMs } = this.#second;
    const rate = (name: keyof Counted) => ((this.total[name] - total[name]) * 1_000) / (now - at);
    const times = Float64Array.from(answerMs).sort();
    this.#rates = {
      perSecond: {
        published: rate('published'),
        answered: rate('answered'),
        refused: rate('refused'),
        taken: rate('taken'),
        acked: rate('acked'),
      },
      otherPerSecond: { received: rate('received'), replied: rate('replied') },
      answerMs: times.length === 0 ? null : { median: times[times.length >> 1] ?? 0, worst: times.at(-1) ?? 0 },
    };
    // Answers that the log skips are only counted, and they too end a gap.
    if (answerMs.length === 0 && rate('answered') > 0) this.#gaps.progress(at);
    this.#second = { at: now, total: { ...this.total }, answerMs: [] };
  }
}

/** Removes and returns the items up to a time from the start of a list. */
function takeUntil<T extends { at: number }>(items: T[], until: number): T[] {
  const later = items.findIndex(({ at }) => at > until);
  return items.splice(0, later === -1 ? items.length : later);
}

/**
 * Adds an entry and drops the oldest above `MAX_NAMES`. The map would otherwise grow without limit: subjects can
 * contain ids, and an ordered consumer has a new name each time.
 */
function keep<T>(latest: Map<string, T>, key: string, value: T): void {
  if (latest.set(key, value).size > MAX_NAMES) latest.delete(latest.keys().next().value ?? '');
}
