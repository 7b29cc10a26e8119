import { z } from 'zod';
import type { Sent, Delivery } from '#domain/program/ledger.ts';
import type { Refusal } from '#domain/program/trip.ts';
import type { Frame } from '../link/index.ts';

/* This file parses the JetStream content of client protocol messages, such as acks and deliveries. */

/** The maximum size of a publish ack in bytes. A longer payload is not treated as an ack. */
const LONGEST_ACK = 2_000;
/** The two error codes for "wrong last sequence" (server/errors.json). */
const CONFLICTS = new Set([10071, 10164]);

const PushConsumerInfo = z.object({
  stream_name: z.string(),
  name: z.string(),
  config: z.object({ deliver_subject: z.string().min(1) }),
});

type Reported = Pick<Sent, 'answer' | 'stream' | 'sequence' | 'reason'>;
const SERVICE: Reported = { answer: 'service', stream: null, sequence: null, reason: null };

/** Parses the response to a publish. */
export function answerIn({ bytes, headersAt, payloadAt, payloadEnd }: Frame): Reported {
  if (payloadAt > headersAt && bytes.toString('latin1', headersAt, headersAt + 12) === 'NATS/1.0 503') {
    return { ...SERVICE, answer: 'refused', reason: 'no responders' };
  }
  const text = payloadEnd - payloadAt > LONGEST_ACK ? '' : bytes.toString('utf8', payloadAt, payloadEnd);
  if (!text.includes('"stream"')) return SERVICE;
  let ack: {
    stream?: unknown;
    seq?: unknown;
    duplicate?: unknown;
    error?: { err_code?: number; description?: unknown };
  };
  try {
    ack = JSON.parse(text) as typeof ack;
  } catch {
    return SERVICE;
  }
  const { stream, seq, duplicate, error } = ack ?? {};
  if (typeof stream !== 'string' || typeof seq !== 'number') return SERVICE;
  if (!error) return { answer: duplicate === true ? 'duplicate' : 'stored', stream, sequence: seq, reason: null };
  const answer = CONFLICTS.has(error.err_code ?? 0) ? 'conflict' : 'refused';
  return { answer, stream, sequence: null, reason: `${String(error.description)} (${error.err_code})` };
}

/**
 * Parses a program's reply to a delivery as ack, nak or term. Returns `null` for any other reply, such as "in
 * progress".
 */
export function replyIn({ bytes, payloadAt, payloadEnd }: Frame): Delivery['reply'] {
  const word = bytes.toString('latin1', payloadAt, Math.min(payloadEnd, payloadAt + 4));
  if (word === '' || word === '+ACK' || word === '+NXT' || word === '+OK') return 'ack';
  if (word === '-NAK') return 'nak';
  return word === '+TER' ? 'term' : null;
}

/**
 * Returns the redelivery delay that a nak asks for, in milliseconds; 0 if it names none. The payload is `-NAK
 * {"delay":NANOSECONDS}`.
 */
export function nakDelayIn({ bytes, payloadAt, payloadEnd }: Frame): number {
  const text = bytes.toString('latin1', payloadAt, Math.min(payloadEnd, payloadAt + LONGEST_ACK));
  return Number(/"delay":\s*(\d+)/.exec(text)?.[1] ?? 0) / 1e6;
}

/**
 * Returns the subject under which a stream would store a publish; `null` for requests to the servers and for replies.
 * Strips the API prefix that a client with a JetStream domain puts before KV and object store subjects.
 */
export function ownSubjectOf(subject: string): string | null {
  if (subject.startsWith('$JS.')) return /^\$JS\.(?:[^.]+\.)?API\.(\$(?:KV|O)\..+)$/.exec(subject)?.[1] ?? null;
  return subject.startsWith('$SYS.') || subject.startsWith('_INBOX.') ? null : subject;
}

/**
 * Whether the subject is that of an API request whose response is a consumer info: consumer info or consumer create.
 */
export function asksForConsumer(subject: string): boolean {
  return /\.API\.CONSUMER\.(?:INFO|CREATE|DURABLE\.CREATE)\./.test(subject);
}

/** The push consumer that an answer of the JetStream API describes, with the subject that it delivers to. */
export function pushConsumerIn({ bytes, payloadAt, payloadEnd }: Frame) {
  try {
    const info = PushConsumerInfo.parse(JSON.parse(bytes.toString('utf8', payloadAt, payloadEnd)));
    return { deliversTo: info.config.deliver_subject, consumer: { stream: info.stream_name, name: info.name } };
  } catch {
    return null;
  }
}

/** The consumer that a pull request is for. */
export function pullIn(subject: string): { stream: string; name: string } | null {
  const [, stream, name] = /\.API\.CONSUMER\.MSG\.NEXT\.([^.]+)\.([^.]+)$/.exec(subject) ?? [];
  return stream === undefined || name === undefined ? null : { stream, name };
}

/** Returns the subject that a server's `-ERR` denies publishing to; `null` for any other error. */
export function deniedIn({ words }: Frame): string | null {
  return /Permissions Violation for Publish to "([^"]+)"/i.exec(words.join(' '))?.[1] ?? null;
}

/**
 * Builds the response with which nats-server refuses a publish, together with the reason as text. `null` if the server
 * would send nothing, or if the subscription for the response is not known.
 */
export function refusalOf(
  how: Refusal,
  { subject, reply }: Sent,
  options: { sid: string | undefined; stream: string },
) {
  const reported = (reason: string, frame: string) => ({ reason, frame: Buffer.from(frame) });
  if (how === 'permission')
    return reported('permissions violation', `-ERR 'Permissions Violation for Publish to "${subject}"'\r\n`);
  if (how === 'max-payload') return reported('maximum payload violation', "-ERR 'Maximum Payload Violation'\r\n");
  if (reply === null || options.sid === undefined) return null;
  if (how === 'no-responders')
    return reported('no responders', `HMSG ${reply} ${options.sid} 16 16\r\nNATS/1.0 503\r\n\r\n\r\n`);
  const error = { code: 503, err_code: 10077, description: 'maximum messages exceeded' };
  const ack = JSON.stringify({ error, stream: options.stream, seq: 0 });
  return reported(
    `${error.description} (${error.err_code})`,
    `MSG ${reply} ${options.sid} ${Buffer.byteLength(ack)}\r\n${ack}\r\n`,
  );
}
