import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { KvBucketDraft } from './kv-config.ts';

export const KvBucketName = z.string().min(1).max(252);

/**
 * One bucket in the list of buckets. Its figures come from its leader; without a leader they come from a replica, and
 * `stale` is set.
 */
export const KvBucketSummary = z.object({
  /** The bucket's options. */
  config: KvBucketDraft,
  stream: z.string(),
  /** Only for a mirror with a subject transform: the prefix under which it stores the keys. */
  keyPrefix: z.string().optional(),
  /**
   * The number of subjects in the bucket's stream. That is the number of keys, including deleted keys that still have a
   * marker. `null` if the stream has a source without a subject transform, because the subjects from that source are
   * not keys of this bucket.
   */
  subjects: z.number().nullable(),
  /** The number of stored revisions, including delete and purge markers. */
  messages: z.number(),
  bytes: z.number(),
  lastRevision: z.number(),
  leader: NodeName.nullable(),
  /** Nodes with a replica, leader first. */
  nodes: z.array(NodeName),
  stale: z.boolean(),
  /** Set if no server has reported the bucket's figures, which are 0 then. */
  untold: z.literal(true).optional(),
  created: z.string(),
});
export type KvBucketSummary = z.infer<typeof KvBucketSummary>;
