import { z } from 'zod';
import { ConnectionId } from '#basics/nats/connection.ts';
import { KvBucketName as bucket } from './kv-bucket.ts';
import { KvImportFormat } from './kv-bulk.ts';
import { KvKey as key } from './kv-entry.ts';

/** What a bucket is compared with: another bucket, which may be on other servers, or an uploaded file. */
export const KvOther = z.union([
  z.object({
    bucket,
    /** The target that has the other bucket: `null` for the lab. If omitted, both buckets are on the same target. */
    site: ConnectionId.nullable().optional(),
  }),
  z.object({
    upload: z.string(),
    format: KvImportFormat,
    delimiter: z.string().min(1).max(4).default('.'),
    profile: z.string().max(200).optional(),
  }),
]);
export type KvOther = z.infer<typeof KvOther>;

export const KvDifference = z.object({
  key: z.string(),
  state: z.enum(['differs', 'only-here', 'only-there']),
  /**
   * The beginning of the value in this bucket; `null` if there is no value, or if it is not text. `there` is the same
   * for the other bucket or file.
   */
  here: z.string().nullable(),
  there: z.string().nullable(),
  /** For two JSON documents: the fields that differ, as JSON Pointers, with their values as JSON. */
  fields: z.array(z.object({ path: z.string(), here: z.string().nullable(), there: z.string().nullable() })),
});
export type KvDifference = z.infer<typeof KvDifference>;

export const KvComparison = z.object({
  /** The id of the comparison for `kv.take`, valid for half an hour. */
  comparison: z.string(),
  counts: z.object({ same: z.number(), differs: z.number(), onlyHere: z.number(), onlyThere: z.number() }),
  /** The first 1,000 differences, sorted by key. */
  differences: z.array(KvDifference),
  remarks: z.array(z.string()),
  /** Whether the bucket keeps the earlier values of a key. Without a history, a deletion is permanent. */
  keepsHistory: z.boolean().optional(),
});
export type KvComparison = z.infer<typeof KvComparison>;

/**
 * The keys to copy from the other bucket or file into this bucket. A chosen key that exists only in this bucket is
 * deleted.
 */
export const KvTaken = z.union([
  z.literal('all'),
  z
    .array(z.object({ key, fields: z.array(z.string()).max(1_000).optional().describe('only these fields') }))
    .max(20_000),
]);
export type KvTaken = z.infer<typeof KvTaken>;
