import { join } from 'node:path';
import type { Repeats } from '../../model/restored.ts';
import { DATA_FILE } from './backup-folder.ts';
import { repeatsOf } from './keep-acks.ts';
import { readConsumers } from './read-archive.ts';

/** A restored consumer whose `inactive_threshold` is below this may expire before Jetlab checks that it exists. */
const MIN_THRESHOLD_NANOS = 60e9;

interface ArchivedConsumers {
  /**
   * The names of the consumers that must exist after a restore. Leaves out consumers that expire soon, and the internal
   * consumers of mirrors and sources, which the servers create again. The `consumer_count` in backup.json cannot be
   * used instead: it includes both kinds, and is set even if the backup was taken without consumers.
   */
  lasting: string[];
  /** Whether a consumer sets more than one replica itself, which a stream with one replica refuses. */
  needReplicas: boolean;
  repeats: Repeats;
}

/** Reads the consumers of a backup. @throws if the archive cannot be read, or `signal` is aborted */
export async function archivedConsumers(folder: string, signal?: AbortSignal): Promise<ArchivedConsumers> {
  const consumers = await readConsumers(join(folder, DATA_FILE), signal);
  const lasting = consumers.flatMap(({ name, config }) => {
    const { durable_name: durable, inactive_threshold: threshold, direct, sourcing } = config;
    const lasts = threshold ? threshold >= MIN_THRESHOLD_NANOS : Boolean(durable);
    return lasts && !direct && !sourcing ? name || [] : [];
  });
  const needReplicas = consumers.some(({ config }) => (config.num_replicas ?? 0) > 1);
  return { lasting, needReplicas, repeats: repeatsOf(consumers) };
}
