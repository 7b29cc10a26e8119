import { isJetlabError } from '#basics/errors/errors.ts';
import { readFromLeader } from '#features/bucket/service/read-message.ts';
import type { KvCopyPlan, KvImportPlan } from '../model/kv-bulk.ts';
import { checkKey } from '../model/kv-key.ts';
import type { BucketInfo } from './bucket-info.ts';
import { chosenKeys } from './chosen-keys.ts';
import { fateOf, markEntry, putEntry, type KeyTools } from './entries.ts';
import { refusedItem, type BulkItem } from './jobs/bulk-job.ts';
import { IS_THERE, KeyPlan, TTL_NOT_ALLOWED } from './key-plan.ts';
import { operationOf, valueOf } from './kv-message.ts';

/** Plans a copy or move of keys. Returns the plan, and one bulk job item for each chosen key. */
export async function planCopy(
  tools: KeyTools,
  from: BucketInfo,
  to: BucketInfo,
  copy: KvCopyPlan,
): Promise<{ plan: KvImportPlan; items: BulkItem[] }> {
  const chosen = await chosenKeys(tools.account, from, copy.chosen);
  const there = await chosenKeys(tools.account, to, { keys: [], patterns: ['>'] });
  const plan = new KeyPlan();
  const items: BulkItem[] = [];
  const taken = new Set<string>();
  for (const [key, { hasTtl }] of chosen) {
    const stripped = copy.strip !== '' && key.startsWith(copy.strip) ? key.slice(copy.strip.length) : key;
    const target = `${copy.prefix}${stripped}`;
    const isThere = there.has(target);
    const reason = first([
      [from.bucket === to.bucket && target === key, 'The copy would have the same name as the original.'],
      [taken.has(target), 'Another chosen key would get the same name.'],
      [isThere && copy.existing === 'fail', IS_THERE],
      [hasTtl && to.config.markerTtl === 0, TTL_NOT_ALLOWED],
    ]);
    const problem = checkKey(target) ?? reason;
    const action = problem !== null ? 'refused' : !isThere ? 'create' : copy.existing === 'keep' ? 'keep' : 'overwrite';
    taken.add(target);
    plan.add({ key: target, line: null, action, size: 0, reason: problem });
    items.push(problem === null ? copyItem(tools, from, to, { key, target, copy }) : refusedItem(target, problem));
  }
  const remarks = [`Jetlab copies the newest revision of ${chosen.size} keys from ${copy.from}, not the older ones.`];
  return { plan: plan.value({ upload: '', bucket: to.bucket, bytes: 0, remarks }), items };
}

function first(reasons: readonly (readonly [applies: boolean, reason: string])[]): string | null {
  return reasons.find(([applies]) => applies)?.[1] ?? null;
}

function copyItem(
  tools: KeyTools,
  from: BucketInfo,
  to: BucketInfo,
  { key, target, copy }: { key: string; target: string; copy: KvCopyPlan },
): BulkItem {
  return {
    key: target,
    async run(writeId) {
      const source = await readFromLeader(tools.account, from.stream, { last_by_subj: `${from.prefix}${key}` });
      if (source === null || operationOf(source.headers) !== 'put') return 'skipped';
      try {
        const expect = copy.existing === 'overwrite' ? ({ at: 'any' } as const) : ({ at: 'absent' } as const);
        await putEntry(tools, to, { key: target, ...valueOf(source), expect, writeId });
      } catch (error) {
        if (copy.existing === 'keep' && isJetlabError(error, 'revision-conflict')) return 'skipped';
        throw error;
      }
      if (copy.move) {
        const expect = { at: 'revision' as const, revision: source.seq };
        await markEntry(tools, from, { key, how: 'delete', expect, writeId: `${writeId}-moved` });
      }
      return 'stored';
    },
    wasStored: async (writeId) =>
      copy.move
        ? (await fateOf(tools, from, key, `${writeId}-moved`)).stored
        : (await fateOf(tools, to, target, writeId)).stored,
  };
}
