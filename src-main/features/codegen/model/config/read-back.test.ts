import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { caseCount } from '#broker/testing/case-count.ts';
import {
  checkConsumerConfig,
  withConsumerDefaults,
  type ConsumerConfig,
} from '#features/config/model/consumer/index.ts';
import { checkStreamConfig, withStreamDefaults, type StreamConfig } from '#features/config/model/stream/index.ts';
import { consumerCode, streamCode } from './index.ts';
import { readNack } from './read-nack.ts';
import { CONSUMERS, STREAMS } from './samples.ts';
import { fromNack, fromNats, fromTerraform, type ReadBack } from './testdata/read-back.ts';

const TARGETS = [
  ['nack', (text: string, kind: 'stream' | 'consumer') => fromNack(parse(text), text, kind)],
  ['terraform', fromTerraform],
  ['cli', fromNats],
] as const;

const count = fc.integer({ min: 1, max: 5_000_000_000 });
const nanos = fc.oneof(
  fc.integer({ min: 1, max: 400 }).map((days) => days * 86_400e9),
  fc.integer({ min: 1, max: 100_000 }).map((seconds) => seconds * 1e9),
  fc.integer({ min: 100_000_000, max: 10_000_000_000 }),
);
const word = fc.oneof(
  fc.constantFrom('a b', "it's", '-x', '@y', '${z}', 'a=b', 'x:y', '"\\n'),
  fc.string({ minLength: 1 }),
);
const on = fc.constant(true);
const words = fc.dictionary(
  word.filter((key) => key !== '__proto__'),
  word,
  { minKeys: 1, maxKeys: 3 },
);
/** Returns one fast-check generator per field. Each generates an object that sets only that field. */
const changes = (context: Record<string, fc.Arbitrary<unknown>>): fc.Arbitrary<object>[] =>
  Object.entries(context).map(([field, value]) => value.map((item) => ({ [field]: item })));

const streamChange = fc.oneof(
  ...changes({
    description: word,
    subjects: fc.constantFrom(['a', 'b.>'], ['x,y'], ['-a'], []),
    retention: fc.constantFrom('limits', 'interest', 'workqueue'),
    max_age: nanos,
    max_bytes: fc.oneof(
      count,
      fc.integer({ min: 1, max: 40 }).map((size) => size * 2 ** 30),
    ),
    max_msgs: count,
    max_msgs_per_subject: count,
    max_msg_size: fc.integer({ min: 1, max: 2 ** 31 - 1 }),
    max_consumers: fc.integer({ min: 1, max: 100 }),
    discard: fc.constantFrom('old', 'new'),
    discard_new_per_subject: on,
    duplicate_window: nanos,
    consumer_limits: fc.record({ inactive_threshold: nanos, max_ack_pending: count }, { requiredKeys: [] }),
    storage: fc.constantFrom('file', 'memory'),
    num_replicas: fc.constantFrom(1, 2, 3),
    placement: fc.constantFrom({ cluster: 'lab' }, { tags: ['a'] }, { cluster: 'lab', tags: ['a', 'b'] }),
    compression: fc.constantFrom('none', 's2'),
    persist_mode: fc.constantFrom('default', 'async'),
    first_seq: count,
    no_ack: on,
    allow_direct: fc.boolean(),
    mirror_direct: on,
    deny_delete: on,
    deny_purge: on,
    allow_rollup_hdrs: on,
    allow_msg_ttl: on,
    subject_delete_marker_ttl: nanos,
    allow_msg_counter: on,
    allow_atomic: on,
    allow_batched: on,
    allow_msg_schedules: on,
    metadata: words,
    subject_transform: fc.constantFrom({ src: 'a', dest: 'c' }, { dest: 'all.>' }),
    republish: fc.constantFrom({ dest: 'again.>' }, { src: 'a', dest: 'c', headers_only: true }),
    mirror: fc.constantFrom({ name: 'ORDERS' }, { name: 'ORDERS', filter_subject: 'orders.eu', opt_start_seq: 5 }),
    sources: fc.constantFrom(
      [{ name: 'ORDERS' }, { name: 'RAW' }],
      [{ name: 'ORDERS', opt_start_time: '2026-01-31T08:00:00Z', subject_transforms: [{ src: 'a', dest: 'b' }] }],
      [{ name: 'FAR', external: { api: '$JS.far.API', deliver: 'far' } }],
      [{ name: 'ORDERS', consumer: { name: 'c', deliver_subject: 'x' } }],
    ),
  }),
);
const streams = fc
  .array(streamChange, { maxLength: 8 })
  .map((all) => Object.assign({ name: 'GOOD', subjects: ['good.>'] }, ...all) as StreamConfig)
  .map((config) => (config.mirror ? { ...config, subjects: [] } : config))
  .filter((config) =>
    checkStreamConfig(config, { servers: 3, existing: [] }).every((problem) => problem.severity !== 'error'),
  );

