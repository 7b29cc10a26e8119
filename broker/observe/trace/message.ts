import { placeOfMessage, tailOf } from '../call/call-buffer.ts';
import { KEPT_BYTES } from '../call/model/call.ts';
import { headerIn } from '../call/read/wire.ts';
import type { CallRecord } from '../call/record.ts';
import type { StoredCopy } from './model/facts.ts';

/** A message as the log has kept it. Headers and payload have one character for each byte. */
export interface Message {
  subject: string;
  reply: string | null;
  headers: string;
  payload: string;
  /** The same for equal payloads. */
  digest: number;
}

const [SPACE, TAB, CR, LF, LETTER_H, LETTER_M] = [32, 9, 13, 10, 72, 77];
/** A digest has 30 bits, so that the engine keeps it as a small integer. */
const BITS = 0x3fff_ffff;

/** The digest of an empty payload, which a stream republishes with `headers_only`. */
export const EMPTY = digestOf(new DataView(new ArrayBuffer(0)), 0, 0, 0);

/** The message of a call; `null` if the log no longer has it. */
export function messageOf(call: CallRecord): Message | null {
  const place = placeOfMessage(call);
  if (place === null) return null;
  const { page, lineAt, headersAt, payloadAt, payloadEnd, tail } = place;
  const [from, to] = replyIn(page.bytes, lineAt, headersAt);
  return {
    subject: call.subject,
    reply: from === to ? null : page.bytes.toString('utf8', from, to),
    headers: page.bytes.toString('latin1', headersAt, payloadAt),
    payload: page.bytes.toString('latin1', payloadAt, payloadEnd),
    digest: digestOf(page.view, payloadAt, payloadEnd, tail),
  };
}

/** A message that was read from its stream, as the log would have kept it. */
export function messageOfCopy({ subject, headers, payload }: StoredCopy): Message {
  const bytes = Buffer.from(payload, 'base64');
  const kept = Math.min(bytes.length, KEPT_BYTES);
  return {
    subject,
    reply: null,
    headers: Buffer.from(headers).toString('latin1'),
    payload: bytes.toString('latin1', 0, kept),
    digest: digestOf(new DataView(bytes.buffer, bytes.byteOffset), 0, kept, tailOf(bytes)),
  };
}

/**
 * The keys by which the message of a call is found: the digest of its payload, and `addressOf` its reply subject. A reply
 * has that of its own subject. This makes no strings, because it runs for tens of thousands of calls.
 */
export function keysOf(call: CallRecord): number[] {
  const place = placeOfMessage(call);
  if (place === null) return [];
  const { page, lineAt, headersAt, payloadAt, payloadEnd, tail } = place;
  const digest = digestOf(page.view, payloadAt, payloadEnd, tail);
  if (call.operation === 'reply') return [digest, addressOf(call.subject)];
  if (call.consumer !== null) return [digest];
  const [from, to] = replyIn(page.bytes, lineAt, headersAt);
  return from === to ? [digest] : [digest, -1 - digestOf(page.view, from, to, 0)];
}

/** The key of a reply subject. It is negative, so that it equals no digest of a payload. */
export function addressOf(subject: string): number {
  const bytes = Buffer.from(subject);
  return -1 - digestOf(new DataView(bytes.buffer, bytes.byteOffset), 0, bytes.length, 0);
}

/** The value of a header, whatever the letter case of its name. */
export function headerOf(message: Message | null, name: string): string | null {
  const at = message?.headers.toLowerCase().indexOf(`\n${name.toLowerCase()}:`) ?? -1;
  return message === null || at === -1
    ? null
    : headerIn(message.headers, message.headers.slice(at + 1, at + 1 + name.length));
}

/** The trace id in a message's `traceparent`. */
export function traceIdOf(message: Message | null): string | null {
  return /^[\da-f]{2}-([\da-f]{32})-/.exec(headerOf(message, 'traceparent') ?? '')?.[1] ?? null;
}

/** Whether two messages have the same payload, and the same headers but for those that a server adds or removes. */
export function isSame(a: Message, b: Message): boolean {
  return a.digest === b.digest && a.payload === b.payload && ownHeadersOf(a) === ownHeadersOf(b);
}

function ownHeadersOf({ headers }: Message): string {
  if (headers === '') return '';
  const lines = headers
    .split('\r\n')
    .slice(1)
    .filter((line) => line !== '' && !/^Nats-(?!Msg-Id:)/i.test(line));
  return lines
    .map((line) => line.replace(/:\s*/, ':'))
    .sort()
    .join('\n');
}

/** Where the reply subject is in `[H]PUB subject [reply] sizes` or `[H]MSG subject sid [reply] sizes`. */
function replyIn(bytes: Buffer, start: number, end: number): [from: number, to: number] {
  const hasHeaders = bytes[start] === LETTER_H;
  const place = bytes[start + Number(hasHeaders)] === LETTER_M ? 3 : 2;
  let [words, from, to] = [0, 0, 0];
  for (let at = start; at < end; words++) {
    if (words === place) from = at;
    while (at < end && !isBlank(bytes[at])) at++;
    if (words === place) to = at;
    while (at < end && isBlank(bytes[at])) at++;
  }
  return words === place + 2 + Number(hasHeaders) ? [from, to] : [0, 0];
}

function isBlank(byte: number | undefined): boolean {
  return byte === SPACE || byte === TAB || byte === CR || byte === LF;
}

function digestOf(view: DataView, start: number, end: number, tail: number): number {
  let [hash, at] = [tail ^ (end - start), start];
  for (; at + 4 <= end; at += 4) {
    hash = Math.imul(hash ^ view.getInt32(at), 0x85eb_ca6b);
    hash ^= hash >>> 13;
  }
  for (; at < end; at++) hash = Math.imul(hash ^ view.getUint8(at), 0x0100_0193);
  return (hash ^ (hash >>> 16)) & BITS;
}
