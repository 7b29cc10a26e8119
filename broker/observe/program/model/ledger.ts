import type { TripKind } from '#broker/cluster/fault/model/trip.ts';

/*
 * The ledger: the record of the programs' publishes and deliveries, as seen by the client links. It has no payloads,
 * only their hashes (`print`), by which repeated messages are recognised. Times are milliseconds since the epoch. No
 * two times are equal, so they also give the order of events.
 */

/** The fields of every observed message. */
export interface Observed {
  program: string;
  /** The number of the connection. It increases with each new connection to the lab. */
  connection: number;
  at: number;
  subject: string;
  size: number;
  /** The message's `Nats-Msg-Id`. */
  id: string | null;
  print: number;
  /** The hash of the payload without its time stamps; `null` if messages came too fast to read their payloads. */
  gist: number | null;
  /**
   * The words in the subject, headers and payload that can identify a piece of work, such as an order number (see
   * `Ids`). `null` if messages came too fast to read their payloads.
   */
  marks: readonly number[] | null;
  fields: readonly number[] | null;
  /** The fault that hit the message or its ack. */
  trip: TripKind | null;
}

/**
 * The kind of response that a publish got.
 *
 * - `stored`, `duplicate`: the ack of a stream.
 * - `conflict`: the stream did not have the expected sequence. This is not a failure: the program asked for that check.
 * - `refused`: any other error of a stream or server, including "no responders".
 * - `service`: any other response, such as the reply of a service.
 */
export type Answer = 'stored' | 'duplicate' | 'conflict' | 'refused' | 'service';

/** One attempt to publish a message. */
export interface Sent extends Observed {
  /** The reply subject; `null` if there is none. */
  reply: string | null;
  /** The server's response, even if a fault kept it from the program. */
  answer: Answer | null;
  /** When the response reached the program. */
  answeredAt: number | null;
  /**
   * Set if the connection broke right after the response. The program may have missed the response, because a client
   * can drop data that it has not parsed yet.
   */
  isAnswerUncertain?: true;
  /** The stream that the ack names. */
  stream: string | null;
  sequence: number | null;
  /** The reason of a refusal. */
  reason: string | null;
  /** Whether the publish states an expected last sequence, as a KV create or update does. */
  isConditional: boolean;
  batch: BatchPart | null;
}

/** The role of a publish in an atomic or fast batch (ADR-50). `end` commits the batch and is not stored itself. */
export interface BatchPart {
  id: string;
  role: 'member' | 'commit' | 'end';
  isAtomic: boolean;
}

/** One delivery of a message by a consumer. */
export interface Delivery extends Observed {
  stream: string;
  consumer: string;
  sequence: number;
  /** 1 for the first delivery. */
  attempt: number;
  /** Set if the message came again because the program created its consumer anew after a crash. */
  isFromNewConsumer?: true;
  ackSubject: string;
  /** `false` if a fault kept the delivery from reaching the program. */
  hasArrived: boolean;
  /** The program's reply, even if a fault kept it from the server. */
  reply: 'ack' | 'nak' | 'term' | null;
  repliedAt: number | null;
  /** The delay that a nak asks for. */
  nakDelayMs: number | null;
}

export interface Ledger {
  /** Oldest first. */
  sent: Sent[];
  taken: Delivery[];
  /** The connections that are open now. */
  open: number[];
  /** The time from which the ledger has all traffic. */
  wholeSince: number;
}

/** How many publishes, and how many deliveries, the ledger keeps for all programs together. */
export const LEDGER_LENGTH = 100_000;

/** Jetlab stops looking for words in a message when it has this many `marks`. */
export const MAX_MARKS = 64;
/** Only this many bytes at the start of a payload are searched for words that can be ids. */
export const MAX_READ_BYTES = 16_384;

/** Whether a message may have ids that are not among its `marks`. */
export function hasMaxMarks({ marks }: Pick<Observed, 'marks'>): boolean {
  return (marks?.length ?? 0) >= MAX_MARKS;
}

/** An ack that takes longer than this may have arrived after the program had stopped waiting for it. */
export const TIMELY_MS = 500;

/**
 * Whether the program had no reason to retry this publish: it asked for no response, or got one in time that was not a
 * failure.
 */
export function wasFine(sent: Sent): boolean {
  return sent.reply === null || (isSettled(sent) && (sent.answeredAt ?? 0) - sent.at < TIMELY_MS);
}

/** Whether the program may have seen this publish fail. If so, a later publish of the same message can be a retry. */
export function mayNeedRetry(sent: Sent): boolean {
  return !wasFine(sent) || sent.isAnswerUncertain === true;
}

/**
 * Returns the subject's pattern, in which each token that looks like an id is replaced with `*`: `invoices.*.paid` for
 * `invoices.4711.paid`.
 */
export function shapeOf(subject: string): string {
  return subject.replaceAll(/[^.]+/g, (token) => (/\d/.test(token) || token.length >= 16 ? '*' : token));
}

/** Whether the message is a write of a key in a bucket. */
export function isKeyWrite({ subject }: Pick<Observed, 'subject'>): boolean {
  return subject.startsWith('$KV.');
}

/** Whether the message is a chunk of an object. Each put sends its chunks on a new subject. */
export function isObjectChunk({ subject }: Pick<Observed, 'subject'>): boolean {
  return /^\$O\.[^.]+\.C\./.test(subject);
}

/** Whether the message is an object's metadata, which completes a put and replaces any earlier object of that name. */
export function isObjectWrite({ subject }: Pick<Observed, 'subject'>): boolean {
  return /^\$O\.[^.]+\.M\./.test(subject);
}

/** Whether the program has received a response to this attempt, and the response was not a failure. */
export function isSettled({ answer, answeredAt }: Pick<Sent, 'answer' | 'answeredAt'>): boolean {
  return answeredAt !== null && answer !== 'refused';
}