const stream: StreamConfig = { name: 'JOBS', subjects: ['jobs.>'] };
const consumerChange = fc.oneof(
  ...changes({
    description: word,
    ack_policy: fc.constantFrom('none', 'all', 'explicit'),
    ack_wait: nanos,
    max_deliver: fc.integer({ min: 3, max: 100 }),
    backoff: fc.constantFrom([1e9], [1e9, 5e9], [5e8, 1e9]),
    filter_subject: fc.constantFrom('jobs.a', 'jobs.>'),
    filter_subjects: fc.constant(['jobs.a', 'jobs.b']),
    replay_policy: fc.constantFrom('instant', 'original'),
    rate_limit_bps: count,
    sample_freq: fc.constantFrom('50%', '100', '7%'),
    max_waiting: fc.integer({ min: 1, max: 1_000 }),
    max_ack_pending: fc.oneof(fc.constant(-1), count),
    headers_only: on,
    max_batch: count,
    max_expires: nanos,
    max_bytes: count,
    inactive_threshold: nanos,
    num_replicas: fc.constantFrom(0, 1, 3),
    mem_storage: on,
    metadata: words,
    pause_until: fc.constant('2099-01-01T00:00:00Z'),
  }),
  fc.constantFrom<object>(
    { deliver_policy: 'last' },
    { deliver_policy: 'new' },
    { deliver_policy: 'last_per_subject', filter_subject: 'jobs.a' },
    { deliver_policy: 'by_start_sequence', opt_start_seq: 5 },
    { deliver_policy: 'by_start_time', opt_start_time: '2026-01-31T08:00:00Z' },
    { deliver_subject: 'out' },
    { deliver_subject: 'out', deliver_group: 'w', flow_control: true, idle_heartbeat: 5e9 },
    { priority_policy: 'pinned_client', priority_groups: ['a'] },
    { priority_policy: 'overflow', priority_groups: ['a'] },
  ),
);
const consumers = fc
  .array(consumerChange, { maxLength: 8 })
  .map((all) => Object.assign({ durable_name: 'good', ack_policy: 'explicit' }, ...all) as ConsumerConfig)
  .filter((config) =>
    checkConsumerConfig(config, { stream, existing: [] }).every((problem) => problem.severity !== 'error'),
  );

/**
 * Compares the configuration with the one read back from generated code, after filling in the server's defaults. Skips
 * the fields that the code cannot set.
 */
function expectSame(context: object, read: ReadBack, complete: (config: never) => object): void {
  const [meant, said] = [context, read.config].map((config) => plain(complete(config as never)));
  for (const path of read.unset) {
    for (const config of [meant, said]) drop(config, path.split('.'));
  }
  expect(plain(said)).toEqual(plain(meant));
}

function drop(config: unknown, [first = '', ...rest]: string[]): void {
  for (const item of Array.isArray(config) ? config : [config]) {
    const object = item as Record<string, unknown> | undefined;
    if (rest.length > 0) drop(object?.[first] ?? [], rest);
    else delete object?.[first];
  }
}

/** Returns the value without its false, zero and empty parts, which the server treats as not set. */
function plain(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== 'object' || value === null) return value;
  const kept = Object.entries(value).flatMap(([key, one]) => {
    const inner = plain(one);
    const isNothing = !inner || inner === '0' || (typeof inner === 'object' && Object.keys(inner).length === 0);
    return isNothing ? [] : [[key, inner]];
  });
  return Object.fromEntries(kept) as object;
}

/** Fills in the server's defaults, and `>` for a missing `src` of a subject transform or republish. */
const stream_ = (config: StreamConfig): object => {
  const { subject_transform, republish, ...complete } = withStreamDefaults(config);
  return {
    ...complete,
    ...(subject_transform && { subject_transform: { ...subject_transform, src: subject_transform.src || '>' } }),
    ...(republish && { republish: { ...republish, src: republish.src || '>' } }),
  };
};
const consumer_ = ({ name: _name, sample_freq, ...config }: ConsumerConfig): object => ({
  ...withConsumerDefaults(config),
  sample_freq: sample_freq?.replace('%', ''),
  priority_timeout: config.priority_policy === 'pinned_client' ? config.priority_timeout || 120e9 : 0,
});

test('Jetlab reads back the NACK manifests that it writes', async () => {
  const read = (text: string, kind: 'stream' | 'consumer'): ReadBack => ({
    config: readNack(parse(text))?.config ?? {},
    unset: fromNack(parse(text), text, kind).unset,
  });
  const stream = (config: StreamConfig) => expectSame(config, read(streamCode(config, 'nack').text, 'stream'), stream_);
  const consumer = (config: ConsumerConfig) =>
    expectSame(config, read(consumerCode('JOBS', config, 'nack').text, 'consumer'), consumer_);
  STREAMS.forEach(stream);
  CONSUMERS.forEach(consumer);
  await fc.assert(fc.property(streams, stream), { seed: 7, numRuns: caseCount(100) });
  await fc.assert(fc.property(consumers, consumer), { seed: 7, numRuns: caseCount(100) });
});

describe.each(TARGETS)('generated %s text, parsed as its target parses it', (language, read) => {
  test('gives back the same stream configuration, with any options', async () => {
    const same = (config: StreamConfig): void =>
      expectSame(config, read(streamCode(config, language).text, 'stream'), stream_);
    STREAMS.forEach(same);
    await fc.assert(fc.property(streams, same), { seed: 7, numRuns: caseCount(200) });
  });

  test('gives back the same consumer configuration, with any options', async () => {
    const same = (config: ConsumerConfig): void =>
      expectSame(config, read(consumerCode('JOBS', config, language).text, 'consumer'), consumer_);
    CONSUMERS.forEach(same);
    await fc.assert(fc.property(consumers, same), { seed: 7, numRuns: caseCount(200) });
  });
});
