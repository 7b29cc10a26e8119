import { describe, expect, test } from 'vitest';
import { processorMs } from '#broker/testing/processor-time.ts';
import {
  checkStreamConfig,
  newStreamConfig,
  streamIntents,
  type StreamConfig,
  type StreamCheckContext,
} from './index.ts';

const place: StreamCheckContext = {
  servers: 3,
  existing: [
    { name: 'ORDERS', subjects: ['orders.>'], config: { name: 'ORDERS', allow_direct: true } },
    { name: 'JOBS', subjects: ['jobs.>'], config: { name: 'JOBS', retention: 'workqueue' } },
  ],
  maxPayload: 1_048_576,
  version: '2.15.1',
};
/** A configuration without any problems. */
const CALM: StreamConfig = {
  name: 'BILLS',
  subjects: ['bills.>'],
  num_replicas: 3,
  max_age: 3_600e9,
  allow_direct: true,
};

const rulesOf = (change: Partial<StreamConfig>, more: Partial<StreamCheckContext> = {}) =>
  checkStreamConfig({ ...CALM, ...change }, { ...place, ...more }).map((problem) => problem.rule ?? problem.code);

test('reports no problem for a good configuration', () => {
  expect(rulesOf({})).toEqual([]);
});

describe('each advice offers at least two solutions, and every offered change removes it', () => {
  test.each<[string, Partial<StreamConfig>, Partial<StreamCheckContext>?]>([
    ['name-plain', { name: 'Büro' }],
    ['name-bucket', { name: 'KV_x' }],
    ['name-nul', { name: 'a\0b', storage: 'memory' }],
    ['no-subjects', { subjects: [] }],
    ['every-subject', { subjects: ['>'], no_ack: true, num_replicas: 1 }, { existing: [] }],
    ['literal-star', { subjects: ['bills.x*'] }],
    ['api-audits', { subjects: ['$JS.EVENT.ADVISORY.>'] }],
    ['reserved-subject', { subjects: ['bills.>', '$KV.x.>'] }],
    ['subject-nul', { subjects: ['bills.>', 'a\0'] }],
    [
      'many-subjects',
      { max_age: 0, max_bytes: 5 },
      { holds: { messages: 1, bytes: 1, subjects: 150_000, consumers: 0 } },
    ],
    ['queue-by-limits', {}, { intent: 'work-queue' }],
    ['interest-drops', { retention: 'interest' }],
    ['queue-means', { retention: 'workqueue', max_age: 0, max_bytes: -1 }],
    ['no-limit', { max_age: 0 }],
    ['no-limit', { max_age: 0, retention: 'workqueue' }],
    ['discard-per-subject', { discard: 'new', max_msgs_per_subject: 5 }],
    ['queue-discards-old', { retention: 'workqueue', max_age: 0, max_msgs: 9 }],
    ['queue-ages', { retention: 'workqueue', discard: 'new' }],
    ['reserves', { max_bytes: 1e6 }],
    ['memory-loses', { storage: 'memory' }],
    ['memory-compression', { storage: 'memory', compression: 's2' }],
    ['one-replica', { num_replicas: 1 }],
    ['even-replicas', { num_replicas: 2 }],
    ['async-acks', { persist_mode: 'async', num_replicas: 1 }],
    ['long-window', { max_age: 0, duplicate_window: 7_200e9 }],
    ['above-payload', { max_msg_size: 2e6 }],
    ['schedules-rollup', { allow_msg_schedules: true }],
    ['markers-silently', { subject_delete_marker_ttl: 1e9 }],
    ['slow-reads', { allow_direct: false }],
    ['mirror-direct-inherits', { subjects: [], mirror: { name: 'ORDERS' } }],
    ['no-acks', { no_ack: true }],
    ['for-ever-deny_delete', { deny_delete: true }],
    ['for-ever-deny_purge', { deny_purge: true }],
    ['seals', { sealed: true }, { now: CALM }],
    ['transform-idle', { subject_transform: { src: 'other.*', dest: 'b.{{wildcard(1)}}' } }],
    ['transform-constant', { subject_transform: { src: 'bills.*', dest: 'b' } }],
    ['republish-idle', { republish: { src: 'other.*', dest: 'b.{{wildcard(1)}}' } }],
    ['republish-nowhere', { republish: { dest: '' } }],
    ['no-origin', { sources: [{ name: 'NOWHERE' }] }],
    ['filter-finds-nothing', { sources: [{ name: 'ORDERS', filter_subject: 'other.x' }] }],
    ['copies-from-queue', { sources: [{ name: 'JOBS' }] }],
    ['too-old', { allow_atomic: true }, { version: '2.10.27' }],
  ])('%s', (rule, change, more = {}) => {
    const config = { ...CALM, ...change };
    const found = checkStreamConfig(config, { ...place, ...more }).find((problem) => problem.rule === rule);

    expect(found).toMatchObject({ severity: 'advice' });
    expect(found?.ways?.length).toBeGreaterThanOrEqual(2);
    const changing = found?.ways?.filter((way) => Object.keys(way.patch).length > 0) ?? [];
    expect(changing.length).toBeGreaterThan(0);
    for (const way of changing) {
      expect(rulesOf({ ...change, ...way.patch }, more), way.label).not.toContain(rule);
    }
  });
});

