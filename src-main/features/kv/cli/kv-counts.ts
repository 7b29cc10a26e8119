import type { Lab } from '#cli/lab.ts';
import type { KvBucketSummary } from '../model/kv-bucket.ts';
import type { CountedBucket } from './format.ts';

const PARALLEL_COUNTS = 8;
/**
 * The time budget for counting keys. Once it is used up, the remaining buckets are not counted, so that listing many
 * large buckets stays fast.
 */
const DEADLINE_MS = 2_000;

/** Adds two counts to each bucket: the keys that have a value, and the deleted keys. */
export async function withKeyCounts(lab: Lab, buckets: readonly KvBucketSummary[]): Promise<CountedBucket[]> {
  const counted = buckets.map((bucket): CountedBucket => {
    const known = bucket.messages === 0 && !bucket.stale ? 0 : null;
    return { ...bucket, keys: known, markers: known };
  });
  // Skip buckets without a leader: counting needs a consumer, and creating a consumer needs the leader.
  const queue = counted.filter(({ keys, stale }) => keys === null && !stale);
  const deadline = performance.now() + DEADLINE_MS;
  const work = async (): Promise<void> => {
    for (let next = queue.shift(); next && performance.now() < deadline; next = queue.shift()) {
      // The bucket can have been deleted meanwhile.
      Object.assign(next, await lab.host.call('kv.countKeys', { bucket: next.config.bucket }).catch(() => null));
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_COUNTS }, work));
  return counted;
}
