import { z } from 'zod';

const count = z.number().int();

/** Why a message does not reach its reader. */
export const LossCause = z.enum([
  /** Core NATS: no instance of the reader was subscribed, or one stopped while it held the message. */
  'not-subscribed',
  /** Core NATS: a connection of the publisher or the reader broke, or its node died with the message. */
  'disconnected',
  /** Core NATS: the reader was too slow, and its buffer was full. */
  'slow-reader',
  /** The reader failed, and nothing delivers the message again. */
  'handler-failed',
  /** The stream gave no ack until the publisher gave up. */
  'no-ack',
  /**
   * The publisher got no ack, and the stream does not have the message. The stream may still have stored the message,
   * and removed it again between two of Jetlab's polls.
   */
  'unconfirmed',
  /** The stream answered with an error, for example because it is full. The text of the loss quotes it. */
  'refused',
  /** A limit of the stream removed the message before it was read. */
  'limit',
  /** The message was replaced by newer values of the same key or subject before it was read. */
  'replaced',
  /** The design plans a stream for the subject, but no stream captures the concrete subject of this message. */
  'not-stored',
  /** A stream that mirrors or sources another stream has caught up with that stream, but did not copy the message. */
  'not-copied',
  /** The stream has interest retention, and no consumer was interested in the message. */
  'no-interest',
  /** The consumer gave up after `max_deliver` deliveries. */
  'max-deliver',
  /**
   * The consumer's start position is after the message, or the consumer had already passed the message when its filter
   * was changed to match it.
   */
  'skipped',
  /** The stream or its consumer lost the message when a node failed. */
  'node-lost',
  /** A mapping dropped the message, or sent it to a subject that the reader does not get. */
  'mapped-away',
  /** An edit removed the line while the message was waiting. */
  'line-removed',
]);
export type LossCause = z.infer<typeof LossCause>;

/** The edit of the design that prevents a loss. `cureOf` computes it. */
export const Cure = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('read-through-consumer'), subject: z.string(), service: z.string() }),
  z.object({
    kind: z.literal('change-stream'),
    stream: z.string(),
    /** A few words for a button: "Keep 3 replicas on disk". */
    label: z.string(),
    /** The new values by wire name. `null` removes a field. */
    fields: z.record(z.string(), z.union([z.string(), z.number(), z.null()])),
  }),
  z.object({
    kind: z.literal('change-consumer'),
    stream: z.string(),
    consumer: z.string(),
    label: z.string(),
    fields: z.record(z.string(), z.union([z.string(), z.number(), z.null()])),
  }),
]);
export type Cure = z.infer<typeof Cure>;

/** The messages in one row of the balance that were lost for the same reason. */
export const Loss = z.object({
  cause: LossCause,
  count,
  /** How many of these messages have a loss-critical subject. */
  critical: count,
  /** The cause in a sentence or two. */
  text: z.string(),
  /** `null` if no edit of the design prevents the loss. */
  cure: Cure.nullable(),
});
export type Loss = z.infer<typeof Loss>;

/** How messages get to a reader. `stream` is the name of the stream, also for a bucket (`KV_prices`). */
export const Through = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('core'), queue: z.string().nullable() }),
  /** If `consumer` is `null`, the row counts messages only as far as the stream: sent = stored + waiting + lost. */
  z.object({ kind: z.literal('stream'), stream: z.string(), consumer: z.string().nullable() }),
  z.object({ kind: z.literal('bucket'), stream: z.string() }),
]);
export type Through = z.infer<typeof Through>;

/**
 * The balance of one line to a reader: a subject over core NATS, a consumer, or the watch of a bucket.
 * sent = handled + waiting + lost. A figure is `null` if it does not apply or cannot be measured.
 */
export const BalanceRow = z.object({
  /** Identifies the row. It does not change while the design plays. */
  key: z.string(),
  /**
   * The subjects on this line. If the line gets only some values of a planned subject's placeholders, the entry names
   * only that part of the subject. Empty for a bucket whose only traffic is puts.
   */
  subjects: z.array(z.string()),
  /** The planned subjects that `subjects` belong to. */
  planned: z.array(z.string()),
  through: Through,
  /** The services that read this line. There are several only for a queue group, and there can be none. */
  readers: z.array(z.string()),
  /** Whether any of the subjects is loss-critical. */
  isCritical: z.boolean(),
  /** Whether an edit has removed the line. The row keeps its counts. */
  isRemoved: z.boolean(),
  sent: count.nullable(),
  stored: count.nullable(),
  handled: count.nullable(),
  /** The number of messages that are in transit, wait in the stream, or are being handled by the reader. */
  waiting: count.nullable(),
  lost: count.nullable(),
  /** The number of messages that the reader has handled more than once. */
  twice: count.nullable(),
  /** The lost messages by cause. The counts add up to `lost`. */
  losses: z.array(Loss),
});
export type BalanceRow = z.infer<typeof BalanceRow>;
