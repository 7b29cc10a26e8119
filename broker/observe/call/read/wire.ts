import { z } from 'zod';
import { goDurationMs } from '#basics/text/go-duration.ts';
import { parseJson, type Frame } from '#broker/cluster/link/index.ts';
import type { Consumer } from '../record.ts';

/* Reads what JetStream and the servers put into the frames of the client protocol. */

/** A longer payload is no publish ack, no ack of a delivery and no error. */
const LONGEST_ANSWER = 2_000;
const LONGEST_INFO = 64 * 1024;
/** What almost every publish gets. It is matched first, because `JSON.parse` takes several times as long. */
const PLAIN_ACK = /^\{"stream":"([^"\\]+)", ?"seq":(\d+)\}$/;

const ApiError = z.object({ code: z.number(), err_code: z.number().optional(), description: z.string().catch('') });
const PubAck = z.object({
  stream: z.string(),
  seq: z.number(),
  duplicate: z.boolean().optional(),
  error: ApiError.optional(),
});
const ConsumerInfo = z.object({
  stream_name: z.string(),
  name: z.string(),
  created: z.string().optional(),
  config: z.object({
    durable_name: z.string().optional(),
    deliver_subject: z.string().optional(),
    ack_policy: z.string().default('none'),
    ack_wait: z.number().default(0),
    backoff: z.array(z.number()).min(1).optional().catch(undefined),
    max_deliver: z.number().optional(),
    mem_storage: z.boolean().optional(),
  }),
});

/** An error of the JetStream API, or the status of a message. */
export interface Refusal {
  code: number;
  text: string;
}

/** The status in the first line of the headers: 503 for no responders. `null` if there is none. */
export function statusIn(frame: Frame): Refusal | null {
  if (frame.payloadAt === frame.headersAt || !frame.has('NATS/1.0 ', frame.headersAt)) return null;
  const [, code, text = ''] = /^NATS\/1\.0 +(\d{3}) *([^\r\n]*)/.exec(frame.headers) ?? [];
  return code === undefined ? null : { code: Number(code), text };
}

/** The value of a header; `null` if the block does not have it. */
export function headerIn(headers: string, name: string): string | null {
  const at = headers.indexOf(`\n${name}:`);
  if (at === -1) return null;
  const end = headers.indexOf('\r', at);
  const value = headers.slice(at + name.length + 2, end === -1 ? undefined : end);
  return Buffer.from(value, 'latin1').toString().trim();
}

/** The ack of a stream; `null` for any other answer. */
export function pubAckIn(
  frame: Frame,
): { stream: string; seq: number; isDuplicate: boolean; error: Refusal | null } | null {
  if (frame.size > LONGEST_ANSWER || !frame.has('{', frame.payloadAt)) return null;
  const text = frame.text(LONGEST_ANSWER);
  const plain = PLAIN_ACK.exec(text);
  if (plain !== null) return { stream: plain[1] ?? '', seq: Number(plain[2]), isDuplicate: false, error: null };
  const ack = text.includes('"stream"') ? PubAck.safeParse(parseJson(text)).data : undefined;
  if (ack === undefined) return null;
  return { ...ack, isDuplicate: ack.duplicate === true, error: ack.error ? refusalOf(ack.error) : null };
}

/** The error in an answer of the JetStream API. */
export function apiErrorIn(frame: Frame): Refusal | null {
  const text = frame.size > LONGEST_ANSWER ? '' : frame.text(LONGEST_ANSWER);
  const error = text.includes('"error"') ? z.object({ error: ApiError }).safeParse(parseJson(text)).data?.error : null;
  return error ? refusalOf(error) : null;
}

