import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseLimits, writeLimits } from '#broker/cluster/limits/model/limit-text.ts';
import { checkConsumerConfig } from '#features/config/model/consumer/index.ts';
import { checkStreamConfig, type StreamConfig } from '#features/config/model/stream/index.ts';
import { findConflicts, summarizeConflicts } from './conflicts.ts';

const MIB = 1024 ** 2;

test('written limits are read back exactly', async () => {
  const limits = fc.record(
    {
      max_bytes_required: fc.constant(true as const),
      max_streams: fc.integer({ min: 1 }),
      max_storage: fc.maxSafeNat(),
      max_payload: fc.integer({ min: 4_096, max: 64 * MIB }),
      sync_interval: fc.oneof(fc.constant('always' as const), fc.integer({ min: 1 })),
    },
    { requiredKeys: [] },
  );
  await fc.assert(
    fc.property(limits, (values) => {
      expect(parseLimits(writeLimits(values))).toEqual({ limits: values, problems: [] });
    }),
  );
});

test.each([
  [{ max_streams: '0' }, 'no whole number from 1'],
  [{ max_payload: '1 GiB' }, 'Write 64 MiB or less'],
  [{ sync_interval: '0' }, 'too short'],
  [{ max_bytes_required: 'yes' }, 'neither true nor false'],
  [{ max_storage: 0, max_memory: 0 }, 'no stream at all'],
])('%o is refused', (written, reason) => {
  expect(parseLimits(written).problems).toEqual([expect.objectContaining({ text: expect.stringContaining(reason) })]);
});

test('the form of a stream offers a size that fits beside the other streams', () => {
  const account = { limits: { max_bytes_required: true as const, max_storage: 30 * MIB }, tiers: {} };
  const existing = [{ name: 'OLD', subjects: ['old'], num_replicas: 3, max_bytes: 4 * MIB }];
  const errorsOf = (config: StreamConfig) =>
    checkStreamConfig(config, { servers: 3, existing, account }).filter(({ severity }) => severity === 'error');
  const config = { name: 'NEW', subjects: ['new'], num_replicas: 3 };

  const [problem] = errorsOf(config);

  expect(problem).toMatchObject({ field: 'max_bytes', code: 10113, ways: [{ patch: { max_bytes: 6 * MIB } }] });
  expect(errorsOf({ ...config, max_bytes: 6 * MIB })).toEqual([]);
  expect(errorsOf({ ...config, max_bytes: 6 * MIB + 1 })).toMatchObject([{ code: 10047 }]);
});

test('the form of a consumer knows the limits of its tier, and counts only a new consumer', () => {
  const config = { durable_name: 'two', ack_policy: 'explicit' as const, max_ack_pending: 500 };
  const context = {
    stream: { name: 'A', subjects: ['a'], num_replicas: 3 },
    existing: [{ name: 'one', filters: [] }],
    account: { limits: {}, tiers: { R3: { max_consumers: 1, max_ack_pending: 100 } } },
  };
  const codes = (more: object) =>
    checkConsumerConfig(config, { ...context, ...more }).flatMap(({ code }) => code ?? []);

  expect(codes({})).toEqual([10026, 10121]);
  expect(codes({ now: config })).toEqual([10121]);
});

test('a refusal gives the reason of each limit once', () => {
  const streams = ['A', 'B', 'C'].map((name) => ({ config: { name }, consumers: [] }));

  expect(summarizeConflicts(findConflicts(streams, { max_bytes_required: true }))).toEqual([
    'A: The account requires max_bytes (max_bytes_required). It is also broken by B, C.',
  ]);
});
