import { crc32 } from 'node:zlib';
import type { Frame } from '#broker/cluster/link/index.ts';
import { KEPT_BYTES } from './model/call.ts';
import type { CallRecord, Page } from './record.ts';
import { hasCredentials, maskHeaders, maskStoredHeaders } from './secrets.ts';

/** Pages begin small, because most programs are quiet. */
const [FIRST_PAGE, LARGEST_PAGE] = [1_024, 64 * 1_024];
/** The heap that a `CallRecord` takes with its times, its subject's header and its places in the lists. */
const RECORD_BYTES = 268;
/** A call with more frames, such as a consume, keeps only these. */
const MAX_FRAMES = 20;

/** The fields before the bytes of a frame, by offset. */
const [AT, PREVIOUS, SIZE, TAIL, LINE, HEADERS, PAYLOAD, FLAGS, HEAD] = [0, 8, 12, 16, 20, 22, 24, 26, 27];
const [FROM_SERVER, WITHHELD] = [1, 2];

/** A frame as the log keeps it. Its buffers are valid only until the log records again. */
export interface KeptFrame {
  at: number;
  isFromServer: boolean;
  line: Buffer;
  headers: Buffer;
  /** The start of the payload; `null` if it can hold credentials. */
  payload: Buffer | null;
  size: number;
  /** The CRC-32 of the part of the payload that is not kept. */
  tail: number;
}

/**
 * A part of the log's memory that holds calls of one program. Frames are copied into large pages, so that they cost the
 * garbage collector nothing, and so that the memory is known. A later frame of a call is never in an earlier page than
 * its first, so dropping the oldest page leaves the other calls whole.
 */
export class CallBuffer {
  /** The memory that it takes. */
  cost = 0;
  /** When the newest call that was dropped began. */
  droppedUntil = 0;
  readonly #onCost: (bytes: number) => void;
  #first: Page | null = null;
  #last: Page | null = null;
  /** The buffer of the page that was dropped last. Using it again keeps the memory flat. */
  #spare: Buffer | null = null;

  constructor(onCost: (bytes: number) => void) {
    this.#onCost = onCost;
  }

  /** Takes a call, and leaves room for its first frame in the same page. */
  add(call: CallRecord, frame: Frame | null): void {
    const page = this.#pageFor(frame === null ? HEAD : roomFor(frame));
    // A call without a frame takes room too, so that a page cannot hold any number of calls.
    if (frame === null) page.used += HEAD;
    page.calls.push(call);
    call.page = page;
    this.#charge(page, RECORD_BYTES + call.subject.length);
  }

  /** Keeps a frame of a call that this buffer has, with its secrets masked. */
  keep(call: CallRecord, frame: Frame, isFromServer: boolean, at: number): void {
    if (call.page === null || ++call.frames > MAX_FRAMES) return;
    const page = this.#pageFor(roomFor(frame));
    const { bytes, view, used } = page;
    const isWithheld = hasCredentials(call.subject);
    const line = Math.min(frame.headersAt - frame.start, KEPT_BYTES);
    const headers = Math.min(frame.payloadAt - frame.headersAt, KEPT_BYTES);
    const payload = isWithheld ? 0 : Math.min(frame.size, KEPT_BYTES);
    const [headersAt, payloadAt] = [used + HEAD + line, used + HEAD + line + headers];
    if (line + headers === frame.payloadAt - frame.start) {
      frame.bytes.copy(bytes, used + HEAD, frame.start, frame.payloadAt + payload);
    } else {
      frame.bytes.copy(bytes, used + HEAD, frame.start, frame.start + line);
      frame.bytes.copy(bytes, headersAt, frame.headersAt, frame.headersAt + headers);
      frame.bytes.copy(bytes, payloadAt, frame.payloadAt, frame.payloadAt + payload);
    }
    if (headers > 0) maskHeaders(bytes, headersAt, frame.headers.slice(0, headers));
    if (isFromServer && call.subject.includes('.STREAM.MSG.GET.'))
      maskStoredHeaders(bytes.subarray(payloadAt, payloadAt + payload));

    view.setFloat64(used + AT, at);
    view.setInt32(used + PREVIOUS, call.lastFrame);
    view.setUint32(used + SIZE, frame.size);
    view.setUint32(used + TAIL, isWithheld ? 0 : tailOf(frame.bytes, frame.payloadAt, frame.payloadEnd));
    view.setUint16(used + LINE, line);
    view.setUint16(used + HEADERS, headers);
    view.setUint16(used + PAYLOAD, payload);
    view.setUint8(used + FLAGS, (isFromServer ? FROM_SERVER : 0) | (isWithheld ? WITHHELD : 0));
    call.lastFrame = page.base - call.page.base + used;
    page.used = payloadAt + payload;
  }

