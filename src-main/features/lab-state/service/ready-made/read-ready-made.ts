import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, parse } from 'node:path';
import { formatCount } from '#basics/text/count.ts';
import { parseYamlValue } from '#basics/yaml/parse-yaml.ts';
import type { ReadyMadeState } from '../../model/lab-state.ts';
import { ReadyMadeFile } from './ready-made-file.ts';

export interface ReadyMade {
  /** The file name without its extension, such as `three-streams`. */
  id: string;
  file: ReadyMadeFile;
}

/**
 * Reads the states that come with Jetlab, sorted by title. Throws if a file is invalid, which a test catches by reading
 * all of them.
 */
export function readReadyMade(dir: string): ReadyMade[] {
  if (!existsSync(dir)) return [];
  return readdirSync(dir)
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => ({
      id: parse(name).name,
      file: ReadyMadeFile.parse(parseYamlValue(readFileSync(join(dir, name), 'utf8'))),
    }))
    .toSorted((a, b) => (a.file.title < b.file.title ? -1 : 1));
}

export function summaryOf({ id, file }: ReadyMade): ReadyMadeState {
  const holds = [
    ...file.streams.map((stream) => `Stream ${stream.name}, R${stream.num_replicas ?? 1}`),
    ...file.consumers.map(({ stream, config }) => `Consumer ${config.durable_name ?? config.name ?? ''} of ${stream}`),
    ...file.buckets.map(
      (bucket) => `KV bucket ${bucket.bucket}, R${bucket.replicas}, ${Object.keys(bucket.keys).length} keys`,
    ),
    ...(file.messages.length > 0
      ? [`${formatCount(file.messages.reduce((sum, message) => sum + message.count, 0))} messages`]
      : []),
  ];
  return { id, title: file.title, about: file.about, holds };
}
