import { expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import { keptAccess, OPEN_ACCESS, shownAccess } from '#broker/cluster/access/model/lab-access.ts';
import { checkAccess } from './check-access.ts';
import { lacksForPrograms, rulesFor } from './may.ts';

const edited = Access.parse({
  mode: 'users',
  encryption: 'none',
  accounts: [
    { name: 'LAB', users: [{ name: 'ann', password: 'secret', publish: { allow: ['orders.>'] } }] },
    { name: 'SHOP', users: [{ name: 'eve', login: 'nkey' }] },
  ],
  shares: [{ kind: 'service', subject: 'rpc.*', from: 'LAB', to: 'SHOP', as: 'lab.*' }],
});

test('what a person edits comes back without secrets, and a kept password stays', () => {
  const kept = keptAccess(edited, OPEN_ACCESS);
  const shown = shownAccess(kept.account, kept.access);

  expect(JSON.stringify(shown)).not.toContain('secret');
  expect(shown.accounts[0]?.users).toEqual([
    { name: 'ann', login: 'password', expires: null, publish: { allow: ['orders.>'] } },
  ]);
  const again = keptAccess(shown, kept.access);
  expect(again).toEqual(kept);
  expect(again.access.logins[0]).toMatchObject({ user: 'ann', password: 'secret' });
});

test.each([
  [{ accounts: [{ name: 'SHOP' }] }, 'SHOP: the first account is always LAB'],
  [{ accounts: [{ name: 'LAB' }, { name: 'my shop' }] }, 'my shop: the name of an account'],
  [{ accounts: [{ name: 'LAB', users: [{ name: 'sys' }] }] }, 'sys: Jetlab needs this user itself'],
  [{ accounts: [{ name: 'LAB', users: [{ name: 'a' }, { name: 'a' }] }] }, 'a: the name is there twice'],
  [{ accounts: [{ name: 'LAB', users: [{ name: 'a', publish: { allow: ['x..y'] } }] }] }, 'x..y: Token 2 is empty'],
  [{ shares: [{ kind: 'stream', subject: 'a', from: 'LAB', to: 'LAB' }] }, 'a: LAB already has it'],
  [{ shares: [{ kind: 'stream', subject: 'a', from: 'LAB', to: 'X' }] }, 'X: there is no account of this name'],
  [
    { shares: [{ kind: 'stream', subject: 'a.*', from: 'LAB', to: 'SHOP', as: 'b' }] },
    'b: it needs the same wildcards',
  ],
])('names the mistake in %j', (change, reported) => {
  const found = checkAccess(Access.parse({ ...edited, ...change }));
  expect(`${found?.field}: ${found?.reason}`).toContain(reported);
});

test('accepts what is right, and tells which permission decides', () => {
  expect(checkAccess(edited)).toBeNull();
  const ann = { name: 'ann', publish: { allow: ['orders.>'], deny: ['orders.secret'] } };

  expect(rulesFor(ann, 'orders.secret').publish).toEqual({ allowed: false, because: 'orders.secret is denied' });
  expect(rulesFor(ann, 'orders.new').publish).toEqual({ allowed: true, because: 'orders.> is allowed' });
  expect(rulesFor(ann, 'orders.*')).toEqual({
    publish: null,
    subscribe: { allowed: true, because: 'there are no limits' },
  });
  expect(lacksForPrograms(ann)).toContain('ann may not publish to $JS.API.INFO or $JS.API.STREAM.INFO.ORDERS.');
  expect(lacksForPrograms({ name: 'eve' })).toBeNull();
});
