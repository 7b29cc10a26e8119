import type { Frame, FrameAction } from '#broker/cluster/link/index.ts';
import { framesOf } from '../call/call-buffer.ts';
import { frameOf } from '../call/read/call-reader.ts';
import type { CallRecord } from '../call/record.ts';
import { idIn } from './hash.ts';
import { isPublish } from './ledger-entries.ts';
import { refusalOf } from './refusal.ts';
import type { TapParts } from './tap-parts.ts';
import { takeTrip, type SetTrip } from './trips.ts';

/** Applies the trips of a program to the frames of one of its connections. */
export class TripStage {
  readonly #parts: TapParts;
  /** One function for each ack that is being delayed. Calling it sends the ack. */
  readonly #delayed = new Set<() => void>();
  /** The delivery that a trip is holding back from the program. */
  #slow: { frame: Frame; call: CallRecord; by: SetTrip } | null = null;

  constructor(parts: TapParts) {
    this.#parts = parts;
  }

  /** Whether the frame is a delivery that has been held back for long enough. */
  releases(frame: Frame): boolean {
    if (this.#slow?.frame !== frame) return false;
    const { call, by } = this.#slow;
    this.#slow = null;
    hit(by, call.note({ isWithheld: false }));
    this.#parts.arrived(call);
    return true;
  }

  sendDelayed(): void {
    for (const send of this.#delayed) send();
  }

  /** Remembers the id of a message for the proof of a trip, because the log may not keep its frame. */
  noteId(call: CallRecord, { bytes, headersAt, payloadAt }: Frame): void {
    const messageId = call.page === null ? idIn(bytes.toString('utf8', headersAt, payloadAt)) : null;
    if (messageId !== null) call.note({ messageId });
  }

  publish(call: CallRecord, frame: Frame, trips: readonly SetTrip[]): FrameAction {
    const lost = takeTrip(trips, ['program.lose-publish'], call);
    if (lost !== null) return this.#drop(lost, call);
    const { reader, log, connection, insert, arrived } = this.#parts;
    const message = { subject: call.subject, reply: call.outcome === 'waiting' ? frame.reply : null };
    const context = { sid: reader.sidFor(message.reply ?? ''), stream: reader.lastStream };
    const by = takeTrip(trips, ['program.refuse'], call, ({ how }) => refusalOf(how, message, context) !== null);
    const refusal = by && frameOf(Buffer.from(refusalOf(by.trip.how, message, context) ?? ''));
    if (!by || !refusal) return 'pass';
    hit(by, call);
    insert(refusal.bytes);
    if (refusal.isMessage) reader.received(refusal);
    else
      log
        .end(call, by.trip.how === 'permission' ? 'denied' : 'refused', refusal)
        .note({ text: refusal.arguments.slice(1, -1) });
    arrived(call);
    // nats-server closes the connection after a max_payload error, so the link does too when it fakes that error.
    if (by.trip.how === 'max-payload') queueMicrotask(() => connection.end());
    return 'drop';
  }

  ack(call: CallRecord, trips: readonly SetTrip[]): FrameAction {
    const by = call.outcome === 'acked' ? takeTrip(trips, ['program.lose-delivery-ack', 'program.cut'], call) : null;
    return by === null ? 'pass' : this.#drop(by, call);
  }

  /** Decides on a delivery, or on the ack of a publish. */
  toProgram(call: CallRecord, frame: Frame, trips: readonly SetTrip[]): FrameAction {
    if (call.isDelivery) return this.#delivery(call, frame, trips);
    if (call.outcome !== 'stored' || !isPublish(call)) return 'pass';
    const by = takeTrip(trips, ['program.lose-ack', 'program.delay-ack', 'program.cut'], call);
    if (by === null) return 'pass';
    call.endedAt = null;
    if (by.trip.kind !== 'program.delay-ack') return this.#drop(by, call);
    this.#delay(frame, call, by, by.trip.delayMs);
    return 'drop';
  }

  #delivery(call: CallRecord, frame: Frame, trips: readonly SetTrip[]): FrameAction {
    const by = takeTrip(trips, ['program.lose-delivery', 'program.slow-delivery'], call);
    if (by === null) return 'pass';
    call.note({ isWithheld: true });
    if (by.trip.kind === 'program.lose-delivery') return this.#drop(by, call);
    this.#slow = { frame, call, by };
    return by.trip.delayMs;
  }

  /** Delays only this ack, as a slow leader would. Other traffic on the connection is not held up. */
  #delay({ bytes, start, end }: Frame, call: CallRecord, by: SetTrip, ms: number): void {
    const { log, client, insert, arrived } = this.#parts;
    const ack = Buffer.from(bytes.subarray(start, end));
    const send = (): void => {
      if (!this.#delayed.delete(send)) return;
      hit(by, call);
      if (client.closedAt !== null) return;
      insert(ack);
      call.endedAt = log.clock.now();
      log.touch(call);
      arrived(call);
    };
    this.#delayed.add(send);
    setTimeout(send, ms).unref();
  }

  #drop(by: SetTrip, call: CallRecord): 'drop' {
    hit(by, call);
    // The reset is deferred until the current chunk has been written, so that the data before this frame still passes.
    if (by.trip.kind === 'program.cut') queueMicrotask(() => this.#parts.connection.reset());
    return 'drop';
  }
}

/** A message from before the trip was set has its id only in the log. */
function hit(by: SetTrip, call: CallRecord): void {
  by.hit(call, call.rare?.messageId ?? idIn(framesOf(call)[0]?.headers.toString() ?? ''));
}
