import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { ObjectBucketDraft } from './object-bucket.ts';

export const ObjectBucketName = z.string().regex(/^[-\w]{1,251}$/);
export const ObjectName = z.string().min(1).max(3_000);
export const ObjectRevision = z.number().int().nonnegative();
export const ObjectTransferId = z.string().max(64);

/**
 * One bucket in the list of object buckets. Its figures come from its leader. Without a leader they come from a
 * replica, and `stale` is set.
 */
export const ObjectBucketSummary = z.object({
  config: ObjectBucketDraft,
  stream: z.string(),
  bytes: z.number(),
  messages: z.number(),
  sealed: z.boolean(),
  leader: NodeName.nullable(),
  /** Nodes with a replica, leader first. */
  nodes: z.array(NodeName),
  stale: z.boolean(),
  /** Set if no server has reported the bucket's figures, which are 0 then. */
  untold: z.literal(true).optional(),
  created: z.string(),
});
export type ObjectBucketSummary = z.infer<typeof ObjectBucketSummary>;

export const ObjectEntry = z.object({
  name: ObjectName,
  description: z.string(),
  nuid: z.string(),
  size: z.number(),
  chunks: z.number(),
  /** Milliseconds since the epoch. */
  time: z.number(),
  /** The digest as stored: `SHA-256=` followed by the hash in base64url. Empty if the object is a link to another. */
  digest: z.string(),
  headers: z.record(z.string(), z.array(z.string())),
  metadata: z.record(z.string(), z.string()),
  link: z.object({ bucket: z.string(), name: z.string().nullable() }).nullable(),
  maxChunkSize: z.number().nullable(),
  /** The sequence of the object's meta message. */
  revision: ObjectRevision,
  /** The subject of the object's meta message. */
  subject: z.string(),
  /**
   * Whether the object's meta message is on a non-standard subject, so that other clients do not find the object by its
   * name.
   */
  isOddlyNamed: z.boolean(),
});
export type ObjectEntry = z.infer<typeof ObjectEntry>;

/**
 * The events of the feed of a bucket's objects: first every object, then each change. An object can occur several
 * times. `gone` lists deleted names.
 */
export const ObjectListItem = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('begin'), pending: z.number(), anew: z.boolean() }),
  z.object({ kind: z.literal('entries'), entries: z.array(ObjectEntry), gone: z.array(z.string()) }),
  z.object({ kind: z.literal('listed'), count: z.number(), tookMs: z.number() }),
  /** The list continues after a problem; nothing is missing. */
  z.object({ kind: z.literal('resumed') }),
  z.object({ kind: z.literal('problem'), error: ErrorValue, isFinal: z.boolean() }),
]);
export type ObjectListItem = z.infer<typeof ObjectListItem>;

/** A damaged object. */
export const ObjectFault = z.object({ name: z.string(), reason: z.string() });

export const Transfer = z.object({
  id: ObjectTransferId,
  kind: z.enum(['upload', 'download', 'copy', 'verify', 'export']),
  bucket: z.string(),
  /** The name of the object, or of the current object if the transfer has several. */
  name: z.string(),
  state: z.enum(['running', 'paused', 'done', 'failed', 'cancelled']),
  bytes: z.number(),
  /** The total size; `null` if it is not known in advance. */
  totalBytes: z.number().nullable(),
  /** The number of chunks that a quorum has stored, or that were read. */
  chunks: z.number(),
  totalChunks: z.number().nullable(),
  /** Bytes in flight, without an ack. */
  inFlight: z.number(),
  /** Whether an ack for a chunk is missing. Jetlab then retries long enough for an election to finish. */
  waitsForQuorum: z.boolean(),
  /** The progress in objects, if the transfer has several; otherwise `null`. */
  objects: z.object({ done: z.number(), total: z.number() }).nullable(),
  bytesPerSecond: z.number(),
  startedAt: z.number(),
  endedAt: z.number().nullable(),
  /** How many times the transfer resumed after a failed request. */
  resumed: z.number(),
  digest: z.string().nullable(),
  /** Path of the written file or folder. */
  path: z.string().nullable(),
  /** Damaged objects, at most 200. */
  faults: z.array(ObjectFault),
  /** Notices for the user, such as about unused chunks or about names that had to be changed. */
  remarks: z.array(z.string()),
  error: ErrorValue.nullable(),
});
export type Transfer = z.infer<typeof Transfer>;

/** A deleted object whose chunks Jetlab still keeps, so that the deletion can be undone. */
export const RemovedObject = z.object({
  id: ObjectTransferId,
  bucket: z.string(),
  name: z.string(),
  size: z.number(),
  until: z.number(),
});
export type RemovedObject = z.infer<typeof RemovedObject>;
