import type { NatsConnection } from '@nats-io/transport-node';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { startTestCluster } from '#broker/testing/index.ts';
import { checkStreamConfig, type StreamConfig, type StreamCheckContext } from './index.ts';

/** A stream that every server accepts. */
const GOOD: StreamConfig = {
  name: 'GOOD',
  subjects: ['good.>'],
  retention: 'limits',
  storage: 'memory',
  num_replicas: 1,
  max_age: 0,
  max_bytes: -1,
};

/**
 * Valid changes to `GOOD`, each of one field or of a few related ones. The tests try them alone and in random
 * combinations.
 */
const FINE: Partial<StreamConfig>[] = [
  { subjects: [] },
  { subjects: ['bills.>', 'c.*'] },
  { subjects: ['d.b*', '$KV.x.>'] },
  { subjects: ['$JS.EVENT.ADVISORY.>', '$SYS.ACCOUNT.x.>'] },
  { subjects: ['$JS.>'], no_ack: true },
  { name: 'é' },
  { name: 'b-1_x' },
  { retention: 'interest' },
  { retention: 'workqueue' },
  { storage: 'file' },
  { num_replicas: 2 },
  { num_replicas: 0 },
  { max_age: 100_000_000 },
  { max_age: 3.1536e16 },
  { max_age: 60e9, duplicate_window: 60e9 },
  { duplicate_window: 1e8 },
  { max_bytes: 1_000_000 },
  { max_bytes: -2, max_msgs: -7, max_msgs_per_subject: -3, max_msg_size: -9, max_consumers: -4 },
  { max_msgs: 10, max_msgs_per_subject: 1, max_msg_size: 100, max_consumers: 3 },
  { discard: 'new' },
  { discard: 'new', discard_new_per_subject: true, max_msgs_per_subject: 1 },
  { description: 'x'.repeat(4_096) },
  { metadata: { a: 'b' } },
  { compression: 's2' },
  { first_seq: 1_000 },
  { allow_direct: true, allow_rollup_hdrs: true, deny_delete: true },
  { deny_purge: true },
  { no_ack: true },
  { allow_msg_ttl: true },
  { subject_delete_marker_ttl: 1e9 },
  { allow_msg_counter: true },
  { allow_msg_schedules: true },
  { allow_atomic: true, allow_batched: true },
  { persist_mode: 'async', storage: 'file' },
  { consumer_limits: { inactive_threshold: 1e9, max_ack_pending: 5 } },
  { placement: {} },
  { placement: { tags: ['node:n1'] } },
  { placement: { tags: ['NODE:n1'] } },
  { placement: { cluster: 'lab', tags: null } },
  { subject_transform: { src: 'good.*', dest: 'better.{{wildcard(1)}}' } },
  { subject_transform: { src: '', dest: '' } },
  { republish: { src: '>', dest: 'again.>' } },
  { republish: { dest: '' } },
  { republish: { src: 'good.x', dest: '' } },
  { republish: { src: 'good.*', dest: '' } },
  { republish: { dest: 'again.>', headers_only: true } },
  { subjects: [], mirror: { name: 'ORDERS', filter_subject: 'orders.eu' } },
  { subjects: [], mirror: { name: 'NOT_YET' } },
  { subjects: null, mirror: null, sources: [{ name: 'ORDERS' }, { name: 'ORDERS', filter_subject: 'orders.us' }] },
  { sources: [{ name: 'ORDERS', subject_transforms: [{ src: 'orders.>', dest: 'copied.>' }] }] },
  {
    sources: [
      {
        name: 'ORDERS',
        subject_transforms: [
          { src: 'orders.*.x', dest: 'b' },
          { src: 'orders.y.*', dest: 'c' },
        ],
      },
    ],
  },
  { sources: [{ name: 'X', external: { api: '$JS.hub.API', deliver: 'deliver.hub' } }] },
  { subjects: [], sources: [{ name: 'RAW', opt_start_time: '2026-01-31T08:00:00Z' }] },
];

