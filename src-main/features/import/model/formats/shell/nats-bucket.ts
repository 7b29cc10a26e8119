import { readTool, type ToolFields } from '#features/codegen/model/config/read-tool.ts';
import type { Fields } from '../../imported-design.ts';
import { reason, toolProblems, type Reason } from '../../remarks/remark.ts';
import { faultOfKv, kvStream, objectStream, withoutOptions, type BucketOptions } from '../../values/buckets.ts';
import type { Asset } from './asset.ts';

/** The options of `nats object add` that have a value, each with its name in `BucketOptions`. */
const OF_BUCKETS: ToolFields = {
  description: { type: 'string', wire: 'description' },
  ttl: { type: 'duration', wire: 'ttl' },
  replicas: { type: 'integer', wire: 'replicas' },
  'max-bucket-size': { type: 'bytes', wire: 'maxBytes' },
  storage: { type: 'string', wire: 'storage', enum: ['file', 'f', 'memory', 'm'], words: { f: 'file', m: 'memory' } },
};
const OF_KV: ToolFields = {
  ...OF_BUCKETS,
  history: { type: 'integer', wire: 'history' },
  'max-value-size': { type: 'bytes', wire: 'maxValueSize' },
  'marker-ttl': { type: 'duration', wire: 'markerTtl' },
};

/** The stream that `nats kv add` or `nats object add` creates. */
export function bucketOf(is: 'kv' | 'object', options: readonly string[]): Asset {
  const fields = is === 'kv' ? OF_KV : OF_BUCKETS;
  const given: Fields = {};
  const problems: Reason[] = [];
  let name = '';
  const others: string[] = [];
  const rest = [...options];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, no, option = '', value] = /^--(no-)?([\w-]+)(?:=([^]*))?$/.exec(word) ?? [];
    if (option in given) problems.push(reason('repeated-option', { option }));
    if (option === '' && name === '' && !word.startsWith('-')) name = word;
    else if (option === '') others.push(word);
    else if (option === 'compress' && (value ?? 'true') !== 'true')
      problems.push(reason('unread-option', { option: word }));
    else if (option === 'compress') given[option] = no === undefined;
    else if (Object.hasOwn(fields, option)) given[option] = value ?? rest.shift() ?? '';
    else
      problems.push(
        reason('unread-option', {
          option: `--${option} ${value ?? (rest[0]?.startsWith('--') === false ? rest.shift() : '')}`.trim(),
        }),
      );
  }
  problems.push(...others.map((word) => reason('stray-argument', { word })));
  for (const [option, value] of Object.entries(given))
    if (value === '' && option !== 'description') problems.push(reason('empty-option', { option }));
  const { compress, ...valued } = given;
  const read = readTool(Object.fromEntries(Object.entries(valued).filter(([, value]) => value !== '')), fields);
  const bucket = { ...(read.config as BucketOptions), compression: compress === true };
  if (!/^[\w-]+$/.test(name)) return { name, config: {}, problems, refusal: reason('bucket-name') };
  const refusal = is === 'kv' ? faultOfKv(name, bucket) : null;
  if (refusal !== null) return { name, config: {}, problems, refusal };
  // A variable in the place of an option can set any of them.
  const hasOpenOptions = others.some((word) => /[$`]/.test(word));
  problems.push(...toolProblems(read.problems));
  // Unlike other limits, the history cannot stay unset.
  if (is === 'kv' && bucket.history === undefined && ('history' in given || hasOpenOptions))
    problems.push(reason('unknown-history'));
  const unread = Object.entries(fields)
    .filter(([option, { wire }]) => (option in given || hasOpenOptions) && !(wire in read.config))
    .map(([option]) => option);
  const stream = withoutOptions((is === 'kv' ? kvStream : objectStream)(name, bucket), unread);
  return { name: stream.name, config: { ...stream }, problems };
}
