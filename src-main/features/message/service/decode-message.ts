import { storedTimeOf, type DeliveryInfo } from '#basics/nats/ack-subject.ts';
import type { Frame } from '#broker/cluster/link/frame.ts';
import type { MessageHeaders } from './message-headers.ts';
import type { RawMessage, StoredMessage } from './stored-message.ts';

/*
 * Turns what the server sends into stored messages. The client library's headers are not used: decoding them takes
 * several times as long as all else in a bulk read, and it loses their order.
 */

const VERSION_LINE = 'NATS/1.0\r\n';
/** The headers that the server appends to those of the stored message. `STREAM` is the first of them. */
const STREAM = 'Nats-Stream: ';
const SUBJECT = 'Nats-Subject: ';
const SEQUENCE = 'Nats-Sequence: ';
const TIME = 'Nats-Time-Stamp: ';
const PREVIOUS = 'Nats-Last-Sequence: ';
const [LINE_FEED, CARRIAGE_RETURN, ZERO] = [10, 13, 48];
const NO_HEADERS: MessageHeaders = Object.freeze([]);

/** The answer to a direct get that has a message. */
export class DirectAnswer implements RawMessage {
  readonly frame: Frame;
  seq = 0;
  /** The sequence of the message before it in its batch, or 0; `null` outside a batch. */
  previous: number | null = null;
  /** Where the lines of the server's headers begin. */
  #streamAt = 0;
  #subjectAt = 0;
  #timeAt = 0;

  private constructor(frame: Frame) {
    this.frame = frame;
  }

  /**
   * Returns `null` if the frame is only a status. It reads the headers from their end, because a stored message can have
   * a status of its own, and headers with the server's names.
   */
  static of(frame: Frame): DirectAnswer | null {
    const { bytes, headersAt, payloadAt } = frame;
    const answer = new DirectAnswer(frame);
    for (let line = payloadAt - 3; line > headersAt; line--) {
      if (bytes[line - 1] !== LINE_FEED) continue;
      if (frame.has(PREVIOUS, line)) answer.previous = numberAt(bytes, line + PREVIOUS.length);
      else if (frame.has(TIME, line)) answer.#timeAt = line;
      else if (frame.has(SEQUENCE, line)) answer.seq = numberAt(bytes, line + SEQUENCE.length);
      else if (frame.has(SUBJECT, line)) answer.#subjectAt = line;
      else if (frame.has(STREAM, line)) {
        answer.#streamAt = line;
        return answer;
      }
    }
    return null;
  }

  get stream(): string {
    return this.#valueAt(this.#streamAt + STREAM.length);
  }

  decode(): StoredMessage {
    const { bytes, headersAt } = this.frame;
    const hasOwn = this.#streamAt > headersAt + VERSION_LINE.length;
    const { headers, headerBytes } = decodeHeaders(
      hasOwn ? `${bytes.toString('utf8', headersAt, this.#streamAt)}\r\n` : '',
    );
    const subject = this.#valueAt(this.#subjectAt + SUBJECT.length);
    const time = this.#valueAt(this.#timeAt + TIME.length);
    return { seq: this.seq, subject, time, headers, headerBytes, data: payloadOf(this.frame) };
  }

  #valueAt(start: number): string {
    const { bytes, payloadAt } = this.frame;
    let end = start;
    while (end < payloadAt && bytes[end] !== CARRIAGE_RETURN) end++;
    return bytes.toString('utf8', start, end);
  }
}

/** A message that a consumer has delivered. */
export class Delivery implements RawMessage {
  readonly frame: Frame;
  readonly seq: number;
  readonly #ack: DeliveryInfo;

  constructor(frame: Frame, ack: DeliveryInfo) {
    this.frame = frame;
    this.seq = ack.streamSeq;
    this.#ack = ack;
  }

  decode(): StoredMessage {
    const { frame, seq } = this;
    const { headers, headerBytes } = decodeHeaders(headerBlockOf(frame));
    return { seq, subject: frame.subject, time: storedTimeOf(this.#ack), headers, headerBytes, data: payloadOf(frame) };
  }
}

/** A message from the leader's answer, which is JSON and has no frame of its own. */
export function asRaw(message: StoredMessage): RawMessage {
  return { seq: message.seq, frame: null, decode: () => message };
}

/** Decodes a frame that has a status, such as `NATS/1.0 204 EOB`, in place of a message. The code is 0 without one. */
export function decodeStatus(frame: Frame): { code: number; description: string; headers: MessageHeaders } {
  const block = headerBlockOf(frame);
  const [, code = 0, description = ''] = /^NATS\/1\.0 (\d+) *([^\r]*)/.exec(block) ?? [];
  return { code: Number(code), description, headers: decodeHeaders(block).headers };
}

/** Decodes a block of headers: the line `NATS/1.0`, a line for each header, and an empty line. */
export function decodeHeaders(block: string): Pick<StoredMessage, 'headers' | 'headerBytes'> {
  if (block === '') return { headers: NO_HEADERS, headerBytes: 0 };
  const headers: [string, string][] = [];
  for (let from = block.indexOf('\r\n') + 2, end; (end = block.indexOf('\r\n', from)) >= 0; from = end + 2) {
    const colon = block.indexOf(':', from);
    if (colon > from && colon < end) headers.push([block.slice(from, colon), block.slice(colon + 1, end).trim()]);
  }
  return { headers, headerBytes: Buffer.byteLength(block) };
}

function headerBlockOf({ bytes, headersAt, payloadAt }: Frame): string {
  return payloadAt === headersAt ? '' : bytes.toString('utf8', headersAt, payloadAt);
}

function payloadOf({ bytes, payloadAt, payloadEnd }: Frame): Buffer {
  return bytes.subarray(payloadAt, payloadEnd);
}

function numberAt(bytes: Buffer, start: number): number {
  let value = 0;
  for (let at = start, digit; (digit = (bytes[at] ?? 0) - ZERO) >= 0 && digit <= 9; at++) value = value * 10 + digit;
  return value;
}
