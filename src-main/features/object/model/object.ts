import { z } from 'zod';
import { ErrorValue } from '#domain/error-value.ts';
import { NodeName } from '#domain/lab/node.ts';
import { ObjectBucketDraft } from './object-bucket.ts';

export const ObjectBucketName = z.string().regex(/^[-\w]{1,251}$/);
export const ObjectName = z.string().min(1).max(3_000);
export const ObjectRevision = z.number().int().nonnegative();
export const ObjectTransferId = z.string().max(64);

/** One bucket on the list, with figures from its leader, or from a replica if there is none (`stale`). */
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
  /** `SHA-256=` and base64url, as stored; empty for a link. */
  digest: z.string(),
  headers: z.record(z.string(), z.array(z.string())),
  metadata: z.record(z.string(), z.string()),
  link: z.object({ bucket: z.string(), name: z.string().nullable() }).nullable(),
  maxChunkSize: z.number().nullable(),
  /** The sequence of the object's meta message. */
  revision: ObjectRevision,
  /** The subject of the object's meta message. */
  subject: z.string(),
  /** Whether the object's meta message is stored under a subject where other clients do not look for it. */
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
  /** How often the transfer resumed after a failed request. */
  resumed: z.number(),
  digest: z.string().nullable(),
  /** Path of the written file or folder. */
  path: z.string().nullable(),
  /** Damaged objects, at most 200. */
  faults: z.array(ObjectFault),
  /** Additional notices: unused chunks, changed names. */
  remarks: z.array(z.string()),
  error: ErrorValue.nullable(),
});
export type Transfer = z.infer<typeof Transfer>;

/** A deleted object whose chunks still exist. */
export const RemovedObject = z.object({
  id: ObjectTransferId,
  bucket: z.string(),
  name: z.string(),
  size: z.number(),
  until: z.number(),
});
export type RemovedObject = z.infer<typeof RemovedObject>;
