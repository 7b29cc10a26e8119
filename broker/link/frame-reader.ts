const [CARRIAGE_RETURN, LINE_FEED] = [13, 10];
/** The maximum length of a protocol line, in bytes. A longer line is assumed to be part of a payload. */
const LONGEST_LINE = 64 * 1024;
/** The largest max_payload of nats-server. */
const LARGEST_MESSAGE = 64 * 1024 ** 2;

/**
 * For each message verb: how many words follow it if there is no reply subject (`minArguments`), and how many of the
 * last words are sizes (`sizes`).
 */
const WORDS: Record<string, { minArguments: number; sizes: number } | undefined> = {
  PUB: { minArguments: 2, sizes: 1 },
  HPUB: { minArguments: 3, sizes: 2 },
  MSG: { minArguments: 3, sizes: 1 },
  HMSG: { minArguments: 4, sizes: 2 },
};

/**
 * One operation of the NATS client protocol, such as PUB or SUB. The fields from `start` to `end` are offsets into
 * `bytes`.
 */
export interface Frame {
  /** The verb in capitals: `PUB`, `MSG`, `SUB`, `-ERR`. Empty for bytes that are not an operation. */
  verb: string;
  /** The words of the frame's first line, including the verb. */
  words: string[];
  /** The reply subject of a message. */
  reply: string | null;
  bytes: Buffer;
  start: number;
  headersAt: number;
  payloadAt: number;
  payloadEnd: number;
  end: number;
}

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
  if (stop - start > LONGEST_LINE) return line('', [], bytes, start, stop);
  if (feed === -1) return stop - start + 1;
  const words = wordsOf(bytes.toString('utf8', start, bytes[feed - 1] === CARRIAGE_RETURN ? feed - 1 : feed));
  const verb = (words[0] ?? '').toUpperCase();
  const form = WORDS[verb];
  if (form === undefined) return line(verb, words, bytes, start, stop);

  const extra = words.length - 1 - form.minArguments;
  const size = Number(words.at(-1));
  const headers = form.sizes === 2 ? Number(words.at(-2)) : 0;
  const isMessage = (extra === 0 || extra === 1) && isSize(size, LARGEST_MESSAGE) && isSize(headers, size);
  if (!isMessage) return line('', [], bytes, start, stop);
  const end = stop + size + 2;
  if (end > bytes.length) return end - start;
  if (bytes[end - 1] !== LINE_FEED) return line('', [], bytes, start, stop);
  const reply = extra === 1 ? (words.at(-1 - form.sizes) ?? null) : null;
  return { verb, words, reply, bytes, start, headersAt: stop, payloadAt: stop + headers, payloadEnd: end - 2, end };
}

function line(verb: string, words: string[], bytes: Buffer, start: number, end: number): Frame {
  return { verb, words, reply: null, bytes, start, headersAt: end, payloadAt: end, payloadEnd: end, end };
}

/** Splits a protocol line into words. Clients use single spaces, but the protocol also allows several, and tabs. */
function wordsOf(text: string): string[] {
  const words = text.split(' ');
  return words.includes('') || text.includes('\t') ? text.trim().split(/[ \t]+/) : words;
}

function isSize(size: number, max: number): boolean {
  return Number.isInteger(size) && size >= 0 && size <= max;
}
