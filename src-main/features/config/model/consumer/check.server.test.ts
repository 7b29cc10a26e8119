import type { NatsConnection } from '@nats-io/transport-node';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { startTestCluster } from '#broker/testing/index.ts';
import type { StreamConfig } from '../stream/index.ts';
import { checkConsumerConfig, filtersOf, type ConsumerConfig, type ConsumerCheckContext } from './index.ts';

/** A consumer that every stream accepts. */
const GOOD: ConsumerConfig = { durable_name: 'good', ack_policy: 'explicit' };

const FINE: Partial<ConsumerConfig>[] = [
  { durable_name: undefined, name: 'named' },
  { durable_name: 'good', name: 'good' },
  { durable_name: 'good', name: 'other' },
  { description: 'x'.repeat(4_096), metadata: { a: 'b' } },
  { deliver_policy: 'last' },
  { deliver_policy: 'new' },
  { deliver_policy: 'by_start_sequence', opt_start_seq: 5 },
  { deliver_policy: 'by_start_time', opt_start_time: '2026-01-31T08:00:00.5+01:00' },
  { deliver_policy: 'last_per_subject', filter_subject: '>' },
  { ack_policy: 'none' },
  { ack_policy: 'all', ack_wait: 1 },
  { ack_policy: undefined },
  { max_deliver: 0 },
  { max_deliver: -5, max_ack_pending: -5, inactive_threshold: -5, max_batch: -1, max_expires: -1, max_bytes: -1 },
  { backoff: [1e9, 2e9], max_deliver: 2 },
  { backoff: [1e9, 2e9] },
  { filter_subject: 'jobs.a' },
  { filter_subject: 'elsewhere.>' },
  { filter_subjects: ['jobs.a', 'jobs.b.*', 'jobs.*.c'] },
  { replay_policy: 'original' },
  { sample_freq: '50%' },
  { sample_freq: '500' },
  { max_waiting: 7 },
  { max_ack_pending: 5 },
  { max_batch: 5, max_expires: 1e6, max_bytes: 100 },
  { inactive_threshold: 1e12 },
  { num_replicas: 0 },
  { mem_storage: true },
  { pause_until: '2099-01-01T00:00:00Z' },
  { priority_policy: 'overflow', priority_groups: ['a'] },
  { priority_policy: 'pinned_client', priority_groups: ['a/b=c_-'], priority_timeout: 1e9 },
  { priority_policy: 'prioritized', priority_groups: ['a'] },
  { deliver_subject: 'out', deliver_group: 'w' },
  { deliver_subject: 'out', flow_control: true, idle_heartbeat: 1e8, rate_limit_bps: 5, headers_only: true },
  { deliver_subject: 'out', ack_policy: 'flow_control', max_ack_pending: 10 },
  { deliver_subject: 'out', ack_policy: 'flow_control' },
];

const BAD: Partial<ConsumerConfig>[] = [
  ...['a b', 'a.b', 'a*', 'a/b', 'a\\b'].map((name) => ({ durable_name: name })),
  { durable_name: 'taken' },
  { description: 'x'.repeat(4_097) },
  { metadata: { a: 'x'.repeat(131_072) } },
  { opt_start_seq: 5 },
  { opt_start_time: '2026-01-31T08:00:00Z' },
  { opt_start_time: 'yesterday' },
  { pause_until: '2026-01-31' },
  { deliver_policy: 'by_start_sequence' },
  { deliver_policy: 'by_start_sequence', opt_start_seq: 5, opt_start_time: '2026-01-31T08:00:00Z' },
  { deliver_policy: 'by_start_time' },
  { deliver_policy: 'last_per_subject' },
  { deliver_policy: 'new', opt_start_seq: 1 },
  { ack_wait: -1 },
  { ack_wait: 1.5 },
  { backoff: [1, -1] },
  { backoff: [1, 2, 3], max_deliver: 2 },
  { opt_start_seq: -1 },
  { filter_subject: 'a', filter_subjects: ['b'] },
  { filter_subjects: [''] },
  { filter_subjects: ['a.>', 'a.b'] },
  { filter_subject: 'a..b' },
  { filter_subjects: ['a', 'b c'] },
  { sample_freq: 'often' },
  { sample_freq: '-5' },
  { max_expires: 1 },
  { rate_limit_bps: 5 },
  { idle_heartbeat: 1e9 },
  { flow_control: true },
  { num_replicas: 5 },
  { num_replicas: -1 },
  { max_ack_pending: 200 },
  { inactive_threshold: 1e13 },
  { deliver_subject: 'out.*' },
  { deliver_subject: 'a..b' },
  { deliver_subject: 'jobs.x' },
  { deliver_subject: 'out', max_waiting: 5 },
  { deliver_subject: 'out', max_ack_pending: 5, ack_policy: 'none' },
  { deliver_subject: 'out', idle_heartbeat: 1 },
  { deliver_subject: 'out', flow_control: true },
  { deliver_subject: 'out', priority_policy: 'overflow', priority_groups: ['a'] },
  { priority_groups: ['a'] },
  { priority_timeout: 1e9 },
  { priority_policy: 'overflow' },
  { priority_policy: 'overflow', priority_groups: [''] },
  { priority_policy: 'overflow', priority_groups: ['a b'] },
  { priority_policy: 'overflow', priority_groups: ['a'.repeat(17)] },
  { ack_policy: 'flow_control' },
  { deliver_subject: 'out', ack_policy: 'flow_control', ack_wait: 1e9 },
  { deliver_subject: 'out', ack_policy: 'flow_control', max_deliver: 2 },
  { deliver_subject: 'out', ack_policy: 'flow_control', max_ack_pending: -1 },
];

