import { describe, expect, test } from 'vitest';
import {
  checkConsumerConfig,
  consumerIntents,
  diffConsumerConfig,
  isLastDelivery,
  newConsumerConfig,
  readConsumerConfig,
  redeliverySchedule,
  waitForAck,
  type ConsumerConfig,
  type ConsumerCheckContext,
} from './index.ts';

const place: ConsumerCheckContext = {
  stream: { name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3, max_age: 3_600e9 },
  existing: [],
  streams: [{ name: 'BILLS', subjects: ['bills.>'] }],
  matches: { 'orders.none': 0, 'orders.some': 7 },
  deadLetters: { kept: true },
  version: '2.15.1',
};
/** A configuration without any problems. */
const CALM: ConsumerConfig = {
  durable_name: 'calm',
  ack_policy: 'explicit',
  max_deliver: 5,
  filter_subject: 'orders.some',
};

const rulesOf = (change: Partial<ConsumerConfig>, more: Partial<ConsumerCheckContext> = {}) =>
  checkConsumerConfig({ ...CALM, ...change }, { ...place, ...more }).map((problem) => problem.rule ?? problem.code);

test('reports no problem for a good configuration', () => {
  expect(rulesOf({})).toEqual([]);
});

describe('each advice offers at least two solutions, and every offered change removes it', () => {
  test.each<[string, Partial<ConsumerConfig>, Partial<ConsumerCheckContext>?]>([
    ['filter-never', { filter_subject: 'bills.x' }],
    ['filter-nothing-yet', { filter_subject: 'orders.none' }],
    ['name-ignored', { name: 'other' }],
    ['group-of-pull', { deliver_group: 'g' }],
    ['push-into-stream', { deliver_subject: 'bills.out', flow_control: true, idle_heartbeat: 5e9 }],
    ['push-without-flow', { deliver_subject: 'out' }],
    ['acks-none', { ack_policy: undefined, max_deliver: undefined }],
    ['acks-none-interest', { ack_policy: 'none' }, { stream: { ...place.stream, retention: 'interest' } }],
    ['waits-without-acks', { ack_policy: 'none', ack_wait: 1e9 }],
    ['backoff-overrides', { ack_wait: 7e9, backoff: [1e9] }],
    ['short-wait', { ack_wait: 1e6 }],
    ['short-wait', { backoff: [1e6, 1e9] }],
    ['wait-over-age', { ack_wait: 7_200e9 }],
    ['no-pending-limit', { max_ack_pending: -1 }],
    ['deliver-for-ever', { max_deliver: -1 }],
    ['no-dead-letters', {}, { deadLetters: { kept: false } }],
    ['over-100', { sample_freq: '500%' }],
    ['one-replica', { num_replicas: 1 }],
    ['state-in-memory', { mem_storage: true }],
    ['durable-goes', { inactive_threshold: 60e9 }],
    ['too-old', { pause_until: '2099-01-01T00:00:00Z' }, { version: '2.10.27' }],
  ])('%s', (rule, change, more = {}) => {
    const found = checkConsumerConfig({ ...CALM, ...change }, { ...place, ...more }).find(
      (problem) => problem.rule === rule,
    );

    expect(found).toMatchObject({ severity: 'advice' });
    expect(found?.ways?.length).toBeGreaterThanOrEqual(2);
    const changing = found?.ways?.filter((way) => Object.keys(way.patch).length > 0) ?? [];
    expect(changing.length).toBeGreaterThan(0);
    for (const way of changing) expect(rulesOf({ ...change, ...way.patch }, more), way.label).not.toContain(rule);
  });
});

test.each([
  ['orders.new', ['filter-never']],
  ['v2.new', []],
])('knows that a stream renames its messages: %s', (filter_subject, rules) => {
  const stream = { ...place.stream, subject_transform: { src: 'orders.*', dest: 'v2.{{wildcard(1)}}' } };

  expect(rulesOf({ filter_subject }, { stream: { ...stream, subjects: ['orders.*'] } })).toEqual(rules);
});

test.each([
  [{}, 'until somebody deletes them'],
  [{ max_age: 3_600e9, max_msgs: 100 }, 'until max_age or max_msgs deletes them'],
  [{ max_msgs: 100, discard: 'new' as const }, 'until somebody deletes them'],
])('says how long a work queue with %j keeps what was given up', (limits, kept) => {
  const stream = { name: 'JOBS', retention: 'workqueue' as const, num_replicas: 3, ...limits };
  const [problem] = checkConsumerConfig(
    { ...CALM, filter_subject: '' },
    { ...place, stream, deadLetters: { kept: false } },
  );

  expect(problem?.text).toContain(`Such messages stay in the work queue ${kept}, and no client gets them.`);
});