describe('each error offers solutions that work', () => {
  test('names the other stream and the common subject of an overlap', () => {
    const existing = [{ name: 'PAID', subjects: ['bills.*.paid'] }];
    const config = { ...CALM, subjects: ['bills.eu.*', 'x.us'] };

    expect(checkStreamConfig(config, { ...place, existing })).toMatchObject([
      {
        code: 10065,
        text: 'bills.eu.* overlaps with bills.*.paid of PAID in bills.eu.paid.',
        ways: [
          { label: 'Leave out bills.eu.*', patch: { subjects: ['x.us'] } },
          { patch: { sources: [{ name: 'PAID', filter_subject: 'bills.eu.paid' }] } },
        ],
      },
    ]);
  });

  test.each<[Partial<StreamConfig>]>([
    [{ subjects: ['>'] }],
    [{ subjects: ['bills.>', '$SYS.>'] }],
    [{ subjects: ['a.*.c', 'a.b.*'] }],
    [{ duplicate_window: 7_200e9 }],
    [{ discard_new_per_subject: true, max_msgs_per_subject: 2 }],
    [{ discard: 'new', discard_new_per_subject: true }],
    [{ num_replicas: 5 }],
    [{ persist_mode: 'async' }],
    [{ allow_msg_counter: true, discard: 'new' }],
    [{ allow_rollup_hdrs: true, deny_purge: true }],
    [{ mirror: { name: 'ORDERS' } }],
    [{ mirror_direct: true }],
    [{ placement: { preferred: 'n1' } }],
  ])('%o', (change) => {
    const errors = (patch: Partial<StreamConfig>) =>
      checkStreamConfig({ ...CALM, ...change, ...patch }, { ...place, existing: [] }).filter(
        (problem) => problem.severity === 'error',
      );
    const [problem] = errors({});

    expect(problem?.ways?.length).toBeGreaterThanOrEqual(2);
    for (const way of problem?.ways ?? []) expect(errors(way.patch), way.label).toEqual([]);
  });
});

test('reports an error for a field that the server version does not know', () => {
  expect(checkStreamConfig({ ...CALM, allow_batched: true }, { ...place, version: '2.12.3' })).toMatchObject([
    { field: 'allow_batched', severity: 'error', code: 10025 },
  ]);
});

test.each(streamIntents.map((intent) => intent.id))('%s is valid once its empty fields are filled in', (intent) => {
  const config = newStreamConfig(intent);
  const filled: StreamConfig = {
    ...config,
    name: 'NEW',
    ...(config.subjects?.length === 0 ? { subjects: ['new.>'] } : {}),
    ...(config.mirror ? { mirror: { name: 'ORDERS' } } : {}),
    ...(config.sources ? { sources: [{ name: 'ORDERS' }] } : {}),
  };

  const problems = checkStreamConfig(filled, { ...place, intent });

  expect(problems.filter((problem) => problem.severity === 'error')).toEqual([]);
});

test('reports only the missing name for an empty form', () => {
  const problems = checkStreamConfig(newStreamConfig('event-log'), place);

  expect(problems.map((problem) => problem.field)).toEqual(['name']);
});

test('does not throw on extreme numbers', () => {
  for (const value of [Number.NaN, Infinity, -1e300, 1e300, 0.1, Number.MIN_VALUE]) {
    const config = {
      ...CALM,
      max_age: value,
      max_bytes: value,
      duplicate_window: value,
      max_msg_size: value,
      num_replicas: value,
    };
    expect(() => checkStreamConfig({ ...config, retention: 'workqueue' }, place)).not.toThrow();
  }
});

test('checks a large configuration without quadratic time', () => {
  const subjects = Array.from({ length: 300 }, (_, i) => `bills.${i}.>`);
  const existing = Array.from({ length: 1_000 }, (_, i) => ({ name: `S${i}`, subjects: [`s${i}.>`, `t.*.${i}`] }));

  const ms = processorMs(() => checkStreamConfig({ ...CALM, subjects }, { ...place, existing }));

  // This time limit is far above the normal duration, but an algorithm with quadratic time would exceed it.
  expect(ms).toBeLessThan(3_000);
});
