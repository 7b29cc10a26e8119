import type { DeliveryInfo } from '#domain/consumer/ack-subject.ts';
import { isTroubled, TROUBLE_MS } from '#domain/program/judge.ts';
import { isSettled, LEDGER_LENGTH, TIMELY_MS, type Sent, type Delivery } from '#domain/program/ledger.ts';
import type { Counts, Program } from '#domain/program/program.ts';
import type { Described } from './describe.ts';
import { Gaps } from './gaps.ts';
import { Ring } from './ring.ts';
import type { SetTrip } from './trips.ts';

/**
 * The most stream names that are kept for one program. The same limit applies to the program's subjects and consumer
 * names.
 */
const MAX_NAMES = 20;

/**
 * Limits how many payloads are searched for marks (words that can be ids). The limit keeps the cost of observing a busy
 * program low.
 */
const MARKED = { burst: 2_000, perSecond: 500 };

/** How long a response can wait in a busy program before the program's client parses it. */
const UNPARSED_MS = 100;

/**
 * The record of everything that the programs have sent and received since observing began, and of the messages that
 * still wait for a response.
 */
export class Pages {
  readonly since = Date.now();
  readonly waiting = new Map<string, Sent>();
  readonly unacked = new Map<string, Delivery>();
  readonly sent = new Ring<Sent>(LEDGER_LENGTH, ({ reply }) => this.waiting.delete(reply ?? ''));
  readonly taken = new Ring<Delivery>(LEDGER_LENGTH, ({ ackSubject }) => this.unacked.delete(ackSubject));
  #offset = Date.now() - performance.now();
  #last = 0;
  #marksLeft = MARKED.burst;

  /** Returns whether the rate limit `MARKED` allows searching one more payload for marks. If so, counts that search. */
  mayMark(): boolean {
    return this.#marksLeft >= 1 && this.#marksLeft-- > 0;
  }

  /** Refills the budget of `mayMark` for the `ms` milliseconds that have passed. */
  allowMarks(ms: number): void {
    this.#marksLeft = Math.min(MARKED.burst, this.#marksLeft + (MARKED.perSecond * ms) / 1_000);
  }

