import type { LossCause } from '../balance.ts';
import { isLimit, LIMITS, type PlanStream } from '../plan.ts';
import { IdSet } from './id-set.ts';
import type { LineLedger, Waiting } from './line-ledger.ts';
import { NewestValues } from './newest-values.ts';

/** How long a message must stay missing before it counts as lost, because it may be on its way to the reader. */
const GRACE_MS = 900;
/** How many of a stream's newest messages `StreamLedger` remembers by sequence. */
const MAX_INDEXED = 300_000;

/**
 * The longest expected delay from when a stream stores a message until Jetlab learns the message's sequence. For a
 * stream with `max_age`, it is added to the measured age of a removed message.
 */
const MAX_INDEX_DELAY_MS = 1_000;

/** The state of a stream and its consumers, as returned by one poll. */
export interface StreamReading {
  askedAt: number;
  firstSeq: number;
  lastSeq: number;
  /** The sequences between the first and the last that the stream no longer has. */
  deleted: ReadonlySet<number>;
  /** For each consumer that responded to the poll, the sequence up to which it will deliver no more messages. */
  doneUpTo: ReadonlyMap<string, number>;
}

/** Tracks which message has which sequence in one stream, and the lines on which the stream's messages are expected. */
export class StreamLedger {
  stream: PlanStream;
  /** The lines of the stream's consumers. */
  lines: LineLedger[] = [];
  /** The line for the messages that no consumer gets. */
  rest: LineLedger | null = null;
  /** The streams that mirror or source this one. */
  copies: StreamLedger[] = [];
  /** The highest sequence that the stream is known to have assigned. */
  lastSeq = 0;
  /** Increases each time the stream loses its messages and restarts its sequence numbers. */
  generation = 0;
  /** The time of the last poll for which Jetlab has identified every message in the stream. */
  indexedAt = -Infinity;
  /** The last time at which this stream was known to have copied every message of its mirror or source origins. */
  copiedAt = -Infinity;
  /**
   * Whether the stream has removed unread messages that the ledger had already forgotten because of `MAX_INDEXED`.
   * Jetlab cannot tell whether such removals are losses.
   */
  hasUnfollowedRemovals = false;
  /**
   * The limits, such as `max_bytes`, that Jetlab has seen the stream reach, and that therefore caused it to remove
   * messages.
   */
  readonly reachedLimits = new Set<string>();
  /** Maps each sequence to its message; the value is `null` if no stand-in has sent the message. */
  readonly #index = new Map<number, { id: number; subject: string; at: number } | null>();
  #newest = new NewestValues();
  /** The lowest sequence of an unread message that was dropped from `#index` while the stream still had it. */
  #unfollowedFrom = Infinity;
  #indexedUpTo = 0;
  #trimmedUpTo = 0;
  /**
   * The sequences that the stream removed before Jetlab could read them. A late ack or a delivery can still identify
   * such a message.
   */
  #missed = new IdSet();

  constructor(stream: PlanStream) {
    this.stream = stream;
    this.#indexedUpTo = this.#trimmedUpTo = this.#seqBeforeFirst;
  }

  get allLines(): LineLedger[] {
    return this.rest === null ? this.lines : [...this.lines, this.rest];
  }

  /** Returns the lines on which a stored message with this subject is expected. */
  linesFor(subject: string): LineLedger[] {
    const lines = this.lines.filter((line) => line.takes(subject));
    return lines.length > 0 || this.rest === null ? lines : [this.rest];
  }

  idAt(seq: number): number | null {
    return this.#index.get(seq)?.id ?? null;
  }

