import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';

export const KvKey = z.string().min(1).max(4_000);
export const KvPattern = z.string().min(1).max(4_000);
/** Bytes as base64. 64 MiB is the highest possible limit for a message. */
export const KvBase64 = z.base64().max(90_000_000);
export const KvRevisionNumber = z.number().int().nonnegative();
const time = z.number().describe('milliseconds since the epoch');

/**
 * The operation of a revision. `expired` is the marker that the server writes when a key's TTL ends. Client libraries
 * report that marker as a purge.
 */
export const KvOperation = z.enum(['put', 'delete', 'purge', 'expired']);
export type KvOperation = z.infer<typeof KvOperation>;

/**
 * Which server answered a read. `direct`: any replica may have answered, so the value may be old; a message trace
 * identifies the replica. `leader`: the stream's leader answered, so the value is current.
 */
export const KvReadSource = z.object({
  via: z.enum(['direct', 'leader']),
  /** The node that responded; `null` if it is unknown. */
  node: NodeName.nullable(),
  leader: NodeName.nullable(),
  /** Why Jetlab read from the leader although the caller allowed any replica. */
  because: z.string().optional(),
});
export type KvReadSource = z.infer<typeof KvReadSource>;

export const KvEntry = z.object({
  key: KvKey,
  revision: KvRevisionNumber,
  time,
  operation: KvOperation,
  /** Size of the value in bytes. */
  size: z.number(),
  value: KvBase64,
  /** The original TTL of the value: seconds or a Go duration. */
  ttl: z.string().nullable(),
  headers: z.record(z.string(), z.array(z.string())),
});
export type KvEntry = z.infer<typeof KvEntry>;

export const KvRevision = KvEntry.omit({ value: true, headers: true });
export type KvRevision = z.infer<typeof KvRevision>;

/**
 * A batch of keys, stored as one array per field to keep it small, because a hundred thousand keys can be sent to the
 * window. `operations` has a letter for each key.
 */
const Rows = {
  keys: z.array(z.string()),
  revisions: z.array(z.number()),
  times: z.array(z.number()),
  /** Size of the value in bytes. */
  sizes: z.array(z.number()),
  /** One of `KEY_LETTERS` for each key. */
  operations: z.string(),
};

/**
 * The events of the feed that lists a bucket's keys: first every key's newest revision, then each change. A key can
 * occur several times. `listed` and `changes` are running totals of the rows sent, from which the window can tell
 * exactly how many it has missed.
 */
export const KvKeysItem = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('begin'),
    /** The number of keys that have not been listed yet. */
    pending: z.number(),
    /** The node whose replica sends the list; `null` if unknown. */
    node: NodeName.nullable(),
    /**
     * How the keys are read. `scan` means that the stream has no leader, so Jetlab reads one replica directly. The feed
     * then reports no changes until a leader is elected.
     */
    via: z.enum(['consumer', 'scan']),
    /** `true` if the bucket was recreated. The receiver must then discard the earlier events of this feed. */
    anew: z.boolean(),
  }),
  z.object({
    kind: z.literal('rows'),
    live: z.boolean(),
    listed: z.number(),
    changes: z.number(),
    pending: z.number(),
    ...Rows,
  }),
  z.object({ kind: z.literal('listed'), listed: z.number(), tookMs: z.number() }),
  /** Keys whose newest revision is lower than `before` were removed without a marker: they expired or were purged. */
  z.object({ kind: z.literal('ended'), before: z.number() }),
  /** The consumer was lost and created again. Nothing is missing, but keys can occur twice. */
  z.object({ kind: z.literal('resumed'), reason: z.string() }),
  z.object({ kind: z.literal('problem'), error: ErrorValue, isFinal: z.boolean() }),
]);
export type KvKeysItem = z.infer<typeof KvKeysItem>;

/**
 * The condition under which a write is stored. The server checks it, as the expected last sequence of the key's
 * subject.
 */
export const KvExpect = z.discriminatedUnion('at', [
  z.object({ at: z.literal('any') }),
  /** Only if the key does not exist: never written, deleted, purged or expired. */
  z.object({ at: z.literal('absent') }),
  z.object({ at: z.literal('revision'), revision: KvRevisionNumber }),
]);
export type KvExpect = z.infer<typeof KvExpect>;

/** A message in the stream of a bucket, as the window's diagram of the stream shows it. */
export const KvTapeMessage = z.object({
  seq: z.number(),
  subject: z.string(),
  key: z.string(),
  operation: KvOperation,
  size: z.number(),
  time,
  /** Whether the message is a rollup, which deleted every earlier message of its subject. */
  rollup: z.boolean(),
  /** Whether this is the newest message of its subject, and so the one that a read of the key returns. */
  isNewest: z.boolean(),
});

export const KvRaceStep = z.object({
  /** Milliseconds since the beginning of the race. */
  atMs: z.number(),
  writer: z.enum(['A', 'B']),
  does: z.enum(['read', 'send', 'stored', 'refused']),
  revision: KvRevisionNumber,
  value: z.string(),
  /** The outcome for display, such as "stored as revision 7". For a refused write, it is the server's error. */
  words: z.string(),
});
