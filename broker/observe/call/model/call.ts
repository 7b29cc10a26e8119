import { z } from 'zod';

/** The groups of operations that the log can be filtered by. */
export const CallKind = z.enum(['connection', 'subscribe', 'publish', 'request', 'handle', 'kv', 'object', 'api']);
export type CallKind = z.infer<typeof CallKind>;

/** What the wire shows of a call's end. */
export const CallOutcome = z.enum([
  /** An answer is due, or a pull is open. */
  'waiting',
  /** An answer is overdue, or the connection ended without one. */
  'unanswered',
  /** The answer may be among the messages that the log skipped. */
  'unknown',
  'connected',
  /** The program closed its connection. */
  'closed',
  /** Something other than the program closed its connection. */
  'broken',
  'subscribed',
  'unsubscribed',
  /** A message that asks for no answer, and of which nothing more is known. */
  'sent',
  'received',
  /** No program that connects through a link received the message. */
  'not-received',
  /** The program received a request, and replied to it. */
  'replied',
  'answered',
  'stored',
  'duplicate',
  /** The stream did not have the expected sequence. */
  'conflict',
  /** There is no such message, key or object. */
  'not-found',
  'refused',
  /** The user lacks the permission. */
  'denied',
  'no-responders',
  'service-error',
  'acked',
  'naked',
  'terminated',
  /** The message was delivered again before the program had answered. */
  'redelivered',
  /** A pull is over. */
  'ended',
]);
export type CallOutcome = z.infer<typeof CallOutcome>;

/** `open`: no result yet. `unknown`: the log cannot tell. "Errors only" shows `warning` and `error`. */
export const Level = z.enum(['ok', 'open', 'unknown', 'warning', 'error']);
export type Level = z.infer<typeof Level>;

/** One row of the call log: one call of a program, with its result. */
export const Call = z.object({
  /** Grows with each call, in the order in which the calls began. */
  id: z.number(),
  /** Milliseconds since the epoch. */
  at: z.number(),
  /** The name of the connection. One without a name has its number: "unnamed nats.js 7". */
  program: z.string(),
  connection: z.number(),
  node: z.string(),
  kind: CallKind,
  /** "publish", "handle", "create stream", "put key". */
  operation: z.string(),
  /** The subject on the wire; empty if the call has none. */
  subject: z.string(),
  /** What the call is about: a subject, "ORDERS #3", "ORDERS/charge", "status/order-3". */
  target: z.string(),
  /** More on the target: "charge, delivery 2", "queue workers". */
  targetNote: z.string(),
  outcome: CallOutcome,
  level: Level,
  /** The outcome in words: "stored", "nak 300 ms", "error 10065". */
  result: z.string(),
  /** More on the result: "ORDERS #3", the server's text of an error. */
  resultNote: z.string(),
  /** The time until the result; `null` if none is due, or none has come. */
  durationMs: z.number().nullable(),
  /** The server's `err_code`, or the status of the answer. */
  code: z.number().nullable(),
  stream: z.string().nullable(),
  sequence: z.number().nullable(),
  consumer: z.string().nullable(),
  /** 1 for the first delivery of a message. */
  delivery: z.number().nullable(),
  /** The size of the payload in bytes. */
  size: z.number(),
  /** Whether the call is only a step of another, such as an inbox or an empty pull. Lists leave it out unless asked. */
  isFolded: z.boolean(),
});
export type Call = z.infer<typeof Call>;

/** One frame of a call. Secrets are masked. */
export const CallFrame = z.object({
  at: z.number(),
  from: z.enum(['program', 'server']),
  /** The first line, such as `PUB orders.new 5`. */
  line: z.string(),
  /** The header block; empty if there is none. */
  headers: z.string(),
  /** The first `KEPT_BYTES` of the payload, in base64; `null` for a payload that can hold credentials. */
  payload: z.string().nullable(),
  /** The size of the whole payload in bytes. */
  size: z.number(),
});
export type CallFrame = z.infer<typeof CallFrame>;

export const CallDetail = z.object({
  call: Call,
  frames: z.array(CallFrame),
  /** How many further frames the call had. */
  moreFrames: z.number(),
});
export type CallDetail = z.infer<typeof CallDetail>;

/** How much of a payload the log keeps. */
export const KEPT_BYTES = 4_096;

/** A publish that has reached no program after this time counts as not received. */
export const RECEIVED_WITHIN_MS = 1_000;

/** What stands between a result and its note in running text: "answered by pricing", "error 10065: subjects overlap". */
export function noteSeparatorOf({ outcome, resultNote }: Call): string {
  if (resultNote === '') return '';
  return outcome === 'stored' || /^(?:by|of|to|for|after|before|within|without|so far)\b/.test(resultNote) ? ' ' : ': ';
}

/** Whether "errors only" shows a call of this level. */
export function isProblem(level: Level): boolean {
  return level === 'error' || level === 'warning';
}
