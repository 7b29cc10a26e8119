import { expect, test } from 'vitest';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { valueText } from '#features/design/model/compare/value-text.ts';
import { compareEnvironments } from './environments.ts';

const assets = (part: Partial<LiveAssets>): LiveAssets => ({
  streams: [],
  consumers: [],
  mappings: [],
  roles: [],
  silent: [],
  messages: {},
  ...part,
});

test('shows in one table what environments have, what differs and what nobody can tell', () => {
  const lab = assets({
    streams: [
      { name: 'ORDERS', subjects: ['orders.>'], max_age: 5e12, metadata: { '_nats.ver': '1' } },
      { name: 'SAME', subjects: ['same'], max_msgs: -1, duplicate_window: 120e9 },
      { name: 'KV_x', subjects: ['$KV.x.>'] },
    ],
    consumers: [{ stream: 'ORDERS', durable_name: 'billing', filter_subject: 'orders.a' }],
    mappings: [{ subject: 'a', to: [{ subject: 'b' }] }],
  });
  const staging = assets({
    streams: [
      { name: 'ORDERS', subjects: ['orders.>'], max_age: 7e12 },
      { name: 'SAME', subjects: ['same'] },
    ],
    consumers: [{ stream: 'ORDERS', durable_name: 'billing', filter_subjects: ['orders.a'] }],
  });
  const production = assets({ silent: ['ORDERS', 'KV_x'], streams: [{ name: 'SAME', subjects: ['same'] }] });

  const rows = compareEnvironments([
    { live: lab, knowsAccount: true },
    { live: staging, knowsAccount: false },
    { live: production, knowsAccount: false },
    null,
  ]);

  expect(rows).toEqual([
    {
      kind: 'stream',
      name: 'ORDERS',
      presence: ['there', 'there', 'unknown', 'unknown'],
      fields: [{ field: 'max_age', values: [5e12, 7e12, null, null] }],
    },
    { kind: 'KV bucket', name: 'x', presence: ['there', 'missing', 'unknown', 'unknown'], fields: [] },
    { kind: 'stream', name: 'SAME', presence: ['there', 'there', 'there', 'unknown'], fields: [] },
    { kind: 'consumer', name: 'ORDERS/billing', presence: ['there', 'there', 'unknown', 'unknown'], fields: [] },
    { kind: 'mapping', name: 'a', presence: ['there', 'unknown', 'unknown', 'unknown'], fields: [] },
  ]);
});

test.each([
  ['max_age', 2_592_000_000_000_000, '30d'],
  ['backoff', [1_000_000_000, 60_000_000_000], '["1s","1m"]'],
  ['max_msgs', 5, '5'],
  ['storage', 'file', 'file'],
  ['placement', null, 'not set'],
])('shows the value of %s as a design has it', (field, value, text) => {
  expect(valueText(field, value)).toBe(text);
});
