import { z } from 'zod';
import { command } from '#platform/protocol/contract.ts';
import { KvBucketName as bucket } from '../model/kv-bucket.ts';
import { KvComparison, KvOther, KvTaken } from '../model/kv-compare.ts';
import { KvPattern } from '../model/kv-entry.ts';

/** The contract for comparing a bucket with a file or with another bucket. */
export const kvCompare = {
  'kv.compare': command({
    effect: 'read',
    input: z.object({ bucket, pattern: KvPattern.default('>'), other: KvOther }),
    output: KvComparison,
  }),
  /**
   * Changes the chosen keys of the compared bucket to match the other bucket or file. Skips a key that was changed
   * since the comparison.
   */
  'kv.take': command({
    effect: 'write',
    input: z.object({ comparison: z.string(), take: KvTaken }),
    output: z.object({ job: z.string() }),
  }),
};
