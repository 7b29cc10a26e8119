import { sizeOfNats, storageOfNats } from '#features/codegen/model/config/read-tool.ts';
import type { Asset } from './asset.ts';
import { faultOfKv, kvStream, objectStream, UNKNOWN_HISTORY, withoutOptions } from './buckets.ts';
import type { Fields } from './imported-design.ts';
import { readWritten } from './written-config.ts';

/** The options of `nats kv add` and `nats object add`. */
const OF_BUCKETS = new Set(['ttl', 'replicas', 'max-bucket-size', 'description', 'storage']);
const OF_KV = new Set(['history', 'max-value-size', 'marker-ttl']);

/** The stream that `nats kv add` or `nats object add` creates. */
export function bucketOf(is: 'kv' | 'object', options: readonly string[]): Asset {
  const given: Fields = {};
  const problems: string[] = [];
  let name = '';
  const others: string[] = [];
  const rest = [...options];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, no, option = '', value] = /^--(no-)?([\w-]+)(?:=([^]*))?$/.exec(word) ?? [];
    if (option in given)
      problems.push(`the earlier --${option}, because the nats command refuses an option that is repeated`);
    if (option === '' && name === '' && !word.startsWith('-')) name = word;
    else if (option === '') others.push(word);
    else if (option === 'compress' && (value ?? 'true') !== 'true') problems.push(word);
    else if (option === 'compress') given[option] = no === undefined;
    else if (OF_BUCKETS.has(option) || (is === 'kv' && OF_KV.has(option))) given[option] = value ?? rest.shift() ?? '';
    else problems.push(`--${option} ${value ?? (rest[0]?.startsWith('--') === false ? rest.shift() : '')}`.trim());
  }
  problems.push(...others.map((word) => `the argument ${word}`));
  for (const [option, value] of Object.entries(given))
    if (value === '' && option !== 'description') problems.push(`--${option}, which has no value`);
  const read = readWritten(
    'stream',
    {
      max_age: given['ttl'],
      num_replicas: given['replicas'],
      max_bytes: sizeOfNats(String(given['max-bucket-size'] ?? '')),
      max_msg_size: sizeOfNats(String(given['max-value-size'] ?? '')),
      max_msgs_per_subject: given['history'],
      storage: storageOfNats(String(given['storage'] ?? '')),
      subject_delete_marker_ttl: given['marker-ttl'],
    },
    'program',
  );
  const { config } = read;
  const number = (field: string): number | undefined => config[field] as number | undefined;
  const bucket = {
    description: given['description'] as string | undefined,
    history: number('max_msgs_per_subject'),
    ttl: number('max_age'),
    markerTtl: number('subject_delete_marker_ttl'),
    maxValueSize: number('max_msg_size'),
    maxBytes: number('max_bytes'),
    storage: config['storage'] as 'file' | 'memory' | undefined,
    replicas: number('num_replicas'),
    compression: given['compress'] === true,
  };
  if (!/^[\w-]+$/.test(name))
    return { name, config: {}, problems, refusal: 'The name of a bucket can have only letters, digits, - and _.' };
  const refusal = is === 'kv' ? faultOfKv(name, bucket) : null;
  if (refusal !== null) return { name, config: {}, problems, refusal };
  if ('history' in given && bucket.history === undefined) read.problems.push(UNKNOWN_HISTORY);
  // A variable in the place of an option can set any of them.
  const hasOpenOptions = others.some((word) => /[$`]/.test(word));
  if (hasOpenOptions && is === 'kv' && !('history' in given)) read.problems.push(`possibly ${UNKNOWN_HISTORY}`);
  const unread = Object.entries({
    ...bucket,
    'max-bucket-size': bucket.maxBytes,
    'max-value-size': bucket.maxValueSize,
  })
    .filter(([option, value]) => (option in given || hasOpenOptions) && value === undefined)
    .map(([option]) => option);
  const stream = withoutOptions((is === 'kv' ? kvStream : objectStream)(name, bucket), unread);
  return { name: stream.name, config: { ...stream }, problems: [...problems, ...read.problems] };
}
