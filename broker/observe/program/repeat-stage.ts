import { randomUUID } from 'node:crypto';
import { readAckSubject } from '#basics/nats/ack-subject.ts';
import { apiSubjects } from '#basics/nats/api-subjects.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import type { Frame, FrameAction } from '#broker/cluster/link/index.ts';
import { frameOf } from '../call/read/call-reader.ts';
import type { Subscription } from '../call/read/subscriptions.ts';
import { ackIn, batchIn, statusIn } from '../call/read/wire.ts';
import type { CallRecord, Consumer } from '../call/record.ts';
import type { TapParts } from './tap-parts.ts';

/** A message that the link is to deliver again. */
export interface Repeat {
  subject: string;
  headers: Buffer;
  payload: Buffer;
  /** For a delivery, what its ack subject said. For a core message, whether it asked for a reply. */
  was: { attempt: number; streamSeq: number; storedAt: number } | { isRequest: boolean };
}

/** A real delivery that waits in the link for a pull. */
interface Held {
  consumer: Consumer;
  frameFor: (sid: string) => Buffer;
}

/** How long after an UNSUB the deliveries that the server had sent can still arrive. */
const IN_TRANSIT_MS = 2_000;

/** Tells the ack subjects of repeats from each other, and from the real one. */
let repeats = 0;

/**
 * Delivers a message again on one connection, without the server. The answer to it does not pass.
 *
 * A client counts the messages that it has pulled. So a repeat is one of an open pull, and the next pull on that
 * subscription is passed on with one message less. The server still fills the pull. A client would discard a delivery
 * that it no longer expects, so the link holds it for the next pull.
 */
export class RepeatStage {
  readonly #parts: TapParts;
  /** The reply subjects of repeats. */
  readonly #replies = new Set<string>();
  /** How many messages more than the client believes the server still owes to a subscription. */
  readonly #surplus = new Map<string, number>();
  readonly #held = new Set<Held>();
  readonly #waiting = new Set<{ consumer: Consumer; repeat: Repeat; onDone: (call: CallRecord) => void }>();

  constructor(parts: TapParts) {
    this.#parts = parts;
  }

  /** Whether it may drop frames. */
  get isActive(): boolean {
    return this.#replies.size + this.#surplus.size + this.#held.size + this.#waiting.size > 0;
  }

