import { z } from 'zod';

/* What the call log has seen programs do with a stream and its consumers. Times are milliseconds since the epoch. */

/** Some calls of one kind. */
const Calls = z.object({
  count: z.number(),
  /** The programs that made them, the latest first. */
  programs: z.array(z.string()),
  firstAt: z.number(),
  lastAt: z.number(),
});
export type Calls = z.infer<typeof Calls>;

/** Some deliveries, with the number of different messages among them and the message of the latest. */
const Deliveries = Calls.extend({ messages: z.number(), seq: z.number(), subject: z.string() });
export type Deliveries = z.infer<typeof Deliveries>;

const Action = z.object({ program: z.string(), at: z.number() });

/** A connection that has pulled from a consumer, or got its messages. */
export const Worker = z.object({
  program: z.string(),
  connectedAt: z.number(),
  closedAt: z.number().nullable(),
  /** How many messages it has not answered, without those that have gone to another connection since. */
  holds: z.number(),
  /** The first delivery among these. */
  oldest: z.object({ seq: z.number(), at: z.number() }).nullable(),
  /** Its latest pull, with the largest batch of all; `null` for the subscriber of a push consumer. */
  pull: z.object({ at: z.number(), batch: z.number(), isOpen: z.boolean(), refusal: z.string().nullable() }).nullable(),
});
export type Worker = z.infer<typeof Worker>;

/** The deliveries of a consumer, by what the programs did with them. A kind without a delivery is `null`. */
export const ConsumerActivity = z.object({
  name: z.string(),
  deliveries: z.number(),
  /** The deliveries after the first of a message. */
  repeats: Deliveries.nullable(),
  acks: Deliveries.nullable(),
  /** `delayMs` is that of the latest. */
  naks: Deliveries.extend({ delayMs: z.number() }).nullable(),
  terms: Deliveries.extend({ reason: z.string() }).nullable(),
  /** Acks after `ack_wait`. `fetchMs` is set if the program acked at the end of a fetch that outlasted it. */
  lateAcks: Deliveries.extend({ longestMs: z.number(), fetchMs: z.number().nullable() }).nullable(),
  /**
   * Deliveries that outlasted `ack_wait`, of messages that their connection has not answered. `isSkipped` is set if it
   * has answered a later delivery, so that these do not just wait in its buffer. `answeredAt` is the time of its last
   * answer to any.
   */
  unanswered: Deliveries.extend({ isSkipped: z.boolean(), answeredAt: z.number().nullable() }).nullable(),
  /** Deliveries whose connection ended before their `ack_wait`, without an answer. */
  abandoned: Deliveries.nullable(),
  /** The longest time that a program took for an answer, without the time that it spent on earlier messages. */
  workMs: z.number(),
  /** The open ones first. */
  workers: z.array(Worker),
  /** The last reset by a program. Only the calls after it are summed up. */
  resetBy: Action.nullable(),
  /** The last request to create it, if the server has refused that. */
  refusedTo: Action.extend({ error: z.string() }).nullable(),
  deletedBy: Action.nullable(),
});
export type ConsumerActivity = z.infer<typeof ConsumerActivity>;

export const StreamActivity = z.object({
  name: z.string(),
  /** Publishes that the stream dropped for their `Nats-Msg-Id`, without retries after a missing ack. */
  duplicates: Calls.extend({
    subject: z.string(),
    /** The latest ids. */
    ids: z.array(z.string()),
    /** How many had another subject or payload than the stored message with their id. */
    different: z.number(),
    /** How many publishes of these programs were stored. */
    stored: z.number(),
    /** Whether the program has got past them: it was started again or has had several stored, without a drop. */
    isOver: z.boolean(),
  }).nullable(),
  /** Publishes that the stream refused, with the error of the latest. An unexpected sequence does not count. */
  refusals: Calls.extend({
    subject: z.string(),
    code: z.number(),
    text: z.string(),
    /** Whether a later publish on that subject was stored. */
    isOver: z.boolean(),
    /** Whether stored and refused publishes take turns, so that a stored one does not show the end. */
    isRecurring: z.boolean(),
  }).nullable(),
  /** Messages that a program had acked, and got again from a consumer that has replaced the first one. */
  replays: Deliveries.extend({
    /** The latest of these consumers, and how many there were with the first. */
    consumer: z.string(),
    consumers: z.number(),
    /** When the first consumer delivered its first message. */
    since: z.number(),
    /** Whether the predecessor of the latest was durable. */
    isDurable: z.boolean(),
    /** The program that deleted the latest consumer's predecessor. */
    deletedBy: z.string().nullable(),
    /** Whether the program has since been started again without that. */
    isOver: z.boolean(),
  }).nullable(),
  updatedBy: Action.nullable(),
  purgedBy: Action.nullable(),
  /** The program that has last deleted one of its consumers. */
  consumerDeletedBy: Action.nullable(),
  consumers: z.array(ConsumerActivity),
});
export type StreamActivity = z.infer<typeof StreamActivity>;

/** Asks about some streams of an account. Calls from before `createdAt` were for an earlier one with that name. */
export interface ActivityQuery {
  account: string;
  streams: readonly {
    name: string;
    createdAt: number;
    /** Only publishes on these subjects count. Without it, all do. */
    subjects?: readonly string[];
    consumers: readonly { name: string; createdAt: number }[];
  }[];
}