/** The consumer that an answer of the JetStream API describes. */
export function consumerIn(frame: Frame) {
  const info = ConsumerInfo.safeParse(parseJson(frame.text(LONGEST_INFO))).data;
  if (info === undefined) return null;
  const { durable_name, deliver_subject, ack_policy, ack_wait, backoff, max_deliver, mem_storage } = info.config;
  const readsBucket = /^(?:KV|OBJ)_/.test(info.stream_name) && !durable_name;
  const config: Consumer['config'] = {
    ackPolicy: ack_policy,
    ackWaitsMs: (backoff ?? [ack_wait]).map((nanoseconds) => nanoseconds / 1e6),
    isOrdered: ack_policy === 'none' && (readsBucket || (max_deliver === 1 && mem_storage === true)),
    isDurable: Boolean(durable_name),
    createdAt: Date.parse(info.created ?? ''),
  };
  return { stream: info.stream_name, name: info.name, config, deliversTo: deliver_subject || null };
}

/** A stored message, from the answer to a direct get or to `STREAM.MSG.GET`. Of its payload, only the start is read. */
export function storedIn(
  frame: Frame,
  isDirect: boolean,
): { sequence: number | null; headers: string; payload: string } {
  const { headers } = frame;
  const text = frame.text(LONGEST_ANSWER);
  if (isDirect) return { sequence: Number(headerIn(headers, 'Nats-Sequence')) || null, headers, payload: text };
  const decoded = (field: RegExp) => Buffer.from(field.exec(text)?.[1] ?? '', 'base64').toString('latin1');
  const sequence = Number(/"seq":\s*(\d+)/.exec(text)?.[1]) || null;
  return { sequence, headers: decoded(/"hdrs":\s*"([^"]*)/), payload: decoded(/"data":\s*"([^"]*)/) };
}

/** What a program answers to a delivery. `next` is an ack and a pull. */
export type Ack = { is: 'ack' | 'next' | 'progress' } | { is: 'nak'; delayMs: number } | { is: 'term'; reason: string };

const ACK: Ack = { is: 'ack' };

/** Reads the payload that a program sends to an ack subject; `null` if the server would ignore it. */
export function ackIn(frame: Frame): Ack | null {
  const begins = (word: string) => frame.size >= word.length && frame.has(word, frame.payloadAt);
  if (frame.size === 0 || begins('+ACK') || begins('+OK')) return ACK;
  if (begins('+NXT')) return { is: 'next' };
  if (begins('+WPI')) return { is: 'progress' };
  const text = frame.text(LONGEST_ANSWER);
  if (begins('-NAK')) return { is: 'nak', delayMs: delayIn(text.slice(4).trim()) };
  return begins('+TERM') ? { is: 'term', reason: text.slice(5).trim() } : null;
}

/** The number of messages that a pull asks for. Its payload is JSON, a number, or nothing. */
export function batchIn(frame: Frame): number {
  return Number(/(?:"batch":\s*|^(?:\+NXT)?\s*)(\d+)/.exec(frame.text(LONGEST_ANSWER))?.[1]) || 1;
}

/** A field with text in the JSON of a request. */
export function fieldIn(frame: Frame, name: string): string | null {
  const [, value] = new RegExp(`"${name}":\\s*\\[?\\s*("(?:[^"\\\\]|\\\\.)*")`).exec(frame.text(LONGEST_INFO)) ?? [];
  const text = parseJson(value ?? '');
  return typeof text === 'string' ? text : null;
}

/** The text of a server's `-ERR`, and what it denies, if it is a permissions violation. */
export function serverErrorIn(frame: Frame): { text: string; denies: { to: string; subject: string } | null } {
  const text = frame.arguments.replace(/^'(.*)'$/s, '$1').slice(0, LONGEST_ANSWER);
  const [, to, subject] = /^Permissions Violation for (Publish|Subscription) to "([^"]+)"/i.exec(text) ?? [];
  return { text, denies: to === undefined || subject === undefined ? null : { to: to.toLowerCase(), subject } };
}

/** The delay of a nak in milliseconds. It is `{"delay":NANOSECONDS}`, or a duration of Go such as `5s`. */
function delayIn(text: string): number {
  const nanoseconds = /"delay":\s*(\d+)/.exec(text)?.[1];
  return nanoseconds === undefined ? (goDurationMs(text) ?? 0) : Number(nanoseconds) / 1e6;
}

function refusalOf({ code, err_code, description }: z.infer<typeof ApiError>): Refusal {
  return { code: err_code ?? code, text: description };
}
