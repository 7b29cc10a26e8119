import { bytesOf } from './utf8.ts';

/** Hashes the UTF-8 bytes of a text with 32-bit FNV-1a, as the server does. */
export function fnv1a(text: string): number {
  let hash = 0x811c9dc5;
  for (const byte of bytesOf(text)) {
    hash ^= byte;
    hash = Math.imul(hash, 0x01000193);
  }
  return hash >>> 0;
}

/**
 * Returns the partition number for `key`, as the server's `partition()` function does. `key` is the chosen subject
 * tokens joined without a separator. `buckets` is the number of partitions; with 0, the result is 0.
 */
export function partitionOf(key: string, buckets: number): number {
  const count = buckets >>> 0;
  return count === 0 ? 0 : fnv1a(key) % count;
}

/** How many of the keys each partition gets. */
export function partitionCounts(keys: Iterable<string>, buckets: number): number[] {
  const counts = Array.from({ length: Math.max(0, Math.min(buckets, 10_000)) }, () => 0);
  for (const key of keys) {
    const at = partitionOf(key, buckets);
    if (at < counts.length) counts[at] = (counts[at] ?? 0) + 1;
  }
  return counts;
}
