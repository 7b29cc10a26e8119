import { join } from 'node:path';
import { z } from 'zod';
import { tarEntries } from '#domain/bytes/tar.ts';
import { hasRecords, readRecords } from './archive-records.ts';
import { DATA_FILE } from './backup-folder.ts';
import { S2Reader } from './s2-file.ts';

const TAR_BLOCK = 512;
/** A restored consumer whose `inactive_threshold` is below this may expire before Jetlab checks that it exists. */
const MIN_THRESHOLD_NANOS = 60e9;

const Config = z.object({
  name: z.string().optional(),
  durable_name: z.string().optional(),
  inactive_threshold: z.number().optional(),
  num_replicas: z.number().optional(),
  direct: z.boolean().optional(),
  sourcing: z.boolean().optional(),
});
type Config = z.infer<typeof Config>;

interface ArchivedConsumers {
  /**
   * The names of the consumers that must exist after a restore. Leaves out consumers that expire soon, and the internal
   * consumers of mirrors and sources, which the servers create again. The `consumer_count` in backup.json cannot be
   * used instead: it includes both kinds, and is set even if the backup was taken without consumers.
   */
  lasting: string[];
  /** Whether a consumer sets more than one replica itself, which a stream with one replica refuses. */
  needReplicas: boolean;
}

/** Reads the consumers of a backup. @throws if the archive cannot be read, or `signal` is aborted */
export async function archivedConsumers(folder: string, signal?: AbortSignal): Promise<ArchivedConsumers> {
  await using archive = new S2Reader(join(folder, DATA_FILE), signal);
  const configs = await ((await hasRecords(archive)) ? inRecords(archive) : inTar(archive));
  const lasting = configs.flatMap(
    ({ name, durable_name: durable, inactive_threshold: threshold, direct, sourcing }) => {
      const lasts = threshold ? threshold >= MIN_THRESHOLD_NANOS : Boolean(durable);
      return lasts && !direct && !sourcing ? durable || name || [] : [];
    },
  );
  return { lasting, needReplicas: configs.some(({ num_replicas: replicas = 0 }) => replicas > 1) };
}

async function inRecords(archive: S2Reader): Promise<Config[]> {
  const configs: Config[] = [];
  for await (const { name, sequence, payload } of readRecords(archive)) {
    // The consumers come before the first message.
    if (sequence > 0n) break;
    if (!name.toString().startsWith('consumers/')) continue;
    configs.push(z.object({ config: Config }).parse(JSON.parse(payload.toString())).config);
  }
  return configs;
}

async function inTar(archive: S2Reader): Promise<Config[]> {
  const configs: Config[] = [];
  const decoder = new TextDecoder();
  // Tar stores a long file name in a PAX entry before the file's own entry. Keep it in `pax`, and parse both together.
  for (let pax: Buffer[] = []; ;) {
    const [entry] = [...tarEntries(Buffer.concat([...pax, await archive.peek(TAR_BLOCK)]), decoder)].slice(pax.length);
    if (entry === undefined) return configs;
    if (entry.size === null) throw new RangeError('an entry of the archive is damaged');
    const length = TAR_BLOCK * (1 + Math.ceil(entry.size / TAR_BLOCK));
    pax = entry.type === 'x' ? [await archive.take(length)] : [];
    if (entry.type === 'x') continue;
    if (/^obs[/\\].+[/\\]meta\.inf$/.test(entry.name)) {
      const file = (await archive.take(length)).subarray(TAR_BLOCK, TAR_BLOCK + entry.size);
      configs.push(Config.parse(JSON.parse(file.toString())));
    } else await archive.skip(length);
  }
}
