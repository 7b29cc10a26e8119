import { subjectMatches } from '#basics/subject/subject.ts';
import type { LossCause } from '../balance.ts';
import type { LossEvidence, PublishError } from '../explain-loss.ts';
import type { PlanLine } from '../plan.ts';
import type { Origin } from '../timing/origin.ts';
import { IdSet } from './id-set.ts';
import type { PublicationRegistry } from './publication-registry.ts';

/**
 * The maximum number of different errors that a line remembers. An error text can contain a changing number, so the
 * list would otherwise grow without end.
 */
const MAX_ERRORS = 6;

/**
 * A message that is expected on a line, and is neither handled nor lost yet. Times are milliseconds on a monotonic
 * clock.
 */
export interface Waiting {
  /** The subject with which the reader gets the message. */
  subject: string;
  expectedAt: number;
  /** The message's sequence in the line's stream; `null` while that is not known. */
  seq: number | null;
  /**
   * Set once the message should be in the line's stream, with that time in `since`. If the message is not found there,
   * it counts as lost with this `cause`. `origin` is the stream from which the line's stream copies the message, if
   * any.
   */
  expected: { since: number; cause: LossCause; origin: string | null } | null;
  /**
   * When Jetlab first saw that the stream no longer has the message, or that the consumer will no longer deliver it.
   */
  missingSince: number | null;
  /** How many instances of the reader have received the message and not yet finished it. */
  held: number;
  deliveries: number;
  /** Set for a message that a handler has sent. */
  origin: Origin | null;
  /**
   * Whether the message was stored before the line existed, and no poll has confirmed yet that the stream still has it.
   */
  isUnconfirmed: boolean;
}

/**
 * Tracks the messages of one line by their ids. Each message is either waiting, handled or lost, so the balance always
 * adds up. A message starts as waiting. If a lost message arrives after all, it goes back to waiting or handled.
 *
 * If an edit has removed this line, a message on it also counts as handled when the same reader handles that message on
 * another line. This does not apply while both lines exist, because the reader may do different work on each.
 */
export class LineLedger {
  line: PlanLine;
  isRemoved = false;
  /**
   * Whether this line's messages come from a stream's `republish`. If so, the subject on which they are republished
   * decides whether they are loss-critical, not their original subject.
   */
  isRepublished = false;
  readonly waiting = new Map<number, Waiting>();
  /**
   * The messages that the reader has handled. On a line without a consumer, a message counts as handled once the stream
   * has stored it.
   */
  readonly handled = new IdSet();
  readonly stored = new IdSet();
  readonly lost = new Map<LossCause, { ids: IdSet; critical: number }>();
  /** For each lost message that goes back to a subject with a `within`, the id of that first message. */
  readonly lostOfLimited = new Map<number, number>();
  /** The messages that the reader has handled more than once. */
  readonly repeated = new IdSet();
  /** The different errors with which streams have answered publishes for this line. */
  readonly errors: LossEvidence['errors'][number][] = [];
  /** The streams that the line's stream mirrors or sources, and from which it failed to copy some messages. */
  readonly missedOrigins = new Set<string>();
  /** For a core NATS line: whether a stand-in is subscribed. `unsubscribedAt` is when the last one unsubscribed. */
  isSubscribed = false;
  unsubscribedAt = -Infinity;
  /** The time at which the user's program stopped being this line's reader; `Infinity` while it still is. */
  ownReaderUntil = -Infinity;
  /**
   * The core NATS messages sent while the user's program was the reader. Jetlab cannot see whether they arrived.
   */
  readonly unobserved = new IdSet();
  /** The number of handled messages that no stand-in has sent. */
  foreign = 0;
  /**
   * The messages that the stream has removed without that counting as a loss. Used only on the line that tracks the
   * messages that no consumer gets.
   */
  readonly #released = new IdSet();
  readonly #publications: PublicationRegistry<LineLedger>;

  constructor(line: PlanLine, publications: PublicationRegistry<LineLedger>) {
    this.line = line;
    this.#publications = publications;
  }

  get hasOwnReader(): boolean {
    return this.ownReaderUntil === Infinity;
  }

  get lostCount(): number {
    return [...this.lost.values()].reduce((sum, { ids }) => sum + ids.size, 0);
  }

  get sent(): number {
    return this.handled.size + this.waiting.size + this.lostCount;
  }

  /** Whether the line's consumer gets a message with this subject in its stream. */
  takes(subject: string): boolean {
    const filters = this.line.consumer?.filters ?? [];
    return filters.length === 0 || filters.some((filter) => subjectMatches(subject, filter));
  }

  knows(id: number): boolean {
    return this.waiting.has(id) || this.handled.has(id) || this.causeOf(id) !== null;
  }

  sharesReader(other: LineLedger): boolean {
    return this.line.readers.some((reader) => other.line.readers.includes(reader));
  }

  /**
   * Adds a message to `waiting`, unless it is already waiting, handled or lost. Returns its entry in `waiting`, if it
   * has one.
   */
  expect(id: number, subject: string, now: number): Waiting | undefined {
    const known = this.waiting.get(id);
    if (known !== undefined || this.handled.has(id) || this.causeOf(id) !== null) return known;
    const waiting: Waiting = {
      subject,
      expectedAt: now,
      seq: null,
      expected: null,
      missingSince: null,
      held: 0,
      deliveries: 0,
      origin: null,
      isUnconfirmed: false,
    };
    this.waiting.set(id, waiting);
    this.#publications.add(id, this);
    return waiting;
  }

