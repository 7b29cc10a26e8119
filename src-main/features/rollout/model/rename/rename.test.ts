import { expect, test } from 'vitest';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import type { RenameContext } from './context.ts';
import { renameObstacles } from './obstacles.ts';
import { nextPhase, targetsOf, type RenamePhase } from './phases.ts';
import { checkRenaming, destinationOf, needsOldName, renamedPart } from './renaming.ts';

const renaming = { from: 'orders.>', to: 'shop.order.>' };
const account: LiveAssets = {
  streams: [
    { name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 },
    { name: 'OTHER', subjects: ['stock.>'] },
    { name: 'KV_orders', subjects: ['$KV.orders.>'] },
  ],
  consumers: [
    { stream: 'ORDERS', durable_name: 'billing', filter_subject: 'orders.*.paid' },
    { stream: 'ORDERS', durable_name: 'all' },
  ],
  mappings: [{ subject: 'sales.*', to: [{ subject: 'orders.{{wildcard(1)}}' }] }],
  roles: [{ name: 'till', publish: { allow: ['orders.>'] }, subscribe: { allow: ['orders.> tills', '_INBOX.>'] } }],
  silent: [],
  messages: {},
};
const context = (live: Partial<LiveAssets> = {}, by: RenameContext['by'] = 'mapping'): RenameContext => ({
  live: { ...account, ...live },
  renaming,
  by,
  positions: { ORDERS: 41 },
});
const changes = (phase: RenamePhase, renameContext = context()) =>
  targetsOf(phase, renameContext).map(({ design: { streams, consumers, mappings, roles }, remove }) => ({
    streams,
    consumers,
    mappings,
    roles,
    remove: [...remove],
  }));

test.each([
  ['orders.eu.paid', 'shop.order.eu.paid'],
  ['orders.*.paid', 'shop.order.*.paid'],
  ['*.eu', 'shop.order.eu'],
  ['>', 'shop.order.>'],
  ['stock.>', null],
])('%s becomes %s', (pattern, name) => {
  expect(renamedPart(pattern, renaming)).toBe(name);
});

test('wildcards keep their places in a new name', () => {
  expect(renamedPart('eu.orders.a', { from: '*.orders.*', to: 'shop.*.*' })).toBe('shop.eu.a');
  expect(destinationOf('shop.*.x.*')).toBe('shop.{{wildcard(1)}}.x.{{wildcard(2)}}');
  expect(needsOldName('>', renaming)).toBe(false);
  expect(needsOldName('orders.a', renaming)).toBe(true);
});

test.each([
  [{ from: 'orders..x', to: 'a' }, 'Token 2 is empty'],
  [{ from: 'orders.*', to: 'shop.>' }, 'the same wildcards'],
  [{ from: 'orders.>', to: 'orders.v2.>' }, 'could match both'],
  [{ from: '$JS.>', to: 'a.>' }, 'belongs to the servers'],
  [{ from: '*.a', to: 'b.*' }, 'a first token without a wildcard'],
])('refuses %o', (wrong, reason) => {
  expect(checkRenaming(wrong)).toContain(reason);
  expect(checkRenaming(renaming)).toBeNull();
});

test('streams, consumers and users first take both names', () => {
  expect(changes('accept')).toEqual([
    {
      streams: [{ name: 'ORDERS', subjects: ['orders.>', 'shop.order.>'] }],
      consumers: [
        { stream: 'ORDERS', durable_name: 'billing', filter_subjects: ['orders.*.paid', 'shop.order.*.paid'] },
      ],
      mappings: [],
      roles: [
        {
          name: 'till',
          publish: { allow: ['orders.>', 'shop.order.>'] },
          subscribe: { allow: ['orders.> tills', 'shop.order.> tills', '_INBOX.>'] },
        },
      ],
      remove: [],
    },
  ]);
});

test('then the servers map the old name, before streams give it up and a relay serves old subscribers', () => {
  const both = [{ name: 'ORDERS', subjects: ['orders.>', 'shop.order.>'], num_replicas: 3 }];
  const [mapping, streams] = changes('map', context({ streams: both }));

  expect(mapping?.mappings).toEqual([
    { subject: 'sales.*', to: [{ subject: 'shop.order.{{wildcard(1)}}' }] },
    { subject: 'orders.>', to: [{ subject: 'shop.order.>' }] },
  ]);
  expect(streams?.streams).toEqual([
    { name: 'ORDERS', subjects: ['shop.order.>'] },
    expect.objectContaining({
      name: 'JETLAB_RELAY_orders_all',
      num_replicas: 3,
      sources: [{ name: 'ORDERS', opt_start_seq: 42, filter_subject: 'shop.order.>' }],
      republish: { src: 'shop.order.>', dest: 'orders.>' },
    }),
  ]);
  // No relay stream is planned, because `ALL` would store the messages that a relay republishes under the old name.
  const wide = changes('map', context({ streams: [{ name: 'ALL', subjects: ['>'] }] }));
  expect(wide[1]?.streams).toEqual([]);
});

test('reads the next phase off the account', () => {
  const mappings = [{ subject: 'orders.>', to: [{ subject: 'shop.order.>' }] }];
  const both = { streams: [{ name: 'ORDERS', subjects: ['orders.>', 'shop.order.>'] }], consumers: [], roles: [] };

  expect(nextPhase(context(), false)).toBe('accept');
  expect(nextPhase(context(both), false)).toBe('map');
  expect(nextPhase(context({ ...both, mappings }), false)).toBe('end');
  const consumers = [{ stream: 'ORDERS', durable_name: 'b', filter_subjects: ['orders.a', 'shop.order.a'] }];
  expect(nextPhase(context({ ...both, consumers, mappings }), false)).toBe('move');
  expect(nextPhase(context({ ...both, streams: [] }), true)).toBeNull();
});

test('names what would lose messages', () => {
  const streams = [
    ...account.streams,
    { name: 'SHOP', subjects: ['shop.>'] },
    { name: 'COPY', sources: [{ name: 'ORDERS', filter_subject: 'orders.eu' }] },
  ];
  const mappings = [{ subject: 'orders.old', to: [{ subject: 'x' }] }];

  expect(renameObstacles(context())).toEqual([]);
  expect(renameObstacles(context({ streams, mappings, silent: ['GONE'] }))).toEqual([
    'GONE does not answer, so nobody knows whether it stores orders.>.',
    'SHOP stores shop.order.> already, which ORDERS needs.',
    'COPY copies only old names from ORDERS. Let it copy the new ones too.',
    'The mapping of orders.old also applies to orders.>.',
  ]);
});
