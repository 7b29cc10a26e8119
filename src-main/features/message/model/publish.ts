import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { PublishDraft } from './publish-draft.ts';

const StoredAck = z.object({
  stream: z.string(),
  seq: z.number(),
  duplicate: z.boolean(),
  /** The node that stored the message as the stream's leader; `null` if unknown. */
  node: NodeName.nullable(),
  /** The new value of the counter, if the stream is a counter stream. */
  value: z.string().nullable(),
  /** Number of messages in the atomic batch. */
  batchCount: z.number().nullable(),
  /**
   * Set if the stream's retention policy has already deleted the message. Missing if the message is still stored, or if
   * Jetlab did not check.
   */
  isGone: z.literal(true).optional(),
  /** The TTL that the server applied, if it differs from the publisher's. */
  ttl: z.string().optional(),
  /** Set if Jetlab cannot confirm that this stream takes the subject, so that a service may have sent the ack. */
  isUnconfirmed: z.literal(true).optional(),
});
export type StoredAck = z.infer<typeof StoredAck>;

/** The result of one publish. Only `refused` means that the message is certainly not stored. */
export const PublishResult = z.discriminatedUnion('at', [
  z.object({ at: z.literal('acked'), tookMs: z.number(), ack: StoredAck }),
  /** A server has received the message. Core NATS confirms nothing more. */
  z.object({ at: z.literal('sent'), tookMs: z.number(), node: NodeName.nullable() }),
  z.object({
    at: z.literal('replied'),
    tookMs: z.number(),
    subject: z.string(),
    headers: z.array(z.tuple([z.string(), z.string()])),
    /** The payload of the reply in Base64. */
    payload: z.string(),
    /** The description or code of the service's error; `null` if the reply is no error. */
    error: z.string().nullable(),
    /** The status of the reply with its description, such as `404 Message Not Found`; missing below 300. */
    status: z.string().optional(),
    /** If the reply is a JetStream ack, the name of the stream that sent it. */
    ackOf: z.string().optional(),
    /** Set if the reply looks like an ack, and Jetlab cannot tell whether a stream or a service has sent it. */
    mayBeAck: z.literal(true).optional(),
    /** The number of further replies that arrived soon after this one; missing if Jetlab did not wait for them. */
    others: z.number().int().optional(),
    /** How many of the further replies are acks of streams; missing if none is. */
    otherAcks: z.number().int().optional(),
    /** The number of replies that look like an ack, but that Jetlab cannot confirm as coming from a stream. */
    possibleAcks: z.number().int().optional(),
    /** The headers of the first few replies that arrived after this one; missing if no more arrived. */
    otherHeaders: z.array(z.array(z.tuple([z.string(), z.string()]))).optional(),
  }),
  z.object({ at: z.literal('refused'), tookMs: z.number(), error: ErrorValue }),
  /** No response arrived, so it is unknown whether the message was stored. */
  z.object({ at: z.literal('indeterminate'), tookMs: z.number(), reason: z.string() }),
]);
export type PublishResult = z.infer<typeof PublishResult>;

/** One of several answers to a request. */
export const Reply = z.object({
  tookMs: z.number(),
  headers: z.array(z.tuple([z.string(), z.string()])),
  payload: z.string().describe('Base64'),
  /** The description or code of the service's error; `null` if the reply is no error. */
  error: z.string().nullable(),
  /** The status of the reply with its description, such as `404 Message Not Found`; missing below 300. */
  status: z.string().optional(),
  /** If the reply is a JetStream ack, the name of the stream that sent it. */
  ackOf: z.string().optional(),
  /** Set if the reply looks like an ack, and Jetlab cannot tell whether a stream or a service has sent it. */
  mayBeAck: z.literal(true).optional(),
});
export type Reply = z.infer<typeof Reply>;

export const PublishPlan = z.object({
  draft: PublishDraft,
  /** The number of messages; `null` continues until the user stops the run. */
  count: z.number().int().min(1).max(100_000_000).nullable(),
  /** Messages per second; `null` is as fast as possible. */
  rate: z.number().int().min(1).max(50_000).nullable(),
});
export type PublishPlan = z.infer<typeof PublishPlan>;

/**
 * The progress of publishing a draft repeatedly. Each message counts once: `sent` = `acked` + `refused` +
 * `indeterminate` + `inFlight`. Core NATS has no acks, so there a message counts as acked once the server has received
 * it. A request counts as refused if its reply has an error or a status, and as indeterminate if only acks came.
 */
export const PublishRunStatus = z.discriminatedUnion('at', [
  z.object({ at: z.literal('idle') }),
  z.object({
    at: z.enum(['running', 'stopping', 'ended']),
    plan: PublishPlan,
    startedAt: z.number(),
    endedAt: z.number().nullable(),
    sent: z.number(),
    acked: z.number(),
    duplicates: z.number(),
    /** How many of `acked` have `isUnconfirmed`; missing if none has. */
    unconfirmed: z.number().optional(),
    refused: z.number(),
    indeterminate: z.number(),
    inFlight: z.number(),
    perSecond: z.number(),
    lastAck: StoredAck.nullable(),
    /** Refusals with their reason, most frequent first. At most 20. */
    errors: z.array(z.object({ text: z.string(), count: z.number() })),
  }),
]);
export type PublishRunStatus = z.infer<typeof PublishRunStatus>;

export const SavedTemplate = z.object({ name: z.string().min(1).max(200), draft: PublishDraft, savedAt: z.number() });
export type SavedTemplate = z.infer<typeof SavedTemplate>;

export const PublishHistoryEntry = z.object({
  at: z.number(),
  draft: PublishDraft,
  /** Whether the entry includes the message's body. A body above 16 KiB is not saved. */
  isBodyKept: z.boolean(),
  result: z.string(),
});
export type PublishHistoryEntry = z.infer<typeof PublishHistoryEntry>;
