import { z } from 'zod';
import { command, feed } from '#platform/protocol/contract.ts';
import { ApplicationHeaders } from '../model/application-headers.ts';
import { KvBucketName as bucket } from '../model/kv-bucket.ts';
import {
  KvBase64,
  KvEntry,
  KvExpect,
  KvKey,
  KvKeysItem,
  KvPattern,
  KvRaceStep,
  KvReadSource,
  KvRevision,
  KvRevisionNumber,
  KvTapeMessage,
} from '../model/kv-entry.ts';

/** Identifies a write, so that a retry does not store it twice. */
const writeId = z.string().regex(/^[\w-]{8,64}$/);

/** The commands and feeds that list a bucket's keys, and read or write one key at a time. */
export const kvKey = {
  'kv.keys': feed({
    params: z.object({ bucket, pattern: KvPattern.default('>'), contains: z.string().max(200).default('') }),
    item: KvKeysItem,
  }),
  /** Reads a key. `entry` is `null` if the key or the requested revision does not exist. */
  'kv.get': command({
    effect: 'read',
    input: z.object({
      bucket,
      key: KvKey,
      revision: KvRevisionNumber.optional(),
      from: z.enum(['any', 'leader']).default('any'),
    }),
    output: z.object({ entry: KvEntry.nullable(), source: KvReadSource }),
  }),
  /** The revisions of a key, newest first. `isWhole` is false if there are more than 1,000. */
  'kv.history': command({
    effect: 'read',
    input: z.object({ bucket, key: KvKey, from: z.enum(['any', 'leader']).default('any') }),
    output: z.object({ revisions: z.array(KvRevision), isWhole: z.boolean(), source: KvReadSource }),
  }),
  'kv.put': command({
    effect: 'write',
    input: z.object({
      bucket,
      key: KvKey,
      /** The value, up to 600 kB. A larger value must be sent as an upload in base64. */
      value: KvBase64.optional(),
      upload: z.string().optional(),
      expect: KvExpect,
      /** The value's TTL: `30s`, `24h`, or whole seconds. The bucket must allow TTLs for single keys. */
      ttl: z.string().max(32).optional(),
      headers: ApplicationHeaders.optional(),
      writeId: writeId.optional(),
    }),
    output: z.object({ revision: KvRevisionNumber, isRepeat: z.boolean() }),
  }),
  /** Asks the leader whether the write with this id was stored. */
  'kv.fate': command({
    effect: 'read',
    input: z.object({ bucket, key: KvKey, writeId }),
    output: z.object({ stored: z.boolean(), revision: KvRevisionNumber.nullable() }),
  }),
  /**
   * Deletes a key by adding a delete marker. Pass the returned `undo` id to `kv.undo` to restore the value. If `expect`
   * is `any`, the command fails for a key that does not exist.
   */
  'kv.delete': command({
    effect: 'write',
    input: z.object({ bucket, key: KvKey, expect: KvExpect, writeId: writeId.optional() }),
    output: z.object({ revision: KvRevisionNumber, undo: z.string().nullable() }),
  }),
  /** Purges a key: adds a purge marker and deletes every earlier revision. */
  'kv.purge': command({
    effect: 'write',
    input: z.object({ bucket, key: KvKey, expect: KvExpect, ttl: z.string().max(32).optional() }),
    output: z.object({ revision: KvRevisionNumber, removed: z.number() }),
  }),
  /** Restores deleted values, but only for keys that were not written since. */
  'kv.undo': command({
    effect: 'write',
    input: z.object({ undo: z.string() }),
    output: z.object({
      restored: z.number(),
      changedSince: z.array(z.string()),
      /** The number of deleted keys that cannot be restored, because their values were too large to keep. */
      notKept: z.number(),
    }),
  }),
  'kv.tape': command({
    effect: 'read',
    input: z.object({ bucket, key: KvKey.optional(), count: z.number().int().min(1).max(200).default(40) }),
    output: z.object({
      firstSeq: z.number(),
      lastSeq: z.number(),
      messages: z.array(KvTapeMessage),
      subjects: z.array(z.string()),
      stream: z.string(),
    }),
  }),
  /**
   * Demonstrates a write conflict: two clients write the same key at the same time. The writes are not simulated, so
   * they change the bucket.
   */
  'kv.race': command({
    effect: 'write',
    input: z.object({ bucket, key: KvKey, guarded: z.boolean() }),
    output: z.object({ steps: z.array(KvRaceStep), lostUpdate: z.boolean(), finalValue: z.string() }),
  }),
};