test('offers a dead-letter stream for a consumer with a delivery limit', () => {
  const problems = checkConsumerConfig(CALM, { ...place, deadLetters: { kept: false } });

  expect(problems).toMatchObject([{ field: 'max_deliver', offers: 'dead-letter-stream' }]);
});

test.each<[Partial<ConsumerConfig>]>([
  [{ filter_subjects: ['orders.a'] }],
  [{ filter_subject: '', filter_subjects: ['orders.>', 'orders.a'] }],
  [{ opt_start_seq: 5 }],
  [{ deliver_policy: 'by_start_sequence' }],
  [{ deliver_policy: 'last_per_subject', filter_subject: '' }],
  [{ backoff: [1e9, 2e9], max_deliver: 1 }],
  [{ deliver_subject: 'out', flow_control: true }],
  [{ priority_groups: ['a'] }],
  [{ priority_timeout: 1e9 }],
  [{ priority_policy: 'overflow' }],
])('offers solutions that work for %o, which the server refuses', (change) => {
  const errors = (patch: Partial<ConsumerConfig>) =>
    checkConsumerConfig({ ...CALM, ...change, ...patch }, place).filter((problem) => problem.severity === 'error');
  const [problem] = errors({});

  expect(problem?.ways?.length).toBeGreaterThanOrEqual(2);
  for (const way of problem?.ways ?? []) expect(errors(way.patch), way.label).toEqual([]);
});

test.each(consumerIntents.map((intent) => intent.id))('%s is valid once its empty fields are filled in', (intent) => {
  const config = newConsumerConfig(intent);
  const filled = {
    ...config,
    ...(config.durable_name === '' ? { durable_name: 'new' } : {}),
    ...(config.deliver_subject === '' ? { deliver_subject: 'out' } : {}),
  };

  const problems = checkConsumerConfig(filled, place);

  expect(problems.filter((problem) => problem.severity === 'error')).toEqual([]);
  // A preset must not show a value that the server overrides.
  expect(problems.map((problem) => problem.rule)).not.toContain('backoff-overrides');
});

describe('redeliveries', () => {
  const times = (config: ConsumerConfig) => redeliverySchedule({ ack_policy: 'explicit', ...config });

  test('adds up the waits and gives up after max_deliver deliveries', () => {
    expect(times({ backoff: [1e9, 5e9], max_deliver: 4 })).toEqual({
      deliveries: [
        { attempt: 1, at: 0, wait: 1e9 },
        { attempt: 2, at: 1e9, wait: 5e9 },
        { attempt: 3, at: 6e9, wait: 5e9 },
        { attempt: 4, at: 11e9, wait: 5e9 },
      ],
      end: { at: 16e9, what: 'gives-up' },
    });
  });

  test('repeats the last wait without end when max_deliver is not set', () => {
    expect(times({})).toMatchObject({ end: { what: 'goes-on' }, deliveries: [{ wait: 30e9 }, { at: 30e9 }, {}, {}] });
  });

  test('has no redeliveries without acks', () => {
    expect(redeliverySchedule({ ack_policy: 'none' })).toBeNull();
  });
});

describe('differences', () => {
  const change = (before: ConsumerConfig, after: ConsumerConfig) =>
    Object.fromEntries(
      diffConsumerConfig({ ...CALM, ...before }, { ...CALM, ...after }).map((change) => [
        change.field,
        change.code ?? 'taken',
      ]),
    );

  test('refuses changes of fixed fields and accepts the others', () => {
    expect(change({}, { ack_policy: 'all', max_deliver: 9, description: 'x', max_waiting: 3 })).toEqual({
      ack_policy: 10012,
      max_deliver: 'taken',
      description: 'taken',
      max_waiting: 10012,
    });
  });

  test('an explicit default value is no change', () => {
    expect(change({}, { ack_wait: 30e9, max_ack_pending: 1_000, replay_policy: 'instant', num_replicas: 0 })).toEqual(
      {},
    );
  });

  test('reports a change of an unknown field', () => {
    expect(change({}, { of_the_future: 1 })).toEqual({ of_the_future: 'taken' });
  });
});

test('names the path of each invalid value', () => {
  expect(readConsumerConfig({ ack_policy: 'maybe', backoff: ['1s'] })).toMatchObject({
    ok: false,
    problems: [{ path: 'ack_policy' }, { path: 'backoff.0' }],
  });
  expect(readConsumerConfig(JSON.parse('{"__proto__": {"x": 1}, "constructor": 5}')).ok).toBe(true);
});

test('knows the last allowed delivery, and the wait of each', () => {
  expect([isLastDelivery(2, 2), isLastDelivery(2, 3), isLastDelivery(2, -1)]).toEqual([true, false, false]);
  expect([1, 2, 3].map((attempt) => waitForAck(attempt, 30, [1, 5]))).toEqual([1, 5, 5]);
  expect(waitForAck(2, 30)).toBe(30);
});
