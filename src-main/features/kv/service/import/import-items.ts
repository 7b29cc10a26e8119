import { isJetlabError } from '#basics/errors/errors.ts';
import type { KvExisting } from '../../model/kv-bulk.ts';
import type { BucketInfo } from '../bucket-info.ts';
import { fateOf, markEntry, putEntry, type KeyTools } from '../entries.ts';
import { refusedItem, type BulkItem, type BulkItems } from '../jobs/bulk-job.ts';
import type { KeyTable } from './key-table.ts';

type Verdict = 'write' | 'leave' | { refused: string };

/**
 * The writes of an import, as items of a bulk job. Each item is created on demand, because a million at once need a
 * gigabyte.
 */
export class ImportItems implements BulkItems {
  readonly #tools: KeyTools;
  readonly #bucketInfo: BucketInfo;
  readonly #table: KeyTable;
  readonly #existing: KvExisting;
  readonly #keys: string[] = [];
  readonly #indexes: (readonly number[])[] = [];
  readonly #verdicts: Verdict[] = [];

  constructor(tools: KeyTools, bucketInfo: BucketInfo, table: KeyTable, existing: KvExisting) {
    this.#tools = tools;
    this.#bucketInfo = bucketInfo;
    this.#table = table;
    this.#existing = existing;
  }

  /**
   * Adds the item for one key.
   *
   * @param indexes the indexes of the key's values in the `KeyTable`, in the order of the imported file
   */
  add(key: string, indexes: readonly number[], verdict: Verdict): void {
    this.#keys.push(key);
    this.#indexes.push(indexes);
    this.#verdicts.push(verdict);
  }

  get length(): number {
    return this.#keys.length;
  }

  at(i: number): BulkItem | undefined {
    const [key, verdict] = [this.#keys[i], this.#verdicts[i]];
    if (key === undefined || verdict === undefined) return undefined;
    return typeof verdict === 'object' ? refusedItem(key, verdict.refused) : this.#item(i, key, verdict === 'leave');
  }

  #item(i: number, key: string, isLeft: boolean): BulkItem {
    const [tools, bucketInfo, existing] = [this.#tools, this.#bucketInfo, this.#existing];
    const parts = isLeft ? [] : (this.#indexes[i] ?? []).map((at) => this.#table.at(at));
    return {
      key,
      deletes: (parts.at(-1)?.does ?? 'put') !== 'put',
      async run(writeId) {
        if (isLeft) return 'skipped';
        try {
          for (const [i, { does, value, ttl, headers }] of parts.entries()) {
            // If the key occurs several times in the file, write each value after the first unconditionally, because
            // the import itself has just written to the key.
            const expect = existing === 'overwrite' || i > 0 ? ({ at: 'any' } as const) : ({ at: 'absent' } as const);
            const id = i === parts.length - 1 ? writeId : `${writeId}-${i}`;
            if (does === 'put') await putEntry(tools, bucketInfo, { key, value, ttl, headers, expect, writeId: id });
            else await markEntry(tools, bucketInfo, { key, how: does, expect: { at: 'any' }, writeId: id });
          }
          return 'stored';
        } catch (error) {
          if (existing === 'keep' && isJetlabError(error, 'revision-conflict')) return 'skipped';
          throw error;
        }
      },
      wasStored: async (writeId) => (await fateOf(tools, bucketInfo, key, writeId)).stored,
    };
  }
}