  /**
   * Marks the line as removed by an edit, and calls `handOver` for its waiting messages. Messages that the reader has
   * already received stay on this line, because the reader still finishes them.
   */
  remove(): void {
    this.isRemoved = true;
    this.isSubscribed = false;
    for (const [id, { held }] of this.waiting) if (held === 0) this.handOver(id);
  }

  /**
   * Moves a waiting message to the line that replaces this one after an edit. If there is no such line, the message is
   * lost.
   */
  handOver(id: number): void {
    const isSuccessor = (other: LineLedger): boolean =>
      !other.isRemoved && other.line.consumer !== null && (other.sharesReader(this) || this.line.readers.length === 0);
    const next = this.#others(id).find((other) => isSuccessor(other) && other.waiting.has(id));
    const waiting = next?.waiting.get(id);
    if (waiting === undefined) return this.lose(id, 'line-removed');
    // Mark the message as confirmed on the new line. It was expected before the edit, so it must count as lost if the
    // stream no longer has it. An unconfirmed message would be withdrawn without counting as a loss.
    waiting.isUnconfirmed = false;
    this.withdraw(id);
  }

  /** Removes a waiting message without counting it as lost, because it should not be expected on this line. */
  withdraw(id: number): void {
    if (this.waiting.delete(id)) this.stored.delete(id);
  }

  handle(id: number): void {
    if (this.handled.has(id)) return this.repeated.add(id);
    if (!this.waiting.delete(id)) this.forgetLoss(id);
    this.handled.add(id);
    this.#publications.add(id, this);
    let isRepeated = false;
    for (const other of this.#publications.linesOf(id)) {
      if (other === this || (!other.isRemoved && other.lost.size === 0) || !other.sharesReader(this)) continue;
      const cause = other.causeOf(id);
      if (cause === null) isRepeated ||= other.isRemoved && other.handled.has(id);
      else if (other.isRemoved || cause === 'line-removed') {
        other.forgetLoss(id);
        other.handled.add(id);
      }
    }
    if (isRepeated) this.repeated.add(id);
  }

  /**
   * Records that the stream has removed a message that no consumer reads. The message counts as lost, unless another
   * line has it or its subject's `keep` allows the removal.
   */
  release(id: number, cause: 'limit' | 'replaced', ageMs: number): void {
    if (!this.handled.has(id) || this.#released.has(id)) return;
    const { keep = 'forever' } = this.#publications.publicationOf(id) ?? {};
    const isExpired = keep === 'last' ? cause === 'replaced' : ageMs >= (keep === 'forever' ? Infinity : keep);
    if (isExpired || this.#others(id).some((other) => other.knows(id) && !other.#released.has(id))) {
      this.#released.add(id);
      return;
    }
    this.handled.delete(id);
    this.expect(id, '', 0);
    this.lose(id, cause);
  }

  /**
   * Call this for a waiting message that the stream no longer has. Counts the message as lost, unless another stream
   * has copied it. `copies` are the lines of the streams that mirror or source this stream; pass none if this line has
   * a consumer.
   */
  loseUnlessCopied(id: number, cause: LossCause, copies: readonly LineLedger[]): void {
    if (!copies.some((copy) => copy.knows(id) && !copy.#released.has(id))) return this.lose(id, cause);
    this.handle(id);
    this.#released.add(id);
  }

  noteError(stream: string, error: PublishError): void {
    const isKnown = this.errors.some((known) => known.stream === stream && known.text === error.text);
    if (!isKnown && this.errors.length < MAX_ERRORS) this.errors.push({ ...error, stream });
  }

  /** Counts a waiting message as lost. */
  lose(id: number, cause: LossCause): void {
    const { origin } = this.waiting.get(id) ?? {};
    if (!this.waiting.delete(id)) return;
    const isHandled = (other: LineLedger): boolean => other.sharesReader(this) && other.handled.has(id);
    if ((this.isRemoved || cause === 'line-removed') && this.#others(id).some(isHandled)) return this.handled.add(id);
    let loss = this.lost.get(cause);
    if (loss === undefined) this.lost.set(cause, (loss = { ids: new IdSet(), critical: 0 }));
    loss.ids.add(id);
    const firstId = origin?.firstId ?? id;
    const isLimited = typeof this.#publications.publicationOf(firstId)?.withinMs === 'number';
    // A caller asks again, and a watch needs only the newest value.
    if (isLimited && !origin?.awaitedBy.length && cause !== 'replaced') this.lostOfLimited.set(id, firstId);
    if (this.#isCritical(id)) loss.critical += 1;
  }

  /** Removes a message from the lost messages. The caller must then call `expect` or `handle` for it. */
  forgetLoss(id: number): void {
    this.lostOfLimited.delete(id);
    for (const loss of this.lost.values()) if (loss.ids.delete(id) && this.#isCritical(id)) loss.critical -= 1;
  }

  /** Why the message is lost; `null` if it is not. */
  causeOf(id: number): LossCause | null {
    for (const [cause, { ids }] of this.lost) if (ids.has(id)) return cause;
    return null;
  }

  #isCritical(id: number): boolean {
    const publication = this.#publications.publicationOf(id);
    const { isCritical, subjects } = this.line;
    if (this.isRepublished || publication === undefined) return isCritical;
    // A message of a subject that is not loss-critical still counts as critical if a mapping has redirected it to a
    // loss-critical line.
    return (
      publication.isCritical ||
      (isCritical && publication.element.startsWith('subject ') && !subjects.includes(publication.name))
    );
  }

  #others(id: number): LineLedger[] {
    return [...this.#publications.linesOf(id)].filter((other) => other !== this);
  }
}
