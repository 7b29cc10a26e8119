import { isAckSubject, readAckSubject } from '#domain/consumer/ack-subject.ts';
import type { Sent, Delivery } from '#domain/program/ledger.ts';
import { FrameFilter, type Connection, type FrameAction, type Frame } from '../link/index.ts';
import { describe } from './describe.ts';
import type { ProgramStats } from './program-stats.ts';
import { Subscriptions } from './subscriptions.ts';
import { takeTrip, type SetTrip } from './trips.ts';
import { answerIn, deniedIn, nakDelayIn, ownSubjectOf, pullIn, refusalOf, replyIn } from './wire.ts';

/**
 * Observes one connection of a program, records its traffic in the program's stats, and applies its trips.
 *
 *     program ──► up:   PUB, HPUB: a publish, an ack, a request for messages ──► server
 *             ◄── down: MSG, HMSG: a delivery, an answer;  -ERR              ◄──
 */
export class Tap {
  readonly #stats: ProgramStats;
  readonly #connection: Connection;
  readonly #number: number;
  readonly #subscriptions: Subscriptions;
  /** One function for each ack that is being delayed. Calling it sends the ack. */
  readonly #late = new Set<() => void>();
  #down: FrameFilter | null = null;
  /** The delivery that a trip is holding back from the program. */
  #slow: { frame: Frame; taken: Delivery; by: SetTrip } | null = null;

  constructor(stats: ProgramStats, connection: Connection, number: number) {
    this.#stats = stats;
    this.#connection = connection;
    this.#number = number;
    this.#subscriptions = new Subscriptions(stats);
    const isFiltering = () => stats.trips.some(({ left }) => left > 0);
    connection.setTaps({
      up: (out) =>
        new FrameFilter(out, { isFiltering, decide: (frame, canChange) => this.#fromProgram(frame, canChange) }),
      down: (out) =>
        (this.#down = new FrameFilter(out, { isFiltering, decide: (...asked) => this.#fromServer(...asked) })),
    });
  }

  close(): void {
    for (const send of this.#late) send();
    this.#connection.setTaps(null);
  }

  #fromProgram(frame: Frame, canChange: boolean): FrameAction {
    const { verb, words } = frame;
    const subject = words[1] ?? '';
    if (verb === 'SUB') this.#subscriptions.subscribed(subject, words.at(-1) ?? '');
    if (verb !== 'PUB' && verb !== 'HPUB') return 'pass';
    const trips = canChange ? this.#stats.trips : [];
    if (isAckSubject(subject)) return this.#ack(subject, frame, trips);
    if (subject.startsWith('$JS.')) {
      this.#stats.pulls(pullIn(subject));
      this.#subscriptions.asks(subject, frame.reply);
    }
    const own = this.#subscriptions.replies(subject) ? null : ownSubjectOf(subject);
    // The ping of a fast batch (reply subject `….4.$FI`) is not recorded as a publish: it only asks for a flow ack.
    return own === null || frame.reply?.endsWith('.4.$FI') ? 'pass' : this.#publish(frame, own, trips);
  }

  #fromServer(frame: Frame, canChange: boolean): FrameAction {
    if (frame.verb === '-ERR') this.#stats.denied(this.#number, deniedIn(frame));
    if (frame.verb !== 'MSG' && frame.verb !== 'HMSG') return 'pass';
    const trips = canChange ? this.#stats.trips : [];
    return frame.reply === null ? this.#answer(frame, trips) : this.#delivery(frame, frame.reply, trips);
  }

  #publish(frame: Frame, subject: string, trips: readonly SetTrip[]): FrameAction {
    // Expects no response for a message in the middle of a fast batch (`….1.$FI`), although it has a reply subject.
    const reply = frame.reply?.endsWith('.1.$FI') ? null : frame.reply;
    const sent = this.#stats.published(this.#number, describe(frame, subject, this.#stats.mayMark()), reply);
    if (trips.length === 0) return 'pass';
    const lost = takeTrip(trips, ['program.lose-publish'], sent);
    lost?.hit(sent);
    return lost !== null || this.#refuses(sent, trips) ? 'drop' : 'pass';
  }

  #refuses(sent: Sent, trips: readonly SetTrip[]): boolean {
    const refusalContext = { sid: this.#subscriptions.sidFor(sent), stream: this.#stats.lastStream ?? '' };
    const by = takeTrip(trips, ['program.refuse'], sent, ({ how }) => refusalOf(how, sent, refusalContext) !== null);
    const refusal = by && refusalOf(by.trip.how, sent, refusalContext);
    if (!by || !refusal) return false;
    by.hit(sent);
    this.#down?.insert(refusal.frame);
    this.#stats.answered(Object.assign(sent, { answer: 'refused', reason: refusal.reason }));
    // nats-server closes the connection after a max_payload error, so the link does too when it fakes that error.
    if (by.trip.how === 'max-payload') queueMicrotask(() => this.#connection.end());
    return true;
  }

  #answer(frame: Frame, trips: readonly SetTrip[]): FrameAction {
    const [, subject = '', sid = ''] = frame.words;
    const sent = this.#stats.waitingFor(subject);
    if (sent === undefined) return this.#other(frame);
    const reported = answerIn(frame);
    // Keeps waiting for the ack of a fast batch's commit, because a flow ack can arrive first on the same subject.
    if (reported.answer === 'service' && sent.batch !== null && sent.batch.role !== 'member') {
      this.#stats.keepWaiting(sent);
      return 'pass';
    }
    Object.assign(sent, reported);
    this.#subscriptions.answeredOn(subject, sid);
    const kinds = ['program.lose-ack', 'program.delay-ack', 'program.cut'] as const;
    const by = sent.answer === 'stored' ? takeTrip(trips, kinds, sent) : null;
    if (by === null) {
      this.#stats.answered(sent);
      return 'pass';
    }
    if (by.trip.kind === 'program.delay-ack') this.#sendLate(frame, sent, by, by.trip.delayMs);
    else this.#drop(by, sent);
    return 'drop';
  }

  #other(frame: Frame): FrameAction {
    this.#subscriptions.received(frame);
    return 'pass';
  }

