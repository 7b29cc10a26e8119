import { isJetlabError } from '#basics/errors/errors.ts';
import type { OutputOf } from '#features/contracts.ts';
import type { BucketInfo } from './bucket-info.ts';
import { putEntry, type KeyTools } from './entries.ts';
import type { DeletedKeys, DeletedKey } from './undo-buffer.ts';

const AT_ONCE = 32;

/**
 * Restores deleted values, but only for keys whose delete marker is still the newest revision.
 *
 * @returns the restored keys; if a write failed, also the remaining keys and the error
 */
export async function undoDelete(
  tools: KeyTools,
  bucketInfo: BucketInfo,
  { keys, notKept }: DeletedKeys,
): Promise<{ done: OutputOf<'kv.undo'>; left: DeletedKey[]; failure: Error | null }> {
  const changedSince: string[] = [];
  const open = new Set(keys);
  let restored = 0;
  let failure: Error | null = null;
  const queue = keys.values();
  const lane = async () => {
    for (const key of queue) {
      const { marker, ...value } = key;
      try {
        await putEntry(tools, bucketInfo, {
          ...value,
          expect: { at: 'revision', revision: marker },
          writeId: `undo-${bucketInfo.stream}-${marker}`,
        });
        restored += 1;
      } catch (error) {
        if (!isJetlabError(error, 'revision-conflict')) return void (failure ??= error as Error);
        changedSince.push(key.key);
      }
      open.delete(key);
      if (failure !== null) return;
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, lane));
  return { done: { restored, changedSince, notKept }, left: [...open], failure };
}