/** Configurations to try on a work queue that already has a consumer with the filter `queue.a`. */
const ON_QUEUE: Partial<ConsumerConfig>[] = [
  {},
  { filter_subject: 'queue.b' },
  { filter_subject: 'queue.a' },
  { filter_subjects: ['queue.c', 'queue.*'] },
  { filter_subjects: ['queue.c', 'queue.d'] },
  { filter_subject: 'queue.b', ack_policy: 'none' },
  { filter_subject: 'queue.b', ack_policy: 'all' },
  { filter_subject: 'queue.b', ack_policy: 'none', deliver_subject: 'out' },
  { filter_subject: 'queue.b', deliver_policy: 'new' },
  { filter_subject: 'queue.b', num_replicas: 1 },
  { filter_subject: 'queue.b', num_replicas: 3 },
];

describe('the server and the check agree', () => {
  const lab = forAllTests(() => startTestCluster());
  const connection = forAllTests(() => lab.connect());
  const jobs: StreamConfig = {
    name: 'JOBS',
    subjects: ['jobs.>'],
    num_replicas: 3,
    consumer_limits: { max_ack_pending: 100, inactive_threshold: 3_600e9 },
  };
  const queue: StreamConfig = { name: 'QUEUE', subjects: ['queue.>'], num_replicas: 3, retention: 'workqueue' };
  const onQueue: ConsumerConfig = { durable_name: 'first', ack_policy: 'explicit', filter_subject: 'queue.a' };
  const taken: ConsumerConfig = { durable_name: 'taken', ack_policy: 'explicit', max_deliver: 77 };

  beforeAll(async () => {
    for (const stream of [jobs, queue]) {
      await connection.request(`$JS.API.STREAM.CREATE.${stream.name}`, JSON.stringify(stream), { timeout: 10_000 });
    }
    expect(await create(connection, 'JOBS', taken)).toBeNull();
    expect(await create(connection, 'QUEUE', onQueue)).toBeNull();
  });

  const agree = async (config: ConsumerConfig, place: ConsumerCheckContext): Promise<void> => {
    const codes = checkConsumerConfig(config, place).flatMap((problem) =>
      problem.severity === 'error' ? [problem.code ?? 0] : [],
    );

    const refusal = await create(connection, place.stream.name, config);
    const name = config.durable_name || config.name;
    if (refusal === null) await connection.request(`$JS.API.CONSUMER.DELETE.${place.stream.name}.${name}`);

    const what = JSON.stringify(config).slice(0, 600);
    if (codes.length === 0) expect(refusal, what).toBeNull();
    else expect(codes, `${refusal?.description} for ${what}`).toContain(refusal?.err_code);
  };
  const jobsPlace: ConsumerCheckContext = {
    stream: jobs,
    existing: [{ name: 'taken', filters: [] }],
    version: '2.15.1',
  };
  const queuePlace: ConsumerCheckContext = {
    stream: queue,
    existing: [{ name: 'first', filters: filtersOf(onQueue) }],
  };

  test.each(FINE.map((change) => ({ change })))('both accept $change', async ({ change }) => {
    const config = { ...GOOD, ...change };
    expect(checkConsumerConfig(config, jobsPlace).filter((problem) => problem.severity === 'error')).toEqual([]);
    await agree(config, jobsPlace);
  });

  test.each(BAD.map((change) => ({ change })))('both refuse $change', async ({ change }) => {
    const config = { ...GOOD, ...change };
    expect(checkConsumerConfig(config, jobsPlace).some((problem) => problem.severity === 'error')).toBe(true);
    await agree(config, jobsPlace);
  });

  test.each(ON_QUEUE.map((change) => ({ change })))('on a work queue: $change', ({ change }) =>
    agree({ ...GOOD, ...change }, queuePlace),
  );

  test('on any combination of these changes', async () => {
    const mixture = fc
      .array(
        fc.oneof({ weight: 6, arbitrary: fc.constantFrom(...FINE) }, { weight: 1, arbitrary: fc.constantFrom(...BAD) }),
        { minLength: 2, maxLength: 5 },
      )
      .map((changes) => Object.assign({}, GOOD, ...changes) as ConsumerConfig)
      .filter((config) => (config.durable_name ?? config.name) !== undefined);
    await fc.assert(
      fc.property(mixture, (config) => agree(config, jobsPlace)),
      { numRuns: 200 },
    );
  });
});

/**
 * Asks the server to create the consumer, and returns its error or `null`. If the consumer's name is not a valid
 * subject token, the request subject has `TOKEN` in its place.
 */
async function create(
  connection: NatsConnection,
  stream: string,
  config: ConsumerConfig,
): Promise<{ err_code: number; description: string } | null> {
  const name = config.durable_name ?? config.name ?? '';
  const token = /^[^ \t\r\n\f.*>/\\]+$/.test(name) ? name : 'TOKEN';
  const message = await connection.request(
    `$JS.API.CONSUMER.CREATE.${stream}.${token}`,
    JSON.stringify({ stream_name: stream, config, action: 'create' }),
    { timeout: 10_000 },
  );
  return message.json<{ error?: { err_code: number; description: string } }>().error ?? null;
}
