import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { command, feed, topic } from '#platform/protocol/contract.ts';
import { ObjectBucketDraft } from './model/object-bucket.ts';
import {
  ObjectBucketName,
  ObjectBucketSummary,
  ObjectEntry,
  ObjectListItem,
  ObjectName,
  ObjectRevision,
  ObjectTransferId,
  RemovedObject,
  Transfer,
} from './model/object.ts';

/**
 * A piece of an upload in base64: at most 512 KiB, so that one call stays below the size limit of the socket to the
 * host.
 */
const piece = z.base64().max(700_000);

const transfer = z.object({ transfer: ObjectTransferId });
const target = z.object({ bucket: ObjectBucketName, name: ObjectName });

export const object = {
  'object.buckets': topic({ past: 'none', params: z.null(), value: z.array(ObjectBucketSummary) }),
  'object.createBucket': command({
    effect: 'write',
    input: ObjectBucketDraft,
    output: z.object({ bucket: z.string() }),
  }),
  /** Updates the options of a bucket. Refuses a change to an option that is fixed once the bucket exists. */
  'object.updateBucket': command({
    effect: 'write',
    input: ObjectBucketDraft,
    output: z.object({ bucket: z.string(), snapshot: z.string().nullable() }),
  }),
  'object.removeBucket': command({
    effect: 'write',
    input: z.object({ bucket: ObjectBucketName, confirm: z.string() }),
    output: z.object({
      messages: z.number().nullable(),
      bytes: z.number().nullable(),
      /** The id for `snapshot.undo`; `null` if the deletion cannot be undone. */
      snapshot: z.string().nullable(),
    }),
  }),
  /** Seals a bucket permanently: objects can no longer be added, changed or deleted. */
  'object.sealBucket': command({
    effect: 'write',
    input: z.object({ bucket: ObjectBucketName, confirm: z.string() }),
    output: z.null(),
  }),

  'object.list': feed({ params: z.object({ bucket: ObjectBucketName }), item: ObjectListItem }),
  'object.get': command({ effect: 'read', input: target, output: ObjectEntry }),
  /** Reads a byte range of an object, at most 1 MiB. For a link, reads from the object that it points to. */
  'object.range': command({
    effect: 'read',
    input: target.extend({
      offset: z.number().int().nonnegative(),
      length: z.number().int().positive().max(1_048_576),
    }),
    output: z.object({ entry: ObjectEntry, base64: z.base64() }),
  }),
  /** Lists the stream sequences of an object's chunks, at most 20,000. */
  'object.chunks': command({
    effect: 'read',
    input: target,
    output: z.object({
      subject: z.string(),
      chunks: z.array(z.object({ seq: z.number(), size: z.number() })),
      total: z.number(),
      nodes: z.array(NodeName),
      leader: NodeName.nullable(),
    }),
  }),

  /**
   * Begins an upload. `replaces` is the revision of the existing object with this name, as the user last saw it, or 0
   * if the name is unused. The upload is refused if that object has changed since.
   */
  'object.putBegin': command({
    effect: 'write',
    input: target.extend({
      size: z.number().int().nonnegative().nullable(),
      replaces: ObjectRevision,
      chunkSize: z.number().int().min(1).max(64_000_000).nullable(),
      description: z.string(),
      headers: z.record(z.string(), z.array(z.string())),
      metadata: z.record(z.string(), z.string()),
    }),
    output: transfer,
  }),
  /** Sends the next piece of an upload. Returns when the host can take another. */
  'object.putPiece': command({ effect: 'write', input: transfer.extend({ base64: piece }), output: z.null() }),
  'object.putEnd': command({ effect: 'write', input: transfer, output: ObjectEntry }),

  /**
   * Saves an object to a file on this machine. Never overwrites a file. The file has a temporary name until the
   * object's digest has been checked.
   */
  'object.save': command({
    effect: 'read',
    input: target.extend({
      directory: z.string().nullable(),
      fileName: z.string().nullable(),
      replaces: z.boolean().optional(),
    }),
    output: transfer,
  }),
  'object.exportBucket': command({
    effect: 'read',
    input: z.object({ bucket: ObjectBucketName, directory: z.string().nullable() }),
    output: transfer,
  }),
  /** Checks the digest of every object. */
  'object.verifyBucket': command({ effect: 'read', input: z.object({ bucket: ObjectBucketName }), output: transfer }),
  'object.copy': command({
    effect: 'write',
    input: z.object({ from: target, to: target, replaces: ObjectRevision }),
    output: transfer,
  }),

  'object.transfers': topic({ past: 'none', params: z.null(), value: z.array(Transfer) }),
  'object.pause': command({ effect: 'read', input: transfer, output: z.null() }),
  'object.resume': command({ effect: 'read', input: transfer, output: z.null() }),
  'object.cancel': command({ effect: 'read', input: transfer, output: z.null() }),
  'object.dismiss': command({ effect: 'read', input: transfer, output: z.null() }),

  /**
   * Deletes the object at once for all clients. Its chunks are deleted only some minutes later, and until then the
   * deletion can be undone.
   */
  'object.remove': command({
    effect: 'write',
    input: target.extend({ revision: ObjectRevision }),
    output: RemovedObject,
  }),
  'object.removed': topic({ past: 'none', params: z.null(), value: z.array(RemovedObject) }),
  'object.undoRemove': command({ effect: 'write', input: z.object({ id: ObjectTransferId }), output: ObjectEntry }),
  'object.purgeRemoved': command({ effect: 'write', input: z.object({ id: ObjectTransferId }), output: z.null() }),
  'object.edit': command({
    effect: 'write',
    input: target.extend({
      revision: ObjectRevision,
      to: ObjectName,
      description: z.string(),
      headers: z.record(z.string(), z.array(z.string())),
      metadata: z.record(z.string(), z.string()),
    }),
    output: ObjectEntry,
  }),
  'object.link': command({
    effect: 'write',
    input: target.extend({ to: z.object({ bucket: ObjectBucketName, name: ObjectName.nullable() }) }),
    output: ObjectEntry,
  }),
  /** Finds chunks that belong to no object, such as those of a client that crashed during an upload. */
  'object.orphans': command({
    effect: 'read',
    input: z.object({ bucket: ObjectBucketName }),
    output: z.array(z.object({ nuid: z.string(), chunks: z.number() })),
  }),
  'object.removeOrphans': command({
    effect: 'write',
    input: z.object({ bucket: ObjectBucketName, nuids: z.array(z.string()) }),
    output: z.object({ chunks: z.number() }),
  }),
};
