import { z } from 'zod';
import { NextDelivery } from './next-delivery.ts';

export const PlaygroundId = z.string().max(64);

/** A message that the user received, and the user's ack or nak for it. */
export const Delivery = z.object({
  /** The number of this delivery within the session, starting at 1. */
  id: z.number().int(),
  streamSeq: z.number(),
  consumerSeq: z.number(),
  /** How many times the message has been delivered, including this delivery. */
  attempt: z.number().int(),
  /** The number of messages that were still waiting for their first delivery when this one was delivered. */
  pending: z.number(),
  subject: z.string(),
  size: z.number(),
  head: z.string().nullable(),
  headers: z.array(z.tuple([z.string(), z.string()])),
  /** The first 64 KiB of the payload, in Base64. */
  payload: z.string(),
  storedAt: z.number(),
  deliveredAt: z.number(),
  /** When the server redelivers the message; `null` if the consumer needs no acks. */
  deadline: z.number().nullable(),
  state: z.discriminatedUnion('at', [
    z.object({ at: z.literal('open') }),
    /** The user's ack, nak or term was sent. Only in the state `double-acked` has the server confirmed it. */
    z.object({
      at: z.enum(['acked', 'double-acked', 'naked', 'termed']),
      when: z.number(),
      tookMs: z.number().nullable(),
      note: z.string(),
    }),
    /** The ack wait has expired. A late ack may still count. */
    z.object({ at: z.literal('late'), when: z.number() }),
    z.object({ at: z.literal('unanswered'), when: z.number(), note: z.string() }),
  ]),
});
export type Delivery = z.infer<typeof Delivery>;

export const PlaygroundState = z.object({
  id: PlaygroundId,
  stream: z.string(),
  consumer: z.string(),
  kind: z.enum(['pull', 'push']),
  config: z.object({
    ackPolicy: z.string(),
    ackWaitMs: z.number().nullable(),
    /**
     * The consumer's backoff in milliseconds: the ack wait of the first delivery, the second, and so on. The last value
     * repeats.
     */
    backoffMs: z.array(z.number()),
    /** -1 means no limit. */
    maxDeliver: z.number(),
    maxAckPending: z.number(),
    deliverSubject: z.string().nullable(),
    deliverGroup: z.string().nullable(),
    priorityGroups: z.array(z.string()),
  }),
  /** The consumer's counters from the latest poll; `null` while the server does not answer. */
  figures: z
    .object({
      at: z.number(),
      pending: z.number(),
      ackPending: z.number(),
      redelivered: z.number(),
      waiting: z.number(),
      deliveredStreamSeq: z.number(),
      deliveredConsumerSeq: z.number(),
      floorStreamSeq: z.number(),
      floorConsumerSeq: z.number(),
      isPaused: z.boolean(),
      next: NextDelivery,
    })
    .nullable(),
  /** Why there are no figures. */
  problem: z.string().nullable(),
  /** Number of requested messages that have not arrived yet. */
  asked: z.number(),
  /** Why the last request ended before all messages had arrived: "no messages", "expired". */
  lastEnd: z.string().nullable(),
  /** The server's status code for `lastEnd`. */
  lastStatus: z.number().optional(),
  /** The deliveries of this session, newest first, at most 200. */
  deliveries: z.array(Delivery),
});
export type PlaygroundState = z.infer<typeof PlaygroundState>;

export const Answer = z.discriminatedUnion('how', [
  z.object({ how: z.literal('ack') }),
  /** Waits until the server has confirmed the ack. */
  z.object({ how: z.literal('double-ack') }),
  /** A nak. If `delayMs` is 0, the server redelivers the message at once and ignores the backoff. */
  z.object({ how: z.literal('nak'), delayMs: z.number().int().min(0).max(86_400_000) }),
  /** An in-progress ack, which restarts the ack wait. */
  z.object({ how: z.literal('progress') }),
  z.object({ how: z.literal('term'), reason: z.string().max(500) }),
]);
export type Answer = z.infer<typeof Answer>;
