import { Turns } from '#basics/node/wait/turns.ts';
import { formatBytes, formatLimitBytes } from '#basics/text/bytes.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { kvError } from '../../model/errors.ts';
import type { KvExisting, KvImportPlan, KvOddNames } from '../../model/kv-bulk.ts';
import { checkKey, proposeKey } from '../../model/kv-key.ts';
import type { BucketInfo } from '../bucket-info.ts';
import type { KeyTools } from '../entries.ts';
import type { BulkItems } from '../jobs/bulk-job.ts';
import { IS_THERE, KeyPlan, TTL_NOT_ALLOWED } from '../key-plan.ts';
import { ImportItems } from './import-items.ts';
import type { KeyTable } from './key-table.ts';
import { asText, type ParsedKey } from './parsed-key.ts';
import { presentValues } from './present-values.ts';
import type { KeyText } from './read-text.ts';

const IS_MASKED = 'The file has *** in place of a secret of this value. Export it with its secrets.';

/** Plans an import key by key, by comparing the file with the bucket's current values. Writes nothing. */
export async function planWrites(
  tools: KeyTools,
  bucketInfo: BucketInfo,
  { keys, remarks }: KeyText,
  options: { upload: string; existing: KvExisting; prefix: string; oddNames: KvOddNames },
): Promise<{ plan: KvImportPlan; items: BulkItems }> {
  if (bucketInfo.config.mirror !== null) {
    throw kvError('read-only-bucket', { bucket: bucketInfo.bucket, origin: bucketInfo.config.mirror });
  }
  const turns = new Turns();
  const groups = await groupByKey(keys, options, turns);
  const present = await presentValues(tools.account, bucketInfo, groups);
  const plan = new KeyPlan();
  const writes = new ImportItems(tools, bucketInfo, keys, options.existing);
  let bytes = 0;
  let growth = 0;
  let endedTtls = 0;
  let lostKeys = 0;
  for (const [key, places] of groups) {
    if (turns.isDue) await turns.give();
    const parts = places.map((at) => keys.at(at));
    const last = parts.at(-1);
    if (last === undefined) continue;
    const names = new Set(parts.map((part) => `${options.prefix}${part.key}`));
    const wrong =
      names.size > 1
        ? `${[...names].join(' and ')} would get the same name.`
        : (problemOf(key, parts, bucketInfo) ?? (present.isMasked(key, last) ? IS_MASKED : null));
    const action = wrong === null ? present.actionFor(key, last, parts.length, options.existing) : 'refused';
    const problem = wrong ?? (action === 'refused' ? IS_THERE : null);
    if (action === 'create' || action === 'overwrite') {
      bytes += parts.reduce((sum, { value }) => sum + value.length, 0);
      growth += present.growthOf(key, last);
      if (action === 'overwrite' && present.endsTtl(key, last)) endedTtls += 1;
    }
    const deletesForGood =
      parts.some(({ does }) => does === 'purge') || (last.does === 'delete' && bucketInfo.config.history === 1);
    if (action === 'overwrite' && deletesForGood) lostKeys += 1;
    const [name = key] = names;
    const proposal = last.problem === undefined && checkKey(key) !== null ? proposeKey(key) : null;
    plan.add({
      key,
      line: last.line,
      action,
      size: last.value.length,
      reason: problem,
      ...(last.problem === undefined && last.does === 'put' ? shownValue(last.value) : {}),
      ...(name === key ? {} : { was: name }),
      ...(proposal === null ? {} : { proposal }),
    });
    const isLeft = action === 'same' || action === 'keep';
    writes.add(key, places, problem === null ? (isLeft ? 'leave' : 'write') : { refused: problem });
  }
  present.requireSpace(growth);
  const notes = [...remarks, ...present.remarks];
  if (endedTtls > 0) {
    const ended = formatCountOf(endedTtls, 'key');
    notes.push(`The import ends the TTL of ${ended}: the new values stay. To keep a TTL, add the field "ttl".`);
  }
  const loss = `The file has delete or purge markers, which permanently delete the values of ${formatCountOf(lostKeys, 'key')} of ${bucketInfo.bucket}.`;
  return {
    plan: {
      ...plan.value({ upload: options.upload, bucket: bucketInfo.bucket, bytes, remarks: notes }),
      ...(lostKeys > 0 && { loss }),
    },
    items: writes,
  };
}

const MAX_SHOWN = 200;

function shownValue(value: Uint8Array): { value?: string } {
  // Decode only the start of the value: four bytes, the UTF-8 maximum, for each character to show.
  let end = Math.min(value.length, (MAX_SHOWN + 1) * 4);
  // Do not cut inside a character. Its continuation bytes have the form 10xxxxxx.
  while (end > MAX_SHOWN && ((value[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  const text = asText(value.subarray(0, end));
  return text === null ? {} : { value: text.length > MAX_SHOWN ? `${text.slice(0, MAX_SHOWN)}…` : text };
}

/** Maps each key to the indexes of its values in the `KeyTable`. A key can occur several times in a file. */
async function groupByKey(
  keys: KeyTable,
  options: { prefix: string; oddNames: KvOddNames },
  turns: Turns,
): Promise<Map<string, number[]>> {
  const groups = new Map<string, number[]>();
  for (let at = 0; at < keys.length; at += 1) {
    if (turns.isDue) await turns.give();
    const name = `${options.prefix}${keys.nameAt(at)}`;
    const isReplaced = options.oddNames === 'replace' && checkKey(name) !== null && keys.at(at).problem === undefined;
    const key = isReplaced ? (proposeKey(name) ?? name) : name;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [at]);
    else group.push(at);
  }
  return groups;
}

function problemOf(key: string, parts: readonly ParsedKey[], { config }: BucketInfo): string | null {
  const own = parts.find((part) => part.problem !== undefined)?.problem;
  if (own !== undefined) return own;
  const illegal = checkKey(key);
  if (illegal !== null) {
    const proposal = proposeKey(key);
    return proposal === null ? illegal : `${illegal} A similar valid key is ${proposal}.`;
  }
  const big = parts.find(({ value }) => config.maxValueSize > 0 && value.length > config.maxValueSize);
  if (big !== undefined)
    return `The value has ${formatBytes(big.value.length)}. The bucket allows ${formatLimitBytes(config.maxValueSize)}.`;
  if (parts.some(({ ttl }) => ttl !== undefined) && config.markerTtl === 0) return TTL_NOT_ALLOWED;
  return null;
}
