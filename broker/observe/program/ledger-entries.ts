import type { CallOutcome } from '../call/model/call.ts';
import { ownSubjectOf } from '../call/read/subjects.ts';
import type { CallRecord } from '../call/record.ts';
import type { Described } from './describe.ts';
import type { Answer, Delivery, Sent } from './model/ledger.ts';

/* The ledger, which verdicts are made from, is a view of the calls: a publish is a `Sent`, a delivery a `Delivery`. */

/** How long a response can wait in a busy program before the program's client parses it. */
const UNPARSED_MS = 100;

const MESSAGES = new Set([
  'publish',
  'request',
  'put key',
  'create key',
  'update key',
  'delete key',
  'purge key',
  'put object',
  'delete object',
  'put chunk',
]);
const ANSWERS: Partial<Record<CallOutcome, Answer>> = {
  stored: 'stored',
  duplicate: 'duplicate',
  conflict: 'conflict',
  refused: 'refused',
  denied: 'refused',
  'no-responders': 'refused',
  answered: 'service',
  'service-error': 'service',
};
const REPLIES: Partial<Record<CallOutcome, Delivery['reply']>> = { acked: 'ack', naked: 'nak', terminated: 'term' };

/** Whether a call publishes a message of the program's own. Replies, acks and requests to the servers do not. */
export function isPublish({ operation, subject, rare }: CallRecord): boolean {
  return MESSAGES.has(operation) && rare?.batch !== 'ping' && ownSubjectOf(subject) !== null;
}

export function answerOf({ outcome }: CallRecord): Answer | null {
  return ANSWERS[outcome] ?? null;
}

export function sentOf(call: CallRecord, described: Described): Sent {
  const { client, at, size, endedAt, stream, sequence, rare } = call;
  const answer = answerOf(call);
  const isAnswerUncertain = client.isBroken && endedAt !== null && endedAt > (client.closedAt ?? 0) - UNPARSED_MS;
  return {
    ...described,
    program: client.program,
    connection: client.number,
    at,
    subject: ownSubjectOf(call.subject) ?? call.subject,
    size,
    trip: rare?.trip ?? null,
    answer,
    answeredAt: endedAt,
    ...(isAnswerUncertain && { isAnswerUncertain }),
    stream: answer === null ? null : stream,
    sequence,
    reason: reasonOf(call),
  };
}

export function deliveryOf(call: CallRecord, described: Described): Delivery {
  const { id, print, gist, marks, fields, reply: ackSubject } = described;
  const { client, at, subject, size, endedAt, consumer, sequence, count, outcome, rare } = call;
  const reply = endedAt === null ? null : (REPLIES[outcome] ?? null);
  return {
    program: client.program,
    connection: client.number,
    at,
    subject,
    size,
    id,
    print,
    gist,
    marks,
    fields,
    trip: rare?.trip ?? null,
    stream: consumer?.stream ?? '',
    consumer: consumer?.name ?? '',
    sequence: sequence ?? 0,
    attempt: count,
    ackSubject: ackSubject ?? '',
    hasArrived: rare?.isWithheld !== true,
    reply,
    repliedAt: endedAt,
    nakDelayMs: reply === 'nak' ? (rare?.delayMs ?? 0) : null,
  };
}

/** Why a publish was refused; `null` if it was not. */
export function reasonOf({ outcome, rare }: CallRecord): string | null {
  if (outcome === 'no-responders') return 'no responders';
  if (outcome === 'denied') return 'permissions violation';
  if (outcome !== 'refused' && outcome !== 'conflict') return null;
  return rare?.code === undefined ? (rare?.text?.toLowerCase() ?? null) : `${rare.text} (${rare.code})`;
}
