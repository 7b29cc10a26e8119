import { z } from 'zod';

/** The result of a publish: what its ack reports, and the effects that the ack does not show. */
export const PublishOutcome = z.discriminatedUnion('at', [
  z.object({
    at: z.literal('stored'),
    stream: z.string(),
    /** The edge that has the stream; missing if the stream is in the publisher's own cluster. */
    edge: z.string().optional(),
    /** The subject after the stream's transforms, with `*` for a token that is chosen at random. */
    subject: z.string(),
    /**
     * The sequence that the message gets, unless another publisher is faster; `null` if the stream exists only in a
     * design.
     */
    seq: z.number().nullable(),
    /** Whether the stream acks the message, which it does unless it has `no_ack`. */
    isAcked: z.boolean(),
    /** Why the stream deletes the message at once; `null` if it keeps it. */
    goneFor: z.enum(['no-interest', 'max-bytes']).nullable(),
    /** The counter's new value; `null` if the stream has no counters. */
    value: z.string().nullable(),
    /** The message's TTL in seconds, which the server may have raised; `null` without a TTL. */
    ttl: z.number().nullable(),
    /** The stream's `max_age` in seconds, if it expires the message earlier than the TTL does. */
    maxAge: z.number().optional(),
    /** The subject on which the stream publishes a copy. */
    republished: z.string().nullable(),
    /**
     * The limit or header that makes the stream delete older messages to store this one; missing if it deletes none.
     */
    deletes: z.enum(['max_msgs_per_subject', 'max_msgs', 'max_bytes', 'Nats-Rollup', 'Nats-Schedule']).optional(),
    /**
     * Unchecked conditions that would keep the message from being stored, such as "the account is full"; missing if
     * everything was checked.
     */
    unless: z.array(z.string()).optional(),
  }),
  /** The ack has the sequence of the first message with this id, and nothing is stored. */
  z.object({
    at: z.literal('duplicate'),
    stream: z.string(),
    seq: z.number(),
    /** Conditions that Jetlab could not check, and under which the server has forgotten the id. */
    unless: z.array(z.string()).optional(),
  }),
  z.object({
    at: z.literal('refused'),
    stream: z.string(),
    code: z.number(),
    text: z.string(),
    /** Set if the refusal leaves the stream permanently unable to store messages (see `ruinsStream`). */
    isFatal: z.literal(true).optional(),
    /** Conditions that Jetlab could not check, and under which the stream would accept the message after all. */
    unless: z.array(z.string()).optional(),
  }),
  /** The message is part of a batch, and is stored only when the batch is committed. */
  z.object({ at: z.literal('staged'), stream: z.string(), batch: z.string() }),
  /** No stream listens to the subject. */
  z.object({
    at: z.literal('unheard'),
    /** Outside the lab: the ways to a stream that Jetlab cannot see. */
    unless: z.array(z.string()).optional(),
  }),
  z.object({ at: z.literal('unknown'), because: z.string() }),
]);
export type PublishOutcome = z.infer<typeof PublishOutcome>;
export type Stored = Extract<PublishOutcome, { at: 'stored' }>;
export type Refused = Extract<PublishOutcome, { at: 'refused' }>;

/** The server's error texts by error code (server/errors.json). */
const TEXTS = {
  10002: 'resource limits exceeded for account',
  10023: 'insufficient resources',
  10054: 'message size exceeds maximum allowed',
  10060: 'expected stream does not match',
  10070: 'wrong last msg ID: ',
  10071: 'wrong last sequence: ',
  10077: '',
  10097: 'header size exceeds maximum allowed of 64k',
  10109: 'invalid operation on sealed stream',
  10111: '',
  10165: 'invalid per-message TTL',
  10166: 'per-message TTL is disabled',
  10168: 'message counters is disabled',
  10169: 'message counter increment is missing',
  10170: 'message counter has payload',
  10171: 'message counter increment is invalid',
  10172: 'message counter is broken',
  10174: 'atomic publish is disabled',
  10175: 'atomic publish sequence is missing',
  10176: 'atomic publish batch is incomplete',
  10177: 'atomic publish unsupported header used: ',
  10179: 'atomic publish batch ID is invalid',
  10185: 'JetStream minimum api level required',
  10188: 'message schedules is disabled',
  10189: 'message schedules pattern is invalid',
  10190: 'message schedules target is invalid',
  10191: 'message schedules invalid per-message TTL',
  10192: 'message schedules invalid rollup',
  10193: 'missing sequence for expected last sequence per subject',
  10199: 'atomic publish batch is too large: ',
  10200: 'atomic publish batch commit is invalid',
  10201: 'atomic publish batch contains duplicate message id',
  10203: 'message schedules source is invalid',
  10212: 'message schedules invalid scheduler',
  10223: 'message schedules time zone is invalid',
  10227: 'message stream source header is not allowed',
} as const;

/**
 * Builds the refusal for a server error code.
 *
 * @param value the detail that the server appends to the error text
 */
export function refuse(code: keyof typeof TEXTS, value: string | number = ''): Omit<Refused, 'stream'> {
  return { at: 'refused', code, text: `${TEXTS[code]}${value}` };
}
