import type { Msg } from '@nats-io/transport-node';
import type { StoredMessage } from './stored-message.ts';

/*
 * Turns what the server sends into stored messages. The client library's headers are not used: decoding them takes
 * several times as long as all else in a bulk read, and it loses their order.
 */

/** The answer to a direct get that has a message. */
export interface DirectAnswer {
  message: StoredMessage;
  stream: string;
  /** The sequence of the message before it in its batch, or 0; `null` outside a batch. */
  previous: number | null;
}

const VERSION = 'NATS/1.0';
/** The server appends its headers to those of the stored message, beginning with this one. */
const APPENDED = '\r\nNats-Stream: ';
const NO_HEADERS: StoredMessage['headers'] = Object.freeze([]);

/** Decodes the answer to a direct get; `null` if it is only a status. */
export function decodeDirectAnswer(answer: Msg): DirectAnswer | null {
  const block = headerBlockOf(answer);
  const at = block.lastIndexOf(APPENDED);
  if (at < 0) return null;
  const appended = (start: string): string | null => {
    const from = block.indexOf(start, at);
    return from < 0 ? null : block.slice(from + start.length, block.indexOf('\r', from + start.length));
  };
  const previous = appended('\nNats-Last-Sequence: ');
  const { headers, headerBytes } = decodeHeaders(at === VERSION.length ? '' : `${block.slice(0, at)}\r\n\r\n`);
  return {
    message: {
      seq: Number(appended('\nNats-Sequence: ')),
      subject: appended('\nNats-Subject: ') ?? '',
      time: appended('\nNats-Time-Stamp: ') ?? '',
      headers,
      headerBytes,
      data: answer.data,
    },
    stream: appended(APPENDED) ?? '',
    previous: previous === null ? null : Number(previous),
  };
}

/** Decodes a block of headers: the line `NATS/1.0`, a line for each header, and an empty line. */
export function decodeHeaders(block: string): Pick<StoredMessage, 'headers' | 'headerBytes'> {
  if (block === '') return { headers: NO_HEADERS, headerBytes: 0 };
  const headers: [string, string][] = [];
  for (let from = block.indexOf('\r\n') + 2, end; (end = block.indexOf('\r\n', from)) >= 0; from = end + 2) {
    const colon = block.indexOf(':', from);
    if (colon >= 0 && colon < end) headers.push([block.slice(from, colon), block.slice(colon + 1, end).trim()]);
  }
  return { headers, headerBytes: Buffer.byteLength(block) };
}

/** The headers of a message as they came. The client library has no public way to them. */
export function headerBlockOf(message: Msg): string {
  const { _rdata: bytes, _msg: frame } = message as unknown as { _rdata: Uint8Array; _msg: { hdr: number } };
  return frame.hdr > 0 ? asBuffer(bytes).toString('utf8', 0, frame.hdr) : '';
}

/** The same bytes, without a copy. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}