const BAD: Partial<StreamConfig>[] = [
  ...['', 'a b', 'a.b', 'a*', '>', 'a/b', 'a\\b', 'a\tb', 'x'.repeat(256), 'é'.repeat(128)].map((name) => ({ name })),
  { name: 'ORDERS' },
  ...[
    '>',
    'a..b',
    '',
    ' a',
    'a.>.b',
    '*.INFO',
    '$JS.API.>',
    '$SYS.>',
    '$NRG.x',
    '$SYS.ACCOUNT',
    'orders.eu',
    '*.new',
  ].map((subject) => ({ subjects: [subject] })),
  { subjects: ['>'], no_ack: true },
  { subjects: ['a.*', '*.b'] },
  { subjects: ['a', 'a'] },
  { subjects: ['>'], no_ack: true, num_replicas: 3 },
  { num_replicas: -1 },
  { num_replicas: 4 },
  { num_replicas: 6 },
  { num_replicas: 1.5 },
  { max_age: -1 },
  { max_age: 99_999_999 },
  { max_age: 1.5 },
  { max_age: 9.3e18 },
  { max_bytes: 1e13 },
  { max_bytes: 9.3e18 },
  { max_msg_size: 3e9 },
  { max_msgs: 0.5 },
  { first_seq: -1 },
  { duplicate_window: -1 },
  { duplicate_window: 1 },
  { max_age: 60e9, duplicate_window: 61e9 },
  { description: 'x'.repeat(4_097) },
  { metadata: { a: 'x'.repeat(131_072) } },
  { discard: 'old', discard_new_per_subject: true, max_msgs_per_subject: 1 },
  { discard: 'new', discard_new_per_subject: true, max_msgs_per_subject: -1 },
  { sealed: true },
  { deny_purge: true, allow_rollup_hdrs: true },
  { subject_delete_marker_ttl: 1 },
  { subject_delete_marker_ttl: -1 },
  { allow_msg_counter: true, discard: 'new' },
  { allow_msg_counter: true, allow_msg_ttl: true },
  { allow_msg_counter: true, allow_msg_schedules: true },
  { allow_msg_counter: true, retention: 'interest' },
  { allow_msg_schedules: true, discard: 'new' },
  { persist_mode: 'async', storage: 'memory' },
  { persist_mode: 'async', storage: 'file', num_replicas: 3 },
  { persist_mode: 'async', storage: 'file', allow_atomic: true },
  { placement: { preferred: 'n1' } },
  { placement: { tags: ['nowhere'] } },
  { placement: { tags: ['node:n1'] }, num_replicas: 3 },
  { placement: { cluster: 'elsewhere' } },
  { mirror_direct: true },
  { subject_transform: { src: 'a..b', dest: 'c' } },
  { subject_transform: { src: 'good.*', dest: 'better.{{wildcard(2)}}' } },
  { subject_transform: { src: 'good.*', dest: 'better.*' } },
  { subject_transform: { src: 'good.>', dest: 'better' } },
  { subject_transform: { src: 'good.*', dest: 'b.{{nonsense(1)}}' } },
  { republish: { dest: 'good.x' } },
  { republish: { src: 'good.>', dest: 'again' } },
  { mirror: { name: 'ORDERS' } },
  { subjects: [], mirror: { name: '' } },
  { subjects: [], mirror: { name: 'ORDERS' }, sources: [{ name: 'RAW' }] },
  { subjects: [], mirror: { name: 'ORDERS' }, first_seq: 5 },
  { subjects: [], mirror: { name: 'ORDERS' }, allow_msg_counter: true },
  { subjects: [], mirror: { name: 'ORDERS' }, allow_atomic: true },
  { subjects: [], mirror: { name: 'ORDERS' }, allow_batched: true },
  { subjects: [], mirror: { name: 'ORDERS' }, allow_msg_schedules: true },
  { subjects: [], mirror: { name: 'ORDERS' }, subject_delete_marker_ttl: 1e9 },
  { subjects: [], mirror: { name: 'ORDERS' }, max_msg_size: 10 },
  { subjects: [], mirror: { name: 'ORDERS', opt_start_time: 'yesterday' } },
  { subjects: [], mirror: { name: 'ORDERS', opt_start_seq: -1 } },
  { subjects: [], mirror: { name: 'ORDERS', filter_subject: 'a', subject_transforms: [{ src: 'a', dest: 'b' }] } },
  { subjects: [], mirror: { name: 'ORDERS', subject_transforms: [{ src: 'a..', dest: 'b' }] } },
  { subjects: [], mirror: { name: 'ORDERS', subject_transforms: [{ src: 'a', dest: 'b.*' }] } },
  {
    subjects: [],
    mirror: {
      name: 'ORDERS',
      subject_transforms: [
        { src: 'a.*', dest: 'b' },
        { src: 'a.x', dest: 'c' },
      ],
    },
  },
  { subjects: [], mirror: { name: 'ORDERS', consumer: { name: '', deliver_subject: 'x' } } },
  { sources: [{ name: 'A.B' }] },
  { sources: [{ name: 'ORDERS' }, { name: 'ORDERS' }] },
  { sources: [{ name: 'ORDERS' }], allow_msg_schedules: true },
  { sources: [{ name: 'ORDERS' }], max_msg_size: 10 },
  { sources: [{ name: 'ORDERS', filter_subject: 'a', subject_transforms: [{ src: 'a', dest: 'b' }] }] },
  { sources: [{ name: 'ORDERS', subject_transforms: [{ src: 'a..', dest: 'b' }] }] },
  { sources: [{ name: 'ORDERS', subject_transforms: [{ src: 'a', dest: 'b.*' }] }] },
  {
    sources: [
      {
        name: 'ORDERS',
        subject_transforms: [
          { src: 'a.*', dest: 'b' },
          { src: 'a.x', dest: 'c' },
        ],
      },
    ],
  },
  { sources: [{ name: 'ORDERS', consumer: { name: 'c', deliver_subject: 'x.*' } }] },
  {
    sources: [
      { name: 'ORDERS', consumer: { name: 'c', deliver_subject: 'x' } },
      { name: 'ORDERS', filter_subject: 'a', consumer: { name: 'c', deliver_subject: 'x' } },
    ],
  },
  {
    sources: [
      { name: 'ORDERS', consumer: { name: 'c', deliver_subject: 'x' } },
      {
        name: 'ORDERS',
        consumer: { name: 'c', deliver_subject: 'y' },
        subject_transforms: [{ src: 'orders.eu', dest: 'eu' }],
      },
    ],
  },
  { subjects: [], mirror: { name: 'X', external: { api: '$JS.API' } } },
  { subjects: [], mirror: { name: 'X', external: { api: '$JS.hub.*' } } },
  { subjects: [], mirror: { name: 'X', external: { api: '$JS.hub.API', deliver: 'deliver.*' } } },
  { sources: [{ name: 'X', external: { api: '$JS.API' } }] },
  { sources: [{ name: 'X', external: { api: '$JS.hub.API', deliver: 'deliver.*' } }] },
  { name: 'LOOP', sources: [{ name: 'FROM_LOOP' }] },
  { sources: [{ name: 'GOOD' }] },
];

