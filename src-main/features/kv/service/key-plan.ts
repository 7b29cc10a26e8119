import type { KvImportPlan, KvPlannedKey } from '../model/kv-bulk.ts';

/** The reasons that the plans of bulk writes give for refusing a key. */
export const IS_THERE = 'The key already exists.';
export const TTL_NOT_ALLOWED = 'The key has a TTL, but the bucket does not allow that.';

const MAX_SHOWN = 500;
const ORDER: readonly KvPlannedKey['action'][] = ['refused', 'overwrite', 'create', 'keep', 'same'];

/** Collects the plan of a bulk write key by key: the number of keys for each action, and the first keys as examples. */
export class KeyPlan {
  readonly #counts: KvImportPlan['counts'] = { create: 0, overwrite: 0, same: 0, keep: 0, refused: 0 };
  /** The first planned keys for each action. */
  readonly #keys = new Map(ORDER.map((action) => [action, [] as KvPlannedKey[]]));

  add({ reason, ...planned }: Omit<KvPlannedKey, 'reason'> & { reason: string | null }): void {
    this.#counts[planned.action] += 1;
    const shown = this.#keys.get(planned.action);
    if (shown !== undefined && shown.length < MAX_SHOWN)
      shown.push({ ...planned, ...(reason === null ? {} : { reason }) });
  }

  value(about: Pick<KvImportPlan, 'upload' | 'bucket' | 'bytes' | 'remarks'>): KvImportPlan {
    return { ...about, counts: this.#counts, keys: [...this.#keys.values()].flat().slice(0, MAX_SHOWN) };
  }
}
