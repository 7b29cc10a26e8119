import { z } from 'zod';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { Repeats } from './restored.ts';

export const StreamSummary = z.object({
  name: z.string(),
  subjects: z.array(z.string()),
  retention: z.string(),
  storage: z.string(),
  num_replicas: z.number().int(),
  /** Nanoseconds; 0 means no limit. */
  max_age: z.number(),
  /** -1 means no limit. */
  max_bytes: z.number(),
  messages: z.number(),
  bytes: z.number(),
  first_seq: z.number(),
  last_seq: z.number(),
  consumers: z.number().int(),
  leader: NodeName.nullable(),
  /** Nodes with a replica, leader first. */
  replicas: z.array(NodeName),
  /** `true` if the figures come from a replica, because no leader answers. */
  stale: z.boolean(),
  /** `true` if no server has reported the figures yet. They are then placeholder zeros. */
  untold: z.boolean().optional(),
  /** The tags in the stream's `placement`; missing if it has none. */
  tags: z.array(z.string()).optional(),
  created: z.string(),
});
export type StreamSummary = z.infer<typeof StreamSummary>;

export const LastKnownStream = StreamSummary.omit({ leader: true, stale: true });
export type LastKnownStream = z.infer<typeof LastKnownStream>;

/** The report of a copy (mirror or source) about its origin. */
export const StreamCopy = z.object({
  name: z.string(),
  /** Messages that are not copied yet. */
  lag: z.number(),
  /** Milliseconds since the last contact with the origin; `null` if there was none. */
  activeMs: z.number().nullable(),
  filter: z.string().nullable(),
  error: z.string().nullable(),
});

/** The progress of a stream that is changing its number of replicas or its placement, as the server reports it. */
export const StreamMove = z.object({
  /** The new number of replicas. */
  replicas: z.number().int(),
  /** The nodes that will have the replicas; empty if the server does not report them (before 2.15). */
  to: z.array(z.string()),
  /** What the server is waiting for, in its own words. */
  text: z.string(),
  members: z.array(z.object({ node: z.string(), current: z.boolean(), lag: z.number(), offline: z.boolean() })),
});
export type StreamMove = z.infer<typeof StreamMove>;

export const StreamDetail = z.object({
  /** The stream's configuration, without the `_nats.` metadata that the server adds. Includes unknown fields. */
  config: StreamConfig,
  /**
   * Identifies this version of the configuration. An update that passes the revision fails if another client has
   * changed the configuration since.
   */
  revision: z.string(),
  created: z.string(),
  state: z.object({
    messages: z.number(),
    bytes: z.number(),
    first_seq: z.number(),
    first_ts: z.string(),
    last_seq: z.number(),
    last_ts: z.string(),
    consumers: z.number().int(),
    subjects: z.number().int(),
    deleted: z.number().int(),
  }),
  cluster: z.object({
    leader: NodeName.nullable(),
    group: z.string().nullable(),
    replicas: z.array(z.object({ node: z.string(), current: z.boolean(), offline: z.boolean(), lag: z.number() })),
  }),
  mirror: StreamCopy.nullable(),
  sources: z.array(StreamCopy),
  /** Set while the stream scales or moves. */
  move: StreamMove.nullable(),
});
export type StreamDetail = z.infer<typeof StreamDetail>;

/**
 * The messages to delete: all, one subject (wildcards allowed), those before a sequence, or all except the newest. You
 * cannot use `keep` and `before` together.
 */
export const Purge = z.object({
  subject: z.string().optional(),
  /** Deletes messages below this sequence. */
  before: z.number().int().positive().optional(),
  /** Keeps this many of the newest messages. */
  keep: z.number().int().nonnegative().optional(),
});
export type Purge = z.infer<typeof Purge>;

/** Whether the user can undo the loss. */
export const Undo = z.discriminatedUnion('can', [
  z.object({ can: z.literal('undo'), days: z.number(), bytes: z.number() }),
  /** `reason` is a sentence, such as "Its messages are in memory." */
  z.object({ can: z.literal('no-undo'), reason: z.string() }),
]);
export type Undo = z.infer<typeof Undo>;

export const Losses = z.object({
  /** The number of messages that would be deleted; `null` if no server responds. */
  messages: z.number().nullable(),
  /** Size of the whole stream, even if only a part is deleted, because the server does not report sizes by subject. */
  bytes: z.number().nullable(),
  consumers: z.number().int().nullable(),
  /** The consumer with the most unprocessed messages (`num_pending + num_ack_pending`), and how many others have some. */
  unprocessed: z.object({ consumer: z.string(), messages: z.number(), others: z.number() }).nullable(),
  /** What a deletion does to the mirrors of the stream and to the streams that source it, in sentences. */
  copies: z.array(z.string()),
  undo: Undo,
});
export type Losses = z.infer<typeof Losses>;

/** A running or recently ended backup or restore. */
export const Transfer = z.object({
  id: z.string(),
  kind: z.enum(['backup', 'restore']),
  stream: z.string(),
  folder: z.string(),
  state: z.discriminatedUnion('at', [
    z.object({ at: z.literal('running') }),
    z.object({ at: z.literal('done'), messages: z.number(), repeats: Repeats.optional() }),
    z.object({ at: z.literal('cancelled') }),
    z.object({ at: z.literal('failed'), message: z.string(), help: z.string() }),
  ]),
  /**
   * `bytes` is how much has been transferred. `total` is the stream's size before compression for a backup, and the
   * size of the archive for a restore.
   */
  bytes: z.number(),
  total: z.number().nullable(),
  startedAt: z.number(),
  endedAt: z.number().nullable(),
});
export type Transfer = z.infer<typeof Transfer>;

export const Backup = z.object({
  folder: z.string(),
  stream: z.string(),
  messages: z.number(),
  bytes: z.number(),
  consumers: z.number().int(),
  takenAt: z.number(),
});
export type Backup = z.infer<typeof Backup>;
