import { expect, test } from 'vitest';
import { emptyDesign, type Design } from '../document.ts';
import { applyChange } from '../edit/change.ts';
import { firstAccountOnly } from './accounts.ts';
import { describeAccess, describeAccesses } from './describe.ts';
import { isolationOf } from './isolation.ts';
import { addServiceRoles, limitRole, ownInboxes } from './least.ts';
import { acrossTenants, tenantPlaceholder } from './tenants.ts';

const shop: Design = {
  ...emptyDesign('shop'),
  placeholders: [{ name: 'tenant', type: 'slug' }],
  subjects: [
    { subject: 'orders.{tenant}.made', publishers: ['till'], subscribers: ['billing'] },
    { subject: 'orders.{tenant}.lost', publishers: ['till'] },
    { subject: 'prices.ask', kind: 'request', publishers: ['till'], subscribers: ['prices'] },
  ],
  streams: [{ name: 'ORDERS', subjects: ['orders.>'] }],
  consumers: [{ stream: 'ORDERS', durable_name: 'billing', filter_subject: 'orders.*.made' }],
  roles: [
    { name: 'till', publish: { allow: ['orders.*.*', 'prices.ask'] }, subscribe: { allow: ['_INBOX.>'] } },
    { name: 'billing', subscribe: { allow: ['orders.acme.>', '_INBOX.>'] } },
  ],
};
const sentences = (design: Design): string[] =>
  isolationOf(design).pairs.flatMap((pair) => [...pair.reads.accesses, ...pair.writes.accesses].map(describeAccess));

test('names each access with its reason, and services that have no role', () => {
  expect(sentences(shop)).toEqual([
    'till can read the answers that billing gets, because its permissions have _INBOX.>.',
    'billing can read orders.{tenant}.lost of till, because its permissions have orders.acme.>.',
    'billing can read the answers that till gets, because its permissions have _INBOX.>.',
    'billing can read orders.{tenant}.made of till, because its permissions have orders.acme.>.',
    'billing can write orders.{tenant}.made of till, because it has no list for publish.',
    'billing can write orders.{tenant}.lost of till, because it has no list for publish.',
    'billing can write answers that till takes for real, because it has no list for publish.',
  ]);
  expect(isolationOf(shop).withoutRole).toEqual(['prices']);
  const writes = isolationOf(shop).pairs.flatMap((pair) => describeAccesses(pair.writes.accesses));
  expect(writes[0]).toBe(
    'billing can write orders.{tenant}.made and orders.{tenant}.lost of till, because it has no list for publish.',
  );
});

test('roles for all services that have none allow what the plan has, and nothing else', () => {
  const bare = { ...shop, roles: [] };
  const { withoutRole } = isolationOf(bare);

  const added = applyChange(bare, addServiceRoles(bare, withoutRole)).design;
  const apart = isolationOf(applyChange(added, ownInboxes(added)).design);

  expect(withoutRole).toEqual(['till', 'billing', 'prices']);
  expect(apart.withoutRole).toEqual([]);
  expect(apart.pairs.flatMap((pair) => [pair.reads, pair.writes]).filter((item) => item.more > 0)).toEqual([]);
  expect(apart.pairs.map((pair) => `${pair.who} ${pair.whose}`)).toEqual(['till prices', 'billing till']);
});

test('limits a role to what it needs in the plan, and separates the inboxes', () => {
  const limited = applyChange(shop, limitRole(shop, 'billing')).design;
  const apart = applyChange(limited, ownInboxes(limited)).design;

  expect(apart.roles[1]).toEqual({
    name: 'billing',
    publish: {
      allow: [
        '$JS.API.CONSUMER.INFO.ORDERS.billing',
        '$JS.API.CONSUMER.MSG.NEXT.ORDERS.billing',
        '$JS.ACK.ORDERS.billing.>',
        '$JS.ACK.*.*.ORDERS.billing.>',
      ],
    },
    subscribe: { allow: ['orders.*.made', '_INBOX_billing.>'] },
  });
  expect(sentences(apart)).toEqual([
    'billing can read orders.{tenant}.made of till, because its permissions have orders.*.made.',
  ]);
});

test('tells which roles reach more than one tenant', () => {
  expect(tenantPlaceholder(shop)).toBe('tenant');
  expect(acrossTenants(shop, 'tenant')).toEqual([
    { role: 'till', reads: [], writes: ['orders.{tenant}.made', 'orders.{tenant}.lost'] },
    { role: 'billing', reads: [], writes: ['orders.{tenant}.made', 'orders.{tenant}.lost'] },
  ]);
});

test('a cluster with one account gets the roles of the first account only', () => {
  const design: Design = {
    ...shop,
    accounts: [{ name: 'A' }, { name: 'B' }],
    roles: [{ name: 'a' }, { name: 'b', account: 'B' }],
  };

  expect(firstAccountOnly(design).roles).toEqual([{ name: 'a' }]);
  expect(firstAccountOnly(shop)).toBe(shop);
});