  /** Drops the oldest page, and returns how many calls it had. */
  dropPage(): number {
    const page = this.#first;
    if (page === null) return 0;
    this.#first = page.next;
    if (page.next === null) this.#last = null;
    this.#spare = page.next !== null && page.bytes.length === LARGEST_PAGE ? page.bytes : null;
    for (const call of page.calls) call.page = null;
    this.droppedUntil = page.calls.at(-1)?.at ?? this.droppedUntil;
    this.#charge(page, -page.cost);
    return page.calls.length;
  }

  #pageFor(room: number): Page {
    const last = this.#last;
    if (last !== null && last.used + room <= last.bytes.length) return last;
    const length = Math.min(LARGEST_PAGE, Math.max(FIRST_PAGE, room, 2 * (last?.bytes.length ?? 0)));
    const bytes = this.#spare ?? Buffer.allocUnsafeSlow(length);
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const base = last === null ? 0 : last.base + last.bytes.length;
    const page: Page = { buffer: this, bytes, view, base, calls: [], used: 0, cost: 0, next: null };
    if (last === null) this.#first = page;
    else last.next = page;
    this.#last = page;
    this.#spare = null;
    this.#charge(page, bytes.length);
    return page;
  }

  #charge(page: Page, bytes: number): void {
    page.cost += bytes;
    this.cost += bytes;
    this.#onCost(bytes);
  }
}

/** The kept frames of a call, oldest first. */
export function framesOf({ page: first, lastFrame }: CallRecord): KeptFrame[] {
  const frames: KeptFrame[] = [];
  for (let place = lastFrame; first !== null && place >= 0;) {
    let page = first;
    while (page.next !== null && page.next.base <= first.base + place) page = page.next;
    const { bytes, view } = page;
    const at = first.base + place - page.base;
    const headersAt = at + HEAD + view.getUint16(at + LINE);
    const payloadAt = headersAt + view.getUint16(at + HEADERS);
    const flags = view.getUint8(at + FLAGS);
    frames.push({
      at: view.getFloat64(at + AT),
      isFromServer: (flags & FROM_SERVER) !== 0,
      line: bytes.subarray(at + HEAD, headersAt),
      headers: bytes.subarray(headersAt, payloadAt),
      payload: flags & WITHHELD ? null : bytes.subarray(payloadAt, payloadAt + view.getUint16(at + PAYLOAD)),
      size: view.getUint32(at + SIZE),
      tail: view.getUint32(at + TAIL),
    });
    place = view.getInt32(at + PREVIOUS);
  }
  return frames.reverse();
}

/** Where the parts of a frame are in a page. */
export interface FramePlace {
  page: Page;
  lineAt: number;
  headersAt: number;
  payloadAt: number;
  payloadEnd: number;
  tail: number;
}

/** Finds the first frame of a call without making buffers, for a reader of very many calls. */
export function placeOfMessage({ page: first, lastFrame }: CallRecord): FramePlace | null {
  if (first === null || lastFrame < 0) return null;
  for (let place = lastFrame; ;) {
    let page = first;
    while (page.next !== null && page.next.base <= first.base + place) page = page.next;
    const [{ view }, at] = [page, first.base + place - page.base];
    place = view.getInt32(at + PREVIOUS);
    if (place >= 0) continue;
    const headersAt = at + HEAD + view.getUint16(at + LINE);
    const payloadAt = headersAt + view.getUint16(at + HEADERS);
    const payloadEnd = payloadAt + view.getUint16(at + PAYLOAD);
    return { page, lineAt: at + HEAD, headersAt, payloadAt, payloadEnd, tail: view.getUint32(at + TAIL) };
  }
}

/** The reply subject of a kept message. */
export function replyOf({ line, isFromServer }: KeptFrame): string | null {
  const [verb = '', , ...words] = line.toString().trim().split(/\s+/);
  return words.slice(isFromServer ? 1 : 0, verb.length === 4 ? -2 : -1)[0] ?? null;
}

/** The CRC-32 of what a payload has after its first `KEPT_BYTES`. It tells two long payloads with one start apart. */
export function tailOf(bytes: Uint8Array, start = 0, end = bytes.length): number {
  return end - start > KEPT_BYTES ? crc32(bytes.subarray(start + KEPT_BYTES, end)) : 0;
}

function roomFor({ start, headersAt, payloadAt, size }: Frame): number {
  const kept = (bytes: number) => Math.min(bytes, KEPT_BYTES);
  return HEAD + kept(headersAt - start) + kept(payloadAt - headersAt) + kept(size);
}
