import { z } from 'zod';
import { Hit } from '#broker/cluster/fault/model/trip.ts';

/**
 * The kinds of harm that a program can do to its messages. A project can declare each of them acceptable in
 * `jetlab.yaml`.
 */
export const Harm = z.enum([
  'lost',
  'stored-twice',
  'handled-twice',
  'out-of-order',
  'no-backoff',
  'stuck',
  'two-holders',
  'check-failed',
]);
export type Harm = z.infer<typeof Harm>;

/** Each kind of mistake of a program, with the harm that it leads to. */
export const HARM_OF = {
  'not-sent-again': 'lost',
  'not-sent-after-crash': 'lost',
  'refusal-ignored': 'lost',
  'no-ack-asked': 'lost',
  'gone-after-ack': 'lost',
  'ack-before-work': 'lost',
  'acked-without-result': 'lost',
  'id-reused': 'lost',
  'never-delivered-again': 'lost',
  'retry-without-id': 'stored-twice',
  'retry-with-new-id': 'stored-twice',
  'retry-too-late': 'stored-twice',
  'work-repeated': 'handled-twice',
  'redelivery-too-late': 'handled-twice',
  'update-repeated': 'handled-twice',
  'retry-overtaken': 'out-of-order',
  'redelivery-overtaken': 'out-of-order',
  'retry-at-once': 'no-backoff',
  'never-acks': 'stuck',
  ended: 'stuck',
  'no-reconnect': 'stuck',
  silent: 'stuck',
  'lease-overwritten': 'two-holders',
  'check-failed': 'check-failed',
} as const satisfies Record<string, Harm>;
export type MistakeKind = keyof typeof HARM_OF;

/** One kind of mistake of one program, with the first message that shows it. */
export const Mistake = z.object({
  kind: z.enum(Object.keys(HARM_OF) as [MistakeKind, ...MistakeKind[]]),
  program: z.string(),
  /** How many messages show this mistake. */
  count: z.number(),
  message: Hit.nullable(),
  /** What the program did with the example `message`, as sentences. */
  did: z.string(),
  /** How often the program sent that message before it gave up, if more than once. */
  tries: z.number().optional(),
});
export type Mistake = z.infer<typeof Mistake>;

/**
 * A summary of one program's work for one consumer in the judged period: its inputs, and what Jetlab can see of their
 * results.
 */
export const Work = z.object({
  program: z.string(),
  stream: z.string(),
  consumer: z.string(),
  /** Whether the consumer requires acks. The consumer behind a KV watcher does not. */
  needsAcks: z.boolean(),
  inputs: z.number(),
  acked: z.number(),
  /** Inputs whose last reply is a nak or a term. */
  rejected: z.number(),
  /** How many deliveries were redeliveries of an input that had already reached the program. */
  again: z.number(),
  /** How many of the redeliveries in `again` were of an input for which Jetlab saw no result. */
  againUnseen: z.number(),
  /** The streams in which the program stores its results. Empty if Jetlab sees no results. */
  resultsIn: z.array(z.string()),
  /** Whether the program normally publishes a result for every input. Only then can Jetlab notice a missing result. */
  isResultDue: z.boolean(),
  /** Whether there is a stream in which only some inputs get a result. */
  hasOptionalResults: z.boolean(),
  /** Whether an input can have several results on one subject pattern, such as the lines of an order. */
  hasSeveralResults: z.boolean(),
  /**
   * Acked inputs that may lack results: a fault interrupted their processing, and Jetlab cannot tell whether the
   * program finished it.
   */
  unsure: z.number(),
  /** Whether one result can stand for several inputs, as the sum of a batch does. */
  combinesInputs: z.boolean(),
  /** Inputs that were acked before their results were stored. */
  ackedEarly: z.number(),
  /** The streams in which results were stored only after their input had been acked. */
  lateIn: z.array(z.string()),
  /** The median time from a delivery to its ack or its result, whichever is later. */
  workMs: z.number().nullable(),
});
export type Work = z.infer<typeof Work>;

/** A KV key that a program acquires with a conditional write and then keeps writing, such as a lease. */
export const Lease = z.object({ program: z.string(), subject: z.string(), writes: z.number() });
export type Lease = z.infer<typeof Lease>;

/**
 * A subject pattern on which a program publishes to a stream. Tokens that look like ids are replaced with `*`, as in
 * `invoices.*.paid`.
 */
export const PublishPattern = z.object({
  program: z.string(),
  stream: z.string(),
  subject: z.string(),
  /** Whether the publishes have a reply subject for the stream's ack. A plain core NATS publish has none. */
  asksForAck: z.boolean(),
});
export type PublishPattern = z.infer<typeof PublishPattern>;

/**
 * A finished piece of work: a delivery that a program has acked, or a publish of the program that a stream has acked.
 */
export const DoneInput = z.object({
  program: z.string(),
  stream: z.string(),
  sequence: z.number(),
  subject: z.string(),
  id: z.string().nullable(),
  /** The consumer that delivered the message; `null` if the work is a publish of the program. */
  consumer: z.string().nullable(),
  /** How many times the message was delivered to the program. */
  deliveries: z.number(),
});
export type DoneInput = z.infer<typeof DoneInput>;

/** What happened to the messages of programs in a period. */
export const ProgramVerdict = z.object({
  from: z.number(),
  to: z.number(),
  /** Distinct messages that were published to streams. Attempts to send the same message count once. */
  published: z.number(),
  stored: z.number(),
  /** Messages whose first attempt got no ack within a second. */
  troubled: z.object({
    count: z.number(),
    refused: z.number(),
    stored: z.number(),
    notStored: z.number(),
    sentAgain: z.number(),
  }),
  /** Distinct messages that consumers delivered. */
  taken: z.number(),
  /** Messages that reached a program more than once. That is not a mistake: a consumer delivers at least once. */
  takenAgain: z.number(),
  lost: z.number(),
  storedTwice: z.number(),
  /** Messages that were redelivered and processed again, so that the program's result was stored twice. */
  handledTwice: z.number(),
  /** How many messages were stored or handled after a later message on the same subject. */
  outOfOrder: z.number(),
  /**
   * Messages for which a retry or a redelivery can still come. They are not counted in `lost`, `storedTwice`,
   * `handledTwice` or `outOfOrder`.
   */
  open: z.number(),
  /** The longest time in which the programs received no ack, or sent none. `null` if there were too few acks. */
  longestPauseMs: z.number().nullable(),
  mistakes: z.array(Mistake),
  /** Questions that the evidence leaves open, as sentences. If there are any, the figures are lower bounds. */
  unknown: z.array(z.string()),
  /** The sentences in `unknown` that are about a stream or consumer that Jetlab could not read. */
  unread: z.array(z.string()),
  /** Subjects that no stream captures and on which no service answered. Publishes on them are not judged. */
  unanswered: z.array(z.string()),
  work: z.array(Work),
  leases: z.array(Lease),
  /** The KV keys that may have been changed twice for one call, because an update was stored and had no ack. */
  changedAgain: z.array(z.string()),
  /**
   * The subject patterns that the programs keep alternating between, such as an email and a text message for each
   * order.
   */
  alternating: z.array(PublishPattern),
});
export type ProgramVerdict = z.infer<typeof ProgramVerdict>;
