import { expect, test } from 'vitest';
import type { Connection } from '#basics/nats/connection.ts';
import { NO_LOGIN_HELP } from '#features/codegen/model/login/login-help.ts';
import { commandHere } from './command-target.ts';
import type { World } from './world.ts';

const open = { servers: ['nats://127.0.0.1:4222'], login: NO_LOGIN_HELP };
const connection: Connection = {
  id: 'context/ngs',
  label: 'ngs',
  description: '',
  colour: null,
  urls: ['nats://10.0.0.1:4222'],
  login: 'credentials',
  isSelected: false,
  mayChange: true,
  problem: null,
};
const on = (over: Partial<Connection>): World['site'] => ({
  kind: 'remote',
  connection: { ...connection, ...over },
  at: 'open',
  since: 0,
  problem: null,
  server: null,
});

test('commands of jetlab and nats reach the servers of the window, or are not shown', () => {
  const purge = 'nats stream purge ORDERS --force';
  const shown = (site: World['site'], destination: World['destination']) =>
    ['jetlab why ORDERS', 'jetlab kill n1', purge].map((item) => commandHere({ site, destination }, item));

  expect(shown({ kind: 'lab' }, open)).toEqual([
    'jetlab why ORDERS',
    'jetlab kill n1',
    `${purge} --no-context --server nats://127.0.0.1:4222`,
  ]);
  expect(shown(on({}), { ...open, context: 'ngs' })).toEqual([
    'jetlab why ORDERS --context ngs',
    null,
    `${purge} --context=ngs --server nats://127.0.0.1:4222`,
  ]);
  expect(shown(on({ id: 'own/1', label: 'my shop' }), { ...open, login: { ...NO_LOGIN_HELP, user: 'ann' } })).toEqual([
    "jetlab why ORDERS --context 'own/my shop'",
    null,
    `${purge} --no-context --server nats://127.0.0.1:4222 --user ann --password "$NATS_PASSWORD"`,
  ]);
  const elsewhere = shown({ kind: 'lab', workspace: '/data/my shop' }, open);
  expect(elsewhere[0]).toBe("jetlab why ORDERS --workspace '/data/my shop'");
  expect(shown({ kind: 'lab' }, undefined)).toEqual(['jetlab why ORDERS', 'jetlab kill n1', null]);
  expect(shown(undefined, undefined)).toEqual([null, null, null]);
});
