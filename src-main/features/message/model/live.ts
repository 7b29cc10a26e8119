import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';

const Subject = z.string().min(1).max(1_024);
export const LiveId = z.string().max(64);

/** The source of messages for a live session. */
export const LiveSource = z.discriminatedUnion('kind', [
  /**
   * A core NATS subscription, which receives the messages published from now on, stored or not. It can be a queue group
   * with several members.
   */
  z.object({
    kind: z.literal('core'),
    subject: Subject,
    queue: z.object({ group: z.string().min(1).max(256), members: z.number().int().min(1).max(8) }).nullable(),
    /**
     * If set, the session replies to each request with this text, like a service. The text can have fields such as
     * `{{n}}`.
     */
    answers: z.string().max(10_000).optional(),
  }),
  /** Messages in the system account: events of servers and accounts. */
  z.object({ kind: z.literal('system'), subject: Subject }),
  /** The stored messages of a stream, with sequences. Uses an ordered consumer, which sends no acks. */
  z.object({
    kind: z.literal('stream'),
    stream: z.string().min(1).max(255),
    /** `null` means every subject of the stream. */
    subject: Subject.nullable(),
    start: z.enum(['new', 'first', 'last']),
  }),
]);
export type LiveSource = z.infer<typeof LiveSource>;

/** The filter that selects which of a live session's buffered messages are shown. Empty text and `null` match all. */
export const LiveFilter = z.object({
  subject: Subject.nullable(),
  /** Text to find in subject and payload. The search ignores the case of ASCII letters. */
  text: z.string().max(1_000),
});
export type LiveFilter = z.infer<typeof LiveFilter>;

export const LiveSourceState = z.object({
  key: z.number().int(),
  source: LiveSource,
  received: z.number(),
  perSecond: z.number(),
  /**
   * The number of messages that each member of the queue group has received. Without a queue group, it has one entry.
   */
  members: z.array(z.number()),
  /** Why there are no messages, if known. */
  problem: z.string().nullable(),
});
export type LiveSourceState = z.infer<typeof LiveSourceState>;

/**
 * The counters of a live session. Every received message is either still buffered (`kept`) or was dropped: `received` =
 * `kept` + `skipped.ring` + `skipped.paused` + `skipped.cleared`.
 */
export const LiveStatus = z.object({
  id: LiveId,
  isPaused: z.boolean(),
  filter: LiveFilter,
  sources: z.array(LiveSourceState),
  /** The node that the session is connected to; `null` without a connection. */
  node: NodeName.nullable(),
  /** The periods without a connection. Messages published in them are neither received nor counted. */
  outages: z.array(z.object({ at: z.number(), endedAt: z.number().nullable() })),
  received: z.number(),
  kept: z.number(),
  skipped: z.object({
    /** The number of messages that were dropped from the full buffer to make space for newer ones. */
    ring: z.number(),
    /** The number of messages that arrived during a pause while the buffer was full. */
    paused: z.number(),
    /** The number of messages that the user cleared. */
    cleared: z.number(),
  }),
  bytes: z.number(),
  bytesKept: z.number(),
  /** The limits of the session's buffer, in messages and in bytes. */
  bounds: z.object({ messages: z.number(), bytes: z.number() }),
  perSecond: z.number(),
  bytesPerSecond: z.number(),
  /** Messages in each of the last 60 seconds, oldest first. */
  history: z.array(z.number()),
  /**
   * The range of row indexes of the buffered messages that match the filter: `first` inclusive, `end` exclusive.
   * Neither number ever decreases.
   */
  view: z.object({ first: z.number(), end: z.number(), isComplete: z.boolean() }),
  subjects: z.object({
    /** The busiest subjects, at most 200, by rate and then by count. */
    top: z.array(z.object({ subject: z.string(), received: z.number(), perSecond: z.number(), bytes: z.number() })),
    distinct: z.number(),
    /** The number of messages that are not counted by subject, because only the first 20,000 subjects are tracked. */
    untold: z.number(),
  }),
  exchanges: z.object({
    isWatched: z.boolean(),
    asked: z.number(),
    answered: z.number(),
    waiting: z.number(),
    /** The number of requests without a reply within 30 s. */
    silent: z.number(),
  }),
});
export type LiveStatus = z.infer<typeof LiveStatus>;

export const LiveRow = z.object({
  /** The row's index among the buffered messages that match the session's filter. */
  index: z.number(),
  /** Number of the message among all received ones, from 1. */
  n: z.number(),
  at: z.number(),
  source: z.number().int(),
  /** The member of the queue group that received it, from 0. */
  member: z.number().int(),
  subject: z.string(),
  reply: z.string().nullable(),
  /** Payload bytes. */
  size: z.number(),
  headers: z.number().int(),
  /** The sequence, if the message comes from a stream. */
  seq: z.number().nullable(),
  /** The beginning of the payload as text; `null` if it is not text. */
  head: z.string().nullable(),
  /** The number of messages between the previous row and this one that were received but not buffered. */
  skippedBefore: z.number(),
  /** Why the payload does not match the schema of its subject; missing if no mismatch is known. */
  misfit: z.string().optional(),
});
export type LiveRow = z.infer<typeof LiveRow>;

/** A request with its reply, if there was one. */
export const LiveExchange = z.object({
  n: z.number(),
  at: z.number(),
  subject: z.string(),
  size: z.number(),
  head: z.string().nullable(),
  reply: z
    .object({ tookMs: z.number(), size: z.number(), head: z.string().nullable(), error: z.string().nullable() })
    .nullable(),
  isSilent: z.boolean(),
  /** The number of further replies to the same request. */
  more: z.number().int(),
});
export type LiveExchange = z.infer<typeof LiveExchange>;

/** A queue group as the servers list it among their subscriptions. Its members can belong to any application. */
export const QueueGroup = z.object({
  subject: z.string(),
  group: z.string(),
  members: z.array(
    z.object({
      node: NodeName,
      cid: z.number(),
      sid: z.string(),
      name: z.string().nullable(),
      /** The number of messages that this member has received since it subscribed. */
      messages: z.number(),
      isOwn: z.boolean(),
    }),
  ),
});
export type QueueGroup = z.infer<typeof QueueGroup>;