describe('three servers', () => {
  const lab = forAllTests(() => startTestCluster());
  const connection = forAllTests(() => lab.connect());
  const configs: StreamConfig[] = [
    { ...GOOD, name: 'ORDERS', subjects: ['orders.>'], max_msg_size: 1_000 },
    { ...GOOD, name: 'RAW', subjects: ['raw.*.in'] },
    { ...GOOD, name: 'FROM_LOOP', subjects: [], sources: [{ name: 'LOOP' }] },
  ];
  const place: StreamCheckContext = {
    servers: 3,
    existing: configs.map((config) => ({ name: config.name, subjects: config.subjects ?? [], config })),
    free: Array(3).fill({ file: 1e9, memory: 1e8 }),
    tags: [['node:n1'], ['node:n2'], ['node:n3']],
    cluster: 'lab',
    version: '2.15.1',
  };

  beforeAll(async () => {
    for (const config of configs) await create(connection, config);
  });

  const agree = async (config: StreamConfig): Promise<void> => {
    const codes = checkStreamConfig(config, place).flatMap((problem) =>
      problem.severity === 'error' ? [problem.code ?? 0] : [],
    );

    const ask = async () => {
      const answer = await create(connection, config);
      if (answer === null) await connection.request(`$JS.API.STREAM.DELETE.${config.name}`);
      return answer;
    };
    let refusal = await ask();
    // Ask again if the server disagrees with Jetlab's checks. All configurations use the same stream name, and the
    // servers may still be deleting the previous stream.
    if ((refusal === null) !== (codes.length === 0)) refusal = await ask();

    const what = JSON.stringify(config).slice(0, 600);
    if (codes.length === 0) expect(refusal, what).toBeNull();
    else expect(codes, `${refusal?.description} for ${what}`).toContain(refusal?.err_code);
  };

  test.each(FINE.map((change) => ({ change })))('the server and the check accept $change', async ({ change }) => {
    await agree({ ...GOOD, ...change });
    expect(checkStreamConfig({ ...GOOD, ...change }, place).filter((problem) => problem.severity === 'error')).toEqual(
      [],
    );
  });

  test.each(BAD.map((change) => ({ change })))('the server and the check refuse $change', async ({ change }) => {
    await agree({ ...GOOD, ...change });
    expect(checkStreamConfig({ ...GOOD, ...change }, place).some((problem) => problem.severity === 'error')).toBe(true);
  });

  test('the server and the check refuse the same combinations with the same code', async () => {
    const mixture = fc
      .array(
        fc.oneof({ weight: 5, arbitrary: fc.constantFrom(...FINE) }, { weight: 1, arbitrary: fc.constantFrom(...BAD) }),
        { minLength: 2, maxLength: 5 },
      )
      .map((changes) => Object.assign({}, GOOD, ...changes) as StreamConfig);
    await fc.assert(fc.property(mixture, agree), { numRuns: 250 });
  });
});