  /** Returns the current time, with fractions of a millisecond. No two calls return the same value. */
  now(): number {
    return (this.#last = Math.max(this.#last + 0.001, Date.now(), this.#offset + performance.now()));
  }

  /** Resynchronizes the high-resolution clock, which stops while the computer sleeps. */
  setClock(): void {
    const offset = Date.now() - performance.now();
    if (Math.abs(offset - this.#offset) > 5) this.#offset = offset;
  }
}

/**
 * Counts the traffic of one program, and finds the periods in which the program got no acks. The data comes from the
 * `Tap` on each of the program's connections.
 */
export class ProgramStats {
  readonly name: string;
  trips: readonly SetTrip[] = [];
  /** The numbers that identify the program's open connections. */
  readonly open = new Set<number>();
  lastStream: string | null = null;
  readonly other: Program['other'] = { received: 0, replied: 0, rejected: 0 };
  readonly #pages: Pages;
  readonly #subscriptions = new Map<string, string>();
  readonly #total: Counts = { published: 0, answered: 0, refused: 0, taken: 0, acked: 0 };
  readonly #streams = new Set<string>();
  readonly #consumers = new Map<string, { stream: string; name: string }>();
  readonly #subjects = new Map<string, string>();
  readonly #gaps = new Gaps();
  #changes: { at: number; what: 'connected' | 'broken' | 'left' }[] = [];
  #broken = 0;
  #reconnects = 0;
  #second: { at: number; total: Counts; answerMs: number[] };
  #rates: Pick<Program, 'perSecond' | 'answerMs'> = { perSecond: null, answerMs: null };

  constructor(name: string, pages: Pages) {
    this.name = name;
    this.#pages = pages;
    this.#second = { at: pages.now(), total: { ...this.#total }, answerMs: [] };
  }

  isOpen(connection: number): boolean {
    return this.open.has(connection);
  }

  connected(connection: number): void {
    this.open.add(connection);
    if (this.#reconnects < this.#broken) this.#reconnects++;
    this.#changes.push({ at: this.#pages.now(), what: 'connected' });
  }

  closed(connection: number, isBroken: boolean): void {
    this.open.delete(connection);
    if (isBroken) {
      this.#broken++;
      this.#doubtLastAnswers(connection);
    }
    if (isBroken || this.open.size === 0)
      this.#changes.push({ at: this.#pages.now(), what: isBroken ? 'broken' : 'left' });
  }

  mayMark(): boolean {
    return this.#pages.mayMark();
  }

  published(connection: number, described: Described, reply: string | null): Sent {
    const { subject, size, id, print, gist, marks, isConditional, batch } = described;
    // For speed, every `Sent` is built with the same fields and without a spread: this code runs for each message.
    const sent: Sent = {
      program: this.name,
      connection,
      at: this.#pages.now(),
      subject,
      size,
      id,
      print,
      gist,
      marks,
      isConditional,
      batch,
      trip: null,
      reply,
      answer: null,
      answeredAt: null,
      stream: null,
      sequence: null,
      reason: null,
    };
    this.#total.published++;
    this.#pages.sent.add(sent);
    if (reply !== null) this.#pages.waiting.set(reply, sent);
    return sent;
  }

  /** Finds the publish that waits for a response on this reply subject. Only the first response to a publish counts. */
  waitingFor(reply: string): Sent | undefined {
    const sent = this.#pages.waiting.get(reply);
    if (sent?.program !== this.name) return undefined;
    this.#pages.waiting.delete(reply);
    return sent;
  }

  /**
   * Marks a publish as waiting again after `waitingFor` has removed it. Call this if a further response will follow.
   */
  keepWaiting(sent: Sent): void {
    if (sent.reply !== null) this.#pages.waiting.set(sent.reply, sent);
  }

  /** Records that the response to a publish has reached the program. */
  answered(sent: Sent): void {
    sent.answeredAt = this.#pages.now();
    if (sent.answer === 'refused') return void this.#total.refused++;
    this.#total.answered++;
    if (this.#second.answerMs.length < LEDGER_LENGTH) this.#second.answerMs.push(sent.answeredAt - sent.at);
    if (sent.stream === null || sent.stream === this.lastStream) return;
    this.lastStream = sent.stream;
    if (this.#streams.size < MAX_NAMES) this.#streams.add(sent.stream);
  }

  /**
   * Records a permission error of the server. The error names only the subject, so it is assigned to the oldest recent
   * publish on that subject that has no response.
   */
  denied(connection: number, subject: string | null): void {
    if (subject === null) return;
    const now = this.#pages.now();
    const sent = this.#pages.sent
      .between(now - TROUBLE_MS, now)
      .find((sent) => sent.connection === connection && sent.subject === subject && sent.answer === null);
    if (sent) this.answered(Object.assign(sent, { answer: 'refused', reason: 'permissions violation' }));
  }

  delivered(
    connection: number,
    { subject, size, id, print, gist, marks }: Described,
    { stream, consumer, attempt, streamSeq }: DeliveryInfo,
    ackSubject: string,
  ): Delivery {
    const at = this.#pages.now();
    const taken: Delivery = {
      stream,
      consumer,
      attempt,
      sequence: streamSeq,
      subject,
      size,
      id,
      print,
      gist,
      marks,
      program: this.name,
      connection,
      at,
      trip: null,
      ackSubject,
      hasArrived: false,
      reply: null,
      repliedAt: null,
      nakDelayMs: null,
    };
    this.#pages.taken.add(taken);
    this.#pages.unacked.set(ackSubject, taken);
    this.pulls({ stream, name: consumer });
    return taken;
  }

  arrived(taken: Delivery): void {
    taken.hasArrived = true;
    this.#total.taken++;
  }

  /** Records the program's ack, nak or term of a delivery. Returns that delivery, if it was observed. */
  replied(ackSubject: string, reply: Delivery['reply']): Delivery | undefined {
    const taken = this.#pages.unacked.get(ackSubject);
    if (taken === undefined || reply === null) return undefined;
    this.#pages.unacked.delete(ackSubject);
    if (reply === 'ack') this.#total.acked++;
    else this.other.rejected++;
    return Object.assign(taken, { reply, repliedAt: this.#pages.now() });
  }

  pulls(consumer: { stream: string; name: string } | null): void {
    if (consumer !== null) keep(this.#consumers, `${consumer.stream} ${consumer.name}`, consumer);
  }

  subscribes(subject: string): void {
    keep(this.#subscriptions, subject, subject);
  }

  /**
   * Records that the program reads a push consumer. `subject` is the consumer's deliver subject, which is then no
   * longer listed as a core subscription.
   */
  pushes(consumer: { stream: string; name: string }, subject: string): void {
    this.#subscriptions.delete(subject);
    this.pulls(consumer);
  }

  /**
   * Scans the program's publishes up to the time `until` for periods without acks. The caller chooses `until` so that
   * each publish has had enough time for a response.
   */
  sweep(sent: readonly Sent[], until: number, now: number): void {
    const changes = this.#changes.filter(({ at }) => at <= until);
    this.#changes = this.#changes.slice(changes.length);
    for (const item of changes.length === 0 ? sent : [...sent, ...changes].toSorted((a, b) => a.at - b.at)) {
      if (!('what' in item)) {
        if (isTroubled(item, now)) this.#gaps.trouble(item.at, 'publishes');
        // The response to a publish ends the open gap. That includes a gap that the line above has just opened because
        // this same response was late.
        if (this.#gaps.isOpen && isSettled(item)) this.#gaps.progress(item.answeredAt ?? now);
      } else if (item.what === 'broken') this.#gaps.trouble(item.at, 'broken');
      else if (item.what === 'connected') this.#gaps.connected(item.at);
      else this.#gaps.progress(item.at);
    }
    if (this.open.size > 0) this.#gaps.idle(now);
    for (const { subject } of sent.slice(-MAX_NAMES)) keep(this.#subjects, subject, subject);
    if (now - this.#second.at >= 1_000) this.#endSecond(now);
  }

  figures(): Omit<Program, 'reconnects' | 'language' | 'version' | 'nodes' | 'connectedAt' | 'notWatched'> {
    return {
      name: this.name,
      total: this.#total,
      ...this.#rates,
      observedReconnects: this.#reconnects,
      subjects: [...this.#subjects.keys()],
      streams: [...this.#streams],
      consumers: [...this.#consumers.values()],
      subscriptions: [...this.#subscriptions.keys()],
      other: this.other,
      gaps: this.#gaps.all,
    };
  }

  #doubtLastAnswers(connection: number): void {
    const now = this.#pages.now();
    for (const sent of this.#pages.sent.between(now - UNPARSED_MS - TIMELY_MS, now)) {
      if (sent.connection === connection && (sent.answeredAt ?? 0) > now - UNPARSED_MS) sent.isAnswerUncertain = true;
    }
  }

  #endSecond(now: number): void {
    const { at, total, answerMs } = this.#second;
    const rate = (name: keyof Counts) => ((this.#total[name] - total[name]) * 1_000) / (now - at);
    const times = Float64Array.from(answerMs).sort();
    this.#rates = {
      perSecond: {
        published: rate('published'),
        answered: rate('answered'),
        refused: rate('refused'),
        taken: rate('taken'),
        acked: rate('acked'),
      },
      answerMs: times.length === 0 ? null : { median: times[times.length >> 1] ?? 0, worst: times.at(-1) ?? 0 },
    };
    this.#second = { at: now, total: { ...this.#total }, answerMs: [] };
  }
}

/**
 * Adds an entry and drops the oldest above `MAX_NAMES`. The map would otherwise grow without limit: subjects can
 * contain ids, and an ordered consumer has a new name each time.
 */
function keep<T>(latest: Map<string, T>, key: string, value: T): void {
  if (latest.set(key, value).size > MAX_NAMES) latest.delete(latest.keys().next().value ?? '');
}
