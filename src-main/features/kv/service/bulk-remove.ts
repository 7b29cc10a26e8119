import { isJetlabError } from '#basics/errors/errors.ts';
import { readFromLeader, type StoredMessage } from '#features/bucket/service/read-message.ts';
import type { BucketInfo } from './bucket-info.ts';
import { deleteEntry } from './delete-entry.ts';
import { fateOf, markEntry, type KeyTools } from './entries.ts';
import type { BulkItem } from './jobs/bulk-job.ts';
import { operationOf } from './kv-message.ts';
import { toDeletedKey, type DeletedKeys } from './undo-buffer.ts';

/** Maximum size of the values that Jetlab keeps to undo one bulk delete. */
const MAX_KEPT_BYTES = 32_000_000;

/** Returns the items of a bulk job that purges these keys. */
export function purgeItems(tools: KeyTools, bucketInfo: BucketInfo, keys: Iterable<string>): BulkItem[] {
  return [...keys].map((key) => ({
    key,
    async run(writeId) {
      await markEntry(tools, bucketInfo, { key, how: 'purge', expect: { at: 'any' }, writeId });
      return 'stored';
    },
    wasStored: async (writeId) => (await fateOf(tools, bucketInfo, key, writeId)).stored,
  }));
}

/**
 * Returns the items of a bulk job that deletes these keys. As the items run, they collect the deleted values in
 * `shelved` for an undo, up to `MAX_KEPT_BYTES`.
 */
export function deleteItems(
  tools: KeyTools,
  bucketInfo: BucketInfo,
  keys: Iterable<string>,
): { items: BulkItem[]; shelved: DeletedKeys } {
  const deletedKeys: DeletedKeys = { bucket: bucketInfo.bucket, keys: [], notKept: 0 };
  let bytes = 0;
  const shelve = (key: string, hidden: StoredMessage, marker: number) => {
    if (bytes + hidden.data.length > MAX_KEPT_BYTES) return void (deletedKeys.notKept += 1);
    bytes += hidden.data.length;
    deletedKeys.keys.push(toDeletedKey(key, hidden, marker));
  };
  const items = [...keys].map((key): BulkItem => {
    let read: StoredMessage | null = null;
    return {
      key,
      async run(writeId) {
        try {
          const expect = { at: 'any' } as const;
          const onRead = (hidden: StoredMessage) => void (read = hidden);
          const { revision } = await deleteEntry(tools, bucketInfo, { key, expect, writeId, onRead });
          if (read !== null) shelve(key, read, revision);
          read = null;
          return 'stored';
        } catch (error) {
          if (isJetlabError(error, 'key-not-found')) return 'skipped';
          throw error;
        }
      },
      async wasStored(writeId) {
        const { stored, revision } = await fateOf(tools, bucketInfo, key, writeId);
        if (stored && read !== null) shelve(key, read, revision ?? 0);
        if (stored) read = null;
        return stored;
      },
    };
  });
  return { items, shelved: deletedKeys };
}

/**
 * Returns the items of a bulk job that removes delete markers. If a key's newest message is a marker, its item removes
 * the marker with all older revisions.
 */
export function markerItems(tools: KeyTools, bucketInfo: BucketInfo, keys: Iterable<string>): BulkItem[] {
  return [...keys].map((key): BulkItem => {
    const filter = `${bucketInfo.prefix}${key}`;
    const newest = () => readFromLeader(tools.account, bucketInfo.stream, { last_by_subj: filter });
    return {
      key,
      async run() {
        const marker = await newest();
        if (marker === null || operationOf(marker.headers) === 'put') return 'skipped';
        const context = { request: `the removal of the marker of ${key}`, stream: bucketInfo.stream };
        // Purges only up to the marker, so that a value that is written concurrently is not lost.
        await tools.account.api.purgeStream(bucketInfo.stream, { filter, seq: marker.seq + 1 }, context);
        return 'stored';
      },
      wasStored: async () => (await newest()) === null,
    };
  });
}
