import { z } from 'zod';
import { formatCountOf } from '#basics/text/count.ts';

/**
 * Counts the chunks of an object store that belong to no object. For comparison, it also has the number and total size
 * of the store's objects.
 */
export const UnusedChunks = z.object({
  chunks: z.number(),
  /** The number of uploads that wrote these chunks. */
  uploads: z.number(),
  objects: z.number(),
  /** The sum of the objects' sizes. */
  objectBytes: z.number(),
  /** The number of meta messages that mark an object as deleted. */
  markers: z.number().optional(),
  /** The objects with missing chunks: how many there are, and the names of the first few. */
  incomplete: z.object({ count: z.number(), names: z.array(z.string()) }).optional(),
  /** The names of the first few links to an object that this bucket no longer has. */
  brokenLinks: z.array(z.string()).optional(),
  /** The names of the first few objects with more stored chunks than their metadata counts. */
  withExtraChunks: z.array(z.string()).optional(),
});
export type UnusedChunks = z.infer<typeof UnusedChunks>;

/** Describes unused chunks: "8 chunks of 3 uploads that belong to no object". */
export function describeUnusedChunks({ chunks, uploads }: Pick<UnusedChunks, 'chunks' | 'uploads'>): string {
  return `${formatCountOf(chunks, 'chunk')} of ${formatCountOf(uploads, 'upload')} that ${chunks === 1 ? 'belongs' : 'belong'} to no object`;
}

/** If a bucket's last write is more recent than this, its unused chunks may belong to a running upload. */
export const UPLOAD_MS = 3_000;

/** The advice on how to remove unused chunks. */
export const REMOVE_CHUNKS =
  'When no upload is running, remove them in the window: “Look for leftover chunks” in the menu of the bucket. The objects stay';