  /** Records that the stream has stored a message. Returns `false` if that was already known. */
  locate(seq: number, id: number, subject: string, now: number): boolean {
    const known = this.#index.get(seq);
    if (known?.id === id) return false;
    if (known !== undefined) this.restart(now);
    this.lastSeq = Math.max(this.lastSeq, seq);
    this.#missed.delete(seq);
    const isIndexed = seq > this.#trimmedUpTo;
    if (isIndexed) this.#index.set(seq, { id, subject, at: now });
    if (isIndexed) this.#newest.add(this.stream, subject, seq);
    const lines = this.linesFor(subject);
    const isNews = isIndexed || lines.some((line) => !line.stored.has(id));
    for (const line of lines) {
      if (!line.stored.has(id) || line.causeOf(id) === 'node-lost') line.forgetLoss(id);
      const waiting = line.expect(id, subject, now);
      line.stored.add(id);
      if (waiting === undefined) continue;
      Object.assign(waiting, { seq, expected: null, missingSince: null });
      // On `rest`, the line for messages that no consumer gets, a stored message counts as handled. With interest
      // retention, wait for a poll to show whether the stream has kept the message.
      if (line !== this.rest || this.#keepsByInterest) continue;
      line.handle(id);
      if (!isIndexed) this.#release(seq, { id, subject, at: now }, now);
    }
    return isNews;
  }

  /** Records a sequence whose message no stand-in has sent. */
  markForeign(seq: number): void {
    if (seq > this.#trimmedUpTo && !this.#index.has(seq)) this.#index.set(seq, null);
  }

  /** Records that the stream had already removed this sequence when Jetlab tried to read it. */
  markGone(seq: number): void {
    if (!this.#index.has(seq)) this.#missed.add(seq);
  }

  /**
   * Forgets all sequences, because the stream has restarted its numbering. Each stored message that is not found again
   * counts as `node-lost`.
   */
  restart(now: number): void {
    const { rest } = this;
    for (const message of this.#index.values()) {
      if (message !== null && rest?.handled.delete(message.id)) rest.expect(message.id, message.subject, now);
    }
    for (const line of this.allLines) {
      for (const [id, waiting] of line.waiting) {
        if (!line.stored.has(id)) continue;
        Object.assign(waiting, { seq: null, expected: { since: now, cause: 'node-lost', origin: null } });
      }
    }
    this.#index.clear();
    this.lastSeq = 0;
    this.#indexedUpTo = this.#trimmedUpTo = this.#seqBeforeFirst;
    this.#newest = new NewestValues();
    this.#unfollowedFrom = Infinity;
    this.#missed = new IdSet();
    this.generation += 1;
  }

  /**
   * Makes a line expect the already stored messages that match its filters. Used when a consumer is new or its filters
   * change.
   */
  expectStored(line: LineLedger, isWanted: (id: number, subject: string) => boolean, now: number): void {
    for (const [seq, message] of this.#index) {
      if (message === null || !line.takes(message.subject) || !isWanted(message.id, message.subject)) continue;
      if (line.causeOf(message.id) === 'line-removed') line.forgetLoss(message.id);
      const waiting = line.expect(message.id, message.subject, now);
      if (waiting === undefined) continue;
      Object.assign(waiting, { seq, isUnconfirmed: true });
      line.stored.add(message.id);
    }
  }

  /** Adds `max_msgs` or `max_bytes` to `reachedLimits` if a poll shows that the stream has reached that limit. */
  noteFill({ messages, bytes }: { messages: number; bytes: number }): void {
    const { discard, max_msgs: maxMsgs, max_bytes: maxBytes } = this.stream.config;
    if (discard === 'new' || messages === 0) return;
    if (isLimit(maxMsgs) && messages >= maxMsgs) this.reachedLimits.add('max_msgs');
    // Count the stream as full within two average messages of `max_bytes`. A full stream stays below the limit by up to
    // one message, and that message can be larger than the average.
    if (isLimit(maxBytes) && bytes + (2 * bytes) / messages > maxBytes) this.reachedLimits.add('max_bytes');
  }

  /** Returns up to `max` sequences that the stream has, and whose messages must be read to identify them. */
  unidentified({ askedAt, firstSeq, lastSeq, deleted }: StreamReading, max: number): number[] {
    const unknown: number[] = [];
    for (let seq = this.#indexedUpTo + 1; seq <= lastSeq && unknown.length < max; seq += 1) {
      if (seq < firstSeq || deleted.has(seq)) this.markGone(seq);
      else if (!this.#index.has(seq) && !this.#missed.has(seq)) unknown.push(seq);
      if (unknown.length === 0) this.#indexedUpTo = seq;
    }
    if (unknown.length === 0) this.indexedAt = askedAt;
    return unknown;
  }

  /**
   * Compares the waiting messages with one poll of the stream. Decides the outcome of each message that the stream no
   * longer has, or that its consumer will no longer deliver.
   */
  audit(reading: StreamReading): void {
    this.lastSeq = Math.max(this.lastSeq, reading.lastSeq);
    for (const line of this.allLines) {
      const doneUpTo = reading.doneUpTo.get(line.line.consumer?.name ?? '') ?? 0;
      for (const [id, waiting] of line.waiting) {
        if (waiting.held > 0) continue;
        if (waiting.seq === null) this.#auditExpected(line, id, waiting);
        else if (waiting.seq <= reading.lastSeq && waiting.expectedAt < reading.askedAt) {
          const isGone = waiting.seq < reading.firstSeq || reading.deleted.has(waiting.seq);
          this.#auditStored(line, id, waiting, { askedAt: reading.askedAt, isGone, isPassed: waiting.seq <= doneUpTo });
        }
      }
    }
    const upTo = Math.min(this.#indexedUpTo, Math.max(reading.firstSeq - 1, reading.lastSeq - MAX_INDEXED));
    if (this.rest?.handled.size)
      for (const seq of reading.deleted) this.#release(seq, this.#index.get(seq), reading.askedAt);
    while (this.#trimmedUpTo < upTo) {
      const seq = (this.#trimmedUpTo += 1);
      const message = this.#index.get(seq);
      this.#index.delete(seq);
      if (!message) continue;
      const maxAge = this.stream.config['max_age'];
      if (
        seq < reading.firstSeq &&
        isLimit(maxAge) &&
        reading.askedAt - message.at + MAX_INDEX_DELAY_MS >= maxAge / 1e6
      )
        this.reachedLimits.add('max_age');
      if (seq < reading.firstSeq) this.#release(seq, message, reading.askedAt);
      else if (this.rest?.handled.has(message.id)) this.#unfollowedFrom = Math.min(this.#unfollowedFrom, seq);
      this.#newest.forget(message.subject, seq);
    }
    this.hasUnfollowedRemovals ||= reading.firstSeq > this.#unfollowedFrom;
  }

  /** Decides whether the stream's removal of a message that no consumer reads counts as a loss. */
  #release(seq: number, message: { id: number; subject: string; at: number } | null | undefined, now: number): void {
    if (!message || !this.rest?.handled.has(message.id)) return;
    const isReplaced = this.#newest.isReplaced(this.stream, message.subject, seq) || this.#onlyReplaces;
    // A bucket is meant to replace its values. Give a replaced value an infinite age, so that its removal does not
    // count as a loss.
    const ageMs =
      isReplaced && this.stream.kind !== 'stream'
        ? Infinity
        : now - message.at + (isLimit(this.stream.config['max_age']) ? MAX_INDEX_DELAY_MS : 0);
    this.rest.release(message.id, isReplaced ? 'replaced' : 'limit', ageMs);
  }

  get #seqBeforeFirst(): number {
    const first = this.stream.config['first_seq'];
    return isLimit(first) ? first - 1 : 0;
  }

  /** Whether the stream removes a message only when a newer message on the same subject replaces it. */
  get #onlyReplaces(): boolean {
    const { kind, config } = this.stream;
    // With `discard: new`, `max_msgs` and `max_bytes` remove nothing, because a full stream refuses new messages
    // instead.
    const others = config['discard'] === 'new' ? ['max_age'] : ['max_age', 'max_msgs', 'max_bytes'];
    const replaces = kind === 'object bucket' || isLimit(config['max_msgs_per_subject']);
    return replaces && !others.some((field) => isLimit(config[field]));
  }

  get #hasLimits(): boolean {
    const { kind, config } = this.stream;
    return kind !== 'stream' || LIMITS.some((field) => isLimit(config[field]));
  }

  get #keepsByInterest(): boolean {
    return this.stream.config['retention'] === 'interest';
  }

  #auditExpected(line: LineLedger, id: number, { expected, subject, expectedAt }: Waiting): void {
    if (expected === null) return;
    const { origin, since, cause } = expected;
    if ((origin === null ? this.indexedAt : this.copiedAt) < since + GRACE_MS) return;
    if (cause === 'node-lost') return this.#loseRemoved(line, id, cause);
    if (cause !== 'not-copied') return line.lose(id, this.#missed.size === 0 ? cause : 'unconfirmed');
    // Decide whether the missing message was never copied, or was copied and then removed. Both can leave a gap in a
    // mirror's sequences. So assume a removal only if there is a gap and the stream has limits or interest retention.
    if (this.#missed.size === 0 || !(this.#hasLimits || this.#keepsByInterest || this.reachedLimits.size > 0)) {
      if (origin !== null) line.missedOrigins.add(origin);
      return line.lose(id, cause);
    }
    // Assume that this stream copied the message, which its origin has acked, and removed the copy between two polls.
    line.stored.add(id);
    if (line !== this.rest || this.#keepsByInterest)
      return this.#loseRemoved(line, id, this.#removalCause(line, subject, Infinity));
    line.handle(id);
    this.#release(0, { id, subject, at: expectedAt }, this.indexedAt);
  }

  #auditStored(
    line: LineLedger,
    id: number,
    waiting: Waiting,
    { askedAt, isGone, isPassed }: { askedAt: number; isGone: boolean; isPassed: boolean },
  ): void {
    if (isGone && waiting.isUnconfirmed) return line.withdraw(id);
    waiting.isUnconfirmed = false;
    if (!isGone && !isPassed) {
      waiting.missingSince = null;
      if (line === this.rest) line.handle(id);
      return;
    }
    waiting.missingSince ??= askedAt;
    if (askedAt - waiting.missingSince < GRACE_MS) return;
    const config = line.line.consumer?.config ?? {};
    const isRemovedByAck = (this.stream.config['retention'] ?? 'limits') !== 'limits';
    // If the user's program was the reader and the consumer has moved past the message, count the message as handled.
    // Either Jetlab missed the ack, or the consumer uses no acks.
    if (isPassed && waiting.expectedAt < line.ownReaderUntil && (!isGone || isRemovedByAck)) line.handle(id);
    else if (isGone) this.#loseRemoved(line, id, this.#removalCause(line, waiting.subject, waiting.seq ?? Infinity));
    else if (waiting.deliveries > 0) line.lose(id, isLimit(config['max_deliver']) ? 'max-deliver' : 'handler-failed');
    else line.lose(id, config['ack_policy'] === 'none' ? 'disconnected' : 'skipped');
  }

  #loseRemoved(line: LineLedger, id: number, cause: LossCause): void {
    const copies = line === this.rest ? this.copies.flatMap(({ allLines }) => allLines) : [];
    line.loseUnlessCopied(id, cause, copies);
  }

  #removalCause(line: LineLedger, subject: string, seq: number): LossCause {
    if (this.#keepsByInterest && line === this.rest) return 'no-interest';
    if (this.#onlyReplaces || this.#newest.isReplaced(this.stream, subject, seq)) return 'replaced';
    return this.#hasLimits ? 'limit' : 'node-lost';
  }
}