describe('one server', () => {
  const lab = forAllTests(() => startTestCluster({ servers: 1 }));
  const connection = forAllTests(() => lab.connect());

  test.each<[string, Partial<StreamConfig>]>([
    ['one replica', {}],
    ['three replicas', { num_replicas: 3 }],
    ['six replicas', { num_replicas: 6 }],
    ['more file storage than available', { max_bytes: 1e13, storage: 'file' }],
    ['more memory than available', { max_bytes: 1e13 }],
  ])('%s: the check and the server agree', async (_, change) => {
    const config = { ...GOOD, ...change };
    const place = { servers: 1, existing: [], free: [{ file: 1e9, memory: 1e8 }] };
    const expected = checkStreamConfig(config, place).find((problem) => problem.severity === 'error');

    const refusal = await create(connection, config);

    expect(refusal?.err_code).toBe(expected?.code);
  });
});

/**
 * Creates the stream, and returns the server's refusal or `null`. If the name is not a valid subject token, the subject
 * of the request has a placeholder instead.
 */
async function create(
  connection: NatsConnection,
  config: StreamConfig,
): Promise<{ err_code: number; description: string } | null> {
  const token = /^[^ \t\r\n\f.*>]+$/.test(config.name) ? config.name : 'TOKEN';
  const message = await connection.request(`$JS.API.STREAM.CREATE.${token}`, JSON.stringify(config), {
    timeout: 10_000,
  });
  return message.json<{ error?: { err_code: number; description: string } }>().error ?? null;
}
