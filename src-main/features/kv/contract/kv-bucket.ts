import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { KeyCounts } from '../model/key-counts.ts';
import { KvBucketName, KvBucketSummary } from '../model/kv-bucket.ts';
import { KvBucketDraft } from '../model/kv-config.ts';

const bucket = KvBucketName;

/** Key-value buckets. */
export const kvBucket = {
  'kv.buckets': topic({ past: 'none', params: z.null(), value: z.array(KvBucketSummary) }),
  /**
   * Counts the keys with a value and the deleted keys, by reading the headers of every key. Returns `null` if the read
   * is refused or takes more than two seconds.
   */
  'kv.countKeys': command({ effect: 'read', input: z.object({ bucket }), output: KeyCounts.nullable() }),
  /** Creates a bucket. If one with this name exists, fails with an error that lists the options that differ. */
  'kv.createBucket': command({
    effect: 'write',
    input: KvBucketDraft,
    output: z.object({ bucket, leader: NodeName.nullable() }),
  }),
  'kv.updateBucket': command({
    effect: 'write',
    input: KvBucketDraft,
    output: z.object({ bucket, snapshot: z.string().nullable() }),
  }),
  /** Deletes a bucket. `confirm` must be its name. Returns how much data was deleted. */
  'kv.removeBucket': command({
    effect: 'write',
    input: z.object({ bucket, confirm: z.string() }),
    output: z.object({
      messages: z.number().nullable(),
      bytes: z.number().nullable(),
      /** The id for `snapshot.undo`; `null` if the deletion cannot be undone. */
      snapshot: z.string().nullable(),
    }),
  }),
};