  /** Delays only this ack, as a slow leader would. Other traffic on the connection is not held up. */
  #sendLate({ bytes, start, end }: Frame, sent: Sent, by: SetTrip, ms: number): void {
    const ack = Buffer.from(bytes.subarray(start, end));
    const send = (): void => {
      if (!this.#late.delete(send)) return;
      by.hit(sent);
      if (!this.#stats.isOpen(this.#number)) return;
      this.#down?.insert(ack);
      this.#stats.answered(sent);
    };
    this.#late.add(send);
    setTimeout(send, ms).unref();
  }

  #delivery(frame: Frame, reply: string, trips: readonly SetTrip[]): FrameAction {
    if (this.#slow?.frame === frame) {
      this.#slow.by.hit(this.#slow.taken);
      this.#stats.arrived(this.#slow.taken);
      this.#slow = null;
      return 'pass';
    }
    const delivery = readAckSubject(reply);
    if (delivery === null) return this.#other(frame);
    const described = describe(frame, frame.words[1] ?? '', this.#stats.mayMark());
    const taken = this.#stats.delivered(this.#number, described, delivery, reply);
    const by = takeTrip(trips, ['program.lose-delivery', 'program.slow-delivery'], taken);
    if (by?.trip.kind === 'program.slow-delivery') {
      this.#slow = { frame, taken, by };
      return by.trip.delayMs;
    }
    if (by === null) this.#stats.arrived(taken);
    else this.#drop(by, taken);
    return by === null ? 'pass' : 'drop';
  }

  #ack(subject: string, frame: Frame, trips: readonly SetTrip[]): FrameAction {
    const taken = this.#stats.replied(subject, replyIn(frame));
    if (taken?.reply === 'nak') taken.nakDelayMs = nakDelayIn(frame);
    const by = taken?.reply === 'ack' ? takeTrip(trips, ['program.lose-delivery-ack', 'program.cut'], taken) : null;
    if (by && taken) this.#drop(by, taken);
    return by === null ? 'pass' : 'drop';
  }

  #drop(by: SetTrip, message: Sent | Delivery): void {
    by.hit(message);
    // The reset is deferred until the current chunk has been written, so that the data before this frame still passes.
    if (by.trip.kind === 'program.cut') queueMicrotask(() => this.#connection.reset());
  }
}