  /** Delivers at once if the connection has a subscription for the message. Returns the new call, or else `null`. */
  deliver(repeat: Repeat, consumer: Consumer | null): CallRecord | null {
    const { reader } = this.#parts;
    // As from a server, each subscription that matches gets a core message.
    const subscriptions = consumer
      ? [reader.inboxFor(consumer) ?? []].flat()
      : [...reader.subscriptions.all].filter(
          ({ isInbox, call }) => !isInbox && subjectMatches(repeat.subject, call.subject),
        );
    return subscriptions.map((subscription) => this.#write(repeat, consumer, subscription))[0] ?? null;
  }

  /** Delivers with the next pull of the consumer. Returns the function that gives that up. */
  deliverLater(repeat: Repeat, consumer: Consumer, onDone: (call: CallRecord) => void): () => void {
    const waiting = { consumer, repeat, onDone };
    this.#waiting.add(waiting);
    return () => void this.#waiting.delete(waiting);
  }

  /** Decides on a frame of the program, after it was read as `call`. */
  fromProgram(frame: Frame, call: CallRecord | null): FrameAction {
    if (frame.verb === 'UNSUB' && this.#surplus.has(frame.arguments))
      setTimeout((sid) => this.#surplus.delete(sid), IN_TRANSIT_MS, frame.arguments).unref();
    if (!frame.isMessage) return 'pass';
    if (this.#replies.has(frame.subject)) return this.#answered(frame, call);
    const inbox = call?.operation === 'pull' ? this.#parts.reader.subscriptions.forReply(frame.reply ?? '') : undefined;
    if (inbox === undefined) return 'pass';

    const waiting = [...this.#waiting].find(({ consumer }) => consumer === call?.consumer);
    if (waiting !== undefined && this.#waiting.delete(waiting))
      waiting.onDone(this.#write(waiting.repeat, waiting.consumer, inbox));
    this.#deliverHeld();
    const [batch, surplus] = [batchIn(frame), this.#surplus.get(inbox.sid) ?? 0];
    if (surplus === 0) return 'pass';
    this.#addSurplus(inbox.sid, -batch);
    if (batch > surplus) {
      const request = frame.text(frame.size).replace(/("batch":\s*|^\s*)\d+/, `$1${batch - surplus}`);
      this.#publish(frame.subject, frame.reply, request);
    }
    return 'drop';
  }

  /** Takes a delivery for which the client has no open pull. Call it before the frame is read as a call. */
  holds(frame: Frame): boolean {
    if (!frame.isMessage || !this.#surplus.has(frame.sid)) return false;
    const { reader } = this.#parts;
    const ack = readAckSubject(frame.reply ?? undefined);
    const consumer = [...reader.consumers].find(({ stream, name }) => stream === ack?.stream && name === ack.consumer);
    if (consumer === undefined || reader.inboxFor(consumer)?.sid === frame.sid) return false;

    const { verb, bytes, headersAt, end } = frame;
    const [words, body] = [frame.arguments.split(/\s+/), Buffer.from(bytes.subarray(headersAt, end))];
    const frameFor = (sid: string) => Buffer.concat([Buffer.from(`${verb} ${words.with(1, sid).join(' ')}\r\n`), body]);
    this.#held.add({ consumer, frameFor });
    this.#addSurplus(frame.sid, -1);
    queueMicrotask(() => this.#deliverHeld());
    return true;
  }

  /** With the end of a pull, the server owes nothing more for it. */
  fromServer(frame: Frame): void {
    if (frame.isMessage && (statusIn(frame)?.code ?? 0) >= 400) this.#surplus.delete(frame.sid);
  }

  #answered(frame: Frame, call: CallRecord | null): 'drop' {
    const { reader, insert } = this.#parts;
    const { reply } = frame;
    const { stream = '', name = '' } = call?.consumer ?? {};
    if (reply === null) return 'drop';
    if (ackIn(frame)?.is === 'next')
      this.#publish(apiSubjects.nextMessage(stream, name), reply, frame.text(frame.size).slice(4).trim());
    else if (reader.sidFor(reply) !== undefined) insert(Buffer.from(`MSG ${reply} ${reader.sidFor(reply)} 0\r\n\r\n`));
    return 'drop';
  }

  #deliverHeld(): void {
    for (const held of this.#held) {
      const inbox = this.#parts.reader.inboxFor(held.consumer);
      if (inbox === undefined) continue;
      this.#held.delete(held);
      this.#addSurplus(inbox.sid, 1);
      this.#insert(held.frameFor(inbox.sid), false);
    }
  }

  #addSurplus(sid: string, change: number): void {
    const surplus = (this.#surplus.get(sid) ?? 0) + change;
    if (surplus > 0) this.#surplus.set(sid, surplus);
    else this.#surplus.delete(sid);
  }

  #write({ subject, headers, payload, was }: Repeat, consumer: Consumer | null, to: Subscription): CallRecord {
    let reply = 'isRequest' in was && was.isRequest ? `_INBOX.${randomUUID()}` : '';
    if (consumer !== null && 'attempt' in was) {
      const time = `${Math.floor(was.storedAt)}${String(++repeats % 1e6).padStart(6, '0')}`;
      // With the latest consumer sequence, a client of a push consumer finds no gap at the next heartbeat.
      reply = ['$JS.ACK', consumer.stream, consumer.name, was.attempt, was.streamSeq, consumer.lastSeq, time, 0].join(
        '.',
      );
      if (to.call.consumer === null) this.#addSurplus(to.sid, 1);
    }
    if (reply !== '') this.#replies.add(reply);
    const sizes = [...(headers.length > 0 ? [headers.length] : []), headers.length + payload.length];
    const line = [headers.length > 0 ? 'HMSG' : 'MSG', subject, to.sid, ...(reply ? [reply] : []), ...sizes].join(' ');
    return this.#insert(Buffer.concat([Buffer.from(`${line}\r\n`), headers, payload, Buffer.from('\r\n')]), true);
  }

  #insert(bytes: Buffer, isRepeat: boolean): CallRecord {
    const { reader, insert, arrived } = this.#parts;
    const call = reader.received(frameOf(bytes) as Frame) as CallRecord;
    if (isRepeat) call.note({ isRepeat });
    insert(bytes);
    arrived(call);
    return call;
  }

  #publish(subject: string, reply: string | null, text: string): void {
    const frame = Buffer.from(`PUB ${subject} ${reply} ${Buffer.byteLength(text)}\r\n${text}\r\n`);
    queueMicrotask(() => this.#parts.send(frame));
  }
}
