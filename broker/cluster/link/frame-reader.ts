import { Frame } from './frame.ts';

const [TAB, LINE_FEED, CARRIAGE_RETURN, SPACE, ZERO] = [9, 10, 13, 32, 48];
/** The maximum length of a protocol line, in bytes. A longer line is assumed to be part of a payload. */
const LONGEST_LINE = 64 * 1024;
/** The largest max_payload of nats-server. */
const LARGEST_MESSAGE = 64 * 1024 ** 2;

/** The verbs of messages: how many words their line has without a reply subject, and how many of these are sizes. */
const MESSAGES = [
  { verb: 'PUB', words: 3, sizes: 1, hasSid: false },
  { verb: 'MSG', words: 4, sizes: 1, hasSid: true },
  { verb: 'HPUB', words: 4, sizes: 2, hasSid: false },
  { verb: 'HMSG', words: 5, sizes: 2, hasSid: true },
].map((form) => ({ ...form, key: keyOf(Buffer.from(form.verb), 0, form.verb.length) }));
const OTHER_VERB = /^\s*(SUB|UNSUB|PING|PONG|CONNECT|INFO|\+OK|-ERR)(?![a-z])/i;

/** The start and the end of each word of the line that is being read. One array serves all lines, for speed. */
const bounds = new Int32Array(12);

/**
 * Splits the byte stream from a client or a server into frames. Every byte belongs to exactly one frame, and at most
 * one incomplete frame is buffered.
 *
 * The reader can start in the middle of the byte stream. Bytes that are not a valid operation are still returned as
 * frames, line by line. From the first valid message on, each message's size shows where the next frame begins.
 */
export class FrameReader {
  #rest: Buffer[] = [];
  #length = 0;
  /** The incomplete frame is not parsed again until this many bytes are buffered. */
  #needed = 0;

  /** The number of buffered bytes of an incomplete frame. */
  get waiting(): number {
    return this.#length;
  }

  /** The buffered bytes of the incomplete frame. */
  rest(): Buffer {
    return Buffer.concat(this.#rest);
  }

  read(chunk: Buffer, onFrame: (frame: Frame) => void): void {
    // Only the bytes that complete the buffered frame are copied to it. A line's end and a payload take a turn each.
    let start = 0;
    for (let turn = 0; turn < 2 && this.#length > 0; turn++) {
      const feed = chunk.indexOf(LINE_FEED, start + this.#needed - this.#length - 1);
      if (feed === -1) break;
      this.#cut(chunk.subarray(start, (start = feed + 1)), onFrame);
    }
    if (start < chunk.length) this.#cut(start === 0 ? chunk : chunk.subarray(start), onFrame);
  }

  #cut(chunk: Buffer, onFrame: (frame: Frame) => void): void {
    this.#rest.push(chunk);
    this.#length += chunk.length;
    if (this.#length < this.#needed) return;
    const bytes = this.#rest.length === 1 ? chunk : this.rest();
    let start = 0;
    for (this.#needed = 0; start < bytes.length && this.#needed === 0;) {
      const frame = frameAt(bytes, start);
      if (typeof frame === 'number') this.#needed = frame;
      else {
        start = frame.end;
        onFrame(frame);
      }
    }
    this.#length = bytes.length - start;
    this.#rest = this.#length === 0 ? [] : [bytes.subarray(start)];
  }
}

/** Parses the frame that begins at `start`. If the frame is incomplete, returns its minimum total length in bytes. */
function frameAt(bytes: Buffer, start: number): Frame | number {
  const feed = bytes.indexOf(LINE_FEED, start);
  const stop = feed === -1 ? bytes.length : feed + 1;
  if (stop - start > LONGEST_LINE) return new Frame('', bytes, start, stop);
  if (feed === -1) return stop - start + 1;
  const words = findWords(bytes, start, feed);
  const key = words === 0 ? 0 : keyOf(bytes, startOf(0), endOf(0));
  const form = MESSAGES.find((each) => each.key === key);
  if (form === undefined) {
    const verb = OTHER_VERB.exec(bytes.toString('latin1', start, Math.min(stop, start + 16)))?.[1] ?? '';
    return new Frame(verb.toUpperCase(), bytes, start, stop);
  }

  const hasReply = words === form.words + 1;
  const size = hasReply || words === form.words ? numberIn(bytes, words - 1) : NaN;
  const headers = form.sizes === 2 ? numberIn(bytes, words - 2) : 0;
  if (!(size <= LARGEST_MESSAGE && headers <= size)) return new Frame('', bytes, start, stop);
  const end = stop + size + 2;
  if (end > bytes.length) return end - start;
  if (bytes[end - 1] !== LINE_FEED) return new Frame('', bytes, start, stop);

  const frame = new Frame(form.verb, bytes, start, stop);
  frame.payloadAt = stop + headers;
  frame.payloadEnd = end - 2;
  frame.end = end;
  frame.subjectAt = startOf(1);
  frame.subjectEnd = endOf(1);
  if (form.hasSid) {
    frame.sidAt = startOf(2);
    frame.sidEnd = endOf(2);
  }
  if (hasReply) {
    frame.replyAt = startOf(words - 1 - form.sizes);
    frame.replyEnd = endOf(words - 1 - form.sizes);
  }
  return frame;
}

/**
 * Writes the words of a line into `bounds`, and returns their number, or one more than fit. Clients use single spaces,
 * but the protocol also allows several, and tabs.
 */
function findWords(bytes: Buffer, start: number, end: number): number {
  let found = 0;
  for (let at = start; at < end; at++) {
    if (isSpace(bytes[at])) continue;
    if (found === bounds.length) return found / 2 + 1;
    bounds[found++] = at;
    while (at < end && !isSpace(bytes[at])) at++;
    bounds[found++] = at;
  }
  return found / 2;
}

function isSpace(byte: number | undefined): boolean {
  return byte === SPACE || byte === CARRIAGE_RETURN || byte === TAB;
}

function startOf(word: number): number {
  return bounds[2 * word] ?? 0;
}

function endOf(word: number): number {
  return bounds[2 * word + 1] ?? 0;
}

/** A word of up to four letters as one number, the same for any letter case; 0 for a longer word. */
function keyOf(bytes: Buffer, start: number, end: number): number {
  let key = 0;
  if (end - start <= 4) for (let at = start; at < end; at++) key = (key << 8) | (bytes[at] ?? 0) | 0x20;
  return key;
}

/** The value of a word of digits; NaN for any other word. */
function numberIn(bytes: Buffer, word: number): number {
  let value = 0;
  for (let at = startOf(word); at < endOf(word); at++) {
    const digit = (bytes[at] ?? 0) - ZERO;
    if (digit < 0 || digit > 9) return NaN;
    value = value * 10 + digit;
  }
  return value;
}
