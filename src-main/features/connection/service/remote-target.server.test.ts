import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { expect, test } from 'vitest';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { ConfiguredServer, oldServerProgram, until } from '#broker/testing/index.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';
import { WRITING_COMMANDS } from '#features/contract-names.ts';
import { openLine } from './testing/open-line.ts';
import { openWith, valueOf } from './testing/open-with.ts';

test('a context of the nats command line shows its streams, messages and keys, and changes nothing unasked', async () => {
  await using server = await ConfiguredServer.start(
    'authorization { user: "ann", password: "s3cret" }\nserver_name: "shop-1"',
  );
  await fill(server);
  await using lab = await openWith({
    shop: { url: `nats://127.0.0.1:${server.clientPort}`, user: 'ann', password: 's3cret' },
  });
  const shop = lab.core.hostFor('app', 'context/shop');
  const allow = { id: 'context/shop' as ConnectionId, mayChange: true };
  // Forbid changes first, because servers on this machine are writable by default.
  await lab.call('connection.setMayChange', { ...allow, mayChange: false, confirm: '' });

  const state = await valueOf(shop, 'site.state', null, (value) => value.kind === 'remote' && value.at === 'open');
  const streams = await valueOf(shop, 'stream.list', null, (list) => list.length === 2);
  const consumers = await valueOf(shop, 'consumer.list', { stream: 'ORDERS' }, (list) => list.length === 1);
  const buckets = await valueOf(shop, 'kv.buckets', null, (list) => list.length === 1);
  const page = await shop.call('message.page', {
    stream: 'ORDERS',
    seq: 3,
    towards: 'older',
    filter: null,
    limit: 10,
    columns: [],
    withPreview: false,
  });
  const entry = await shop.call('kv.get', { bucket: 'settings', key: 'colour' });
  const diagnosis = await lab.call('connection.examine', { id: allow.id });

  expect(streams.map(({ name, messages, leader }) => ({ name, messages, leader }))).toEqual([
    { name: 'KV_settings', messages: 1, leader: 'shop-1' },
    { name: 'ORDERS', messages: 3, leader: 'shop-1' },
  ]);
  expect(state).toMatchObject({ at: 'open', server: { name: 'shop-1' }, connection: { mayChange: false } });
  expect(diagnosis).toMatchObject({ works: true, servers: [{ problem: null, server: { name: 'shop-1' } }] });
  expect(consumers[0]).toMatchObject({ name: 'billing', stale: false, figures: { num_pending: 3 } });
  expect(buckets[0]?.config.bucket).toBe('settings');
  expect(page.rows.map(({ subject }) => subject)).toEqual(['orders.1', 'orders.2', 'orders.3']);
  expect(Buffer.from(entry.entry?.value ?? '', 'base64').toString()).toBe('blue');

  const change = { ...newStreamConfig('event-log'), name: 'NEW', subjects: ['new'], num_replicas: 1 };
  await expect(shop.call('stream.create', change)).rejects.toMatchObject({ code: 'read-only' });
  await expect(shop.call('node.kill', { node: 'n1' })).rejects.toMatchObject({ code: 'lab-only' });
  await expect(lab.call('connection.setMayChange', { ...allow, confirm: '' })).rejects.toMatchObject({
    code: 'confirmation-mismatch',
  });
  await lab.call('connection.setMayChange', { ...allow, confirm: 'shop' });
  await shop.call('stream.create', change);
  await valueOf(shop, 'stream.list', null, (list) => list.some(({ name }) => name === 'NEW'));
});

test('a read-only connection refuses every command that writes', async () => {
  await using server = await ConfiguredServer.start('');
  await using lab = await openWith({ shop: { url: `nats://127.0.0.1:${server.clientPort}` } });
  await lab.call('connection.setMayChange', { id: 'context/shop' as ConnectionId, mayChange: false, confirm: '' });
  const shop = lab.core.hostFor('app', 'context/shop');

  const notRefused: string[] = [];
  for (const name of WRITING_COMMANDS) {
    // No command accepts this input, so a command that is not refused still changes nothing.
    const code = await shop.call(name, Symbol('invalid') as never).catch((error: { code: string }) => error.code);
    if (code !== 'read-only' && code !== 'lab-only') notRefused.push(name);
  }

  expect(WRITING_COMMANDS).toEqual(expect.arrayContaining(['stream.remove', 'kv.put', 'publish.send']));
  // These never write to the connection's servers: they work on the workspace, the lab or a temporary cluster.
  const notOnServers = /^(?:alert|connection|copy|isolation|partition|play|rehearsal|rules|template)\./;
  expect(notRefused.filter((name) => !notOnServers.test(name))).toEqual([]);
});

test('a user who may read one stream sees that one, and the subject that is denied, which is asked once', async () => {
  await using server = await ConfiguredServer.start(`authorization { users: [
    { user: "root", password: "root" },
    { user: "bob", password: "bob", permissions: {
      publish: ["$JS.API.INFO", "$JS.API.STREAM.INFO.ORDERS", "$JS.API.DIRECT.GET.ORDERS.>", "$SYS.REQ.USER.INFO"],
      subscribe: ["_INBOX.>"] } } ] }`);
  const root = await server.connect({ user: 'root', pass: 'root' });
  const manager = await jetstreamManager(root);
  for (const name of ['ORDERS', 'SALARIES']) await manager.streams.add({ name, subjects: [name.toLowerCase()] });
  await using lab = await openWith({ shop: { url: `127.0.0.1:${server.clientPort}`, user: 'bob', password: 'bob' } });
  const shop = lab.core.hostFor('app', 'context/shop');

  const streams = await valueOf(shop, 'stream.list', null, (list) => list.length > 0);
  const state = await valueOf(shop, 'site.state', null, (now) => now.kind === 'remote' && now.problem !== null);

  expect(streams.map(({ name }) => name)).toEqual(['ORDERS']);
  expect(state).toMatchObject({
    at: 'open',
    problem: { code: 'not-permitted', details: { subject: '$JS.API.STREAM.LIST' } },
  });

  // Wait for two more polls, each visible as a new message count, to check that no denied request is repeated.
  for (const count of [1, 2]) {
    await jetstream(root).publish('orders');
    await valueOf(shop, 'stream.list', null, ([orders]) => orders?.messages === count);
  }
  const denied = () => server.log().match(/(?<=Violation.* Subject ")[^"]+/g) ?? [];
  await until('the log has the denied list', () => denied().some((subject) => subject === '$JS.API.STREAM.LIST'));
  expect(denied()).toEqual([...new Set(denied())]);
});

test('a login that may not ask who it is, asks that once', async () => {
  await using server = await ConfiguredServer.start(
    'authorization { users: [{ user: "bob", password: "bob", permissions: { publish: ["$JS.API.>"] } }] }',
  );
  await using lab = await openWith({ shop: { url: `127.0.0.1:${server.clientPort}`, user: 'bob', password: 'bob' } });
  const shop = lab.core.hostFor('app', 'context/shop');
  await valueOf(shop, 'stream.list', null, () => true);

  await Promise.all([shop.call('site.account', null), shop.call('site.account', null)]);
  expect(await shop.call('site.account', null)).toMatchObject({ user: null });

  const denials = () => server.log().match(/Violation.*USER\.INFO/g) ?? [];
  await until('the log has the denial', () => denials().length > 0);
  expect(denials()).toHaveLength(1);
});

test('changes that are allowed for a while end by themselves, also in an open window', async () => {
  await using server = await ConfiguredServer.start('');
  await using lab = await openWith({ shop: { url: `127.0.0.1:${server.clientPort}` } });
  const shop = lab.core.hostFor('app', 'context/shop');
  await valueOf(shop, 'site.state', null, (now) => now.kind === 'remote' && now.at === 'open');

  await lab.call('connection.setMayChange', { id: 'context/shop', mayChange: true, confirm: 'shop', forMs: 200 });

  await valueOf(shop, 'site.state', null, (now) => now.kind === 'remote' && !now.connection.mayChange);
  const removal = shop.call('stream.remove', { name: 'ORDERS', confirm: 'ORDERS' });
  await expect(removal).rejects.toMatchObject({ code: 'read-only' });
});

test('a lost connection is marked and comes back by itself, with the streams that were created meanwhile', async () => {
  await using server = await ConfiguredServer.start('');
  const manager = await jetstreamManager(await server.connect());
  await manager.streams.add({ name: 'BEFORE', subjects: ['before'] });
  await using line = await openLine(server.clientPort);
  await using lab = await openWith({ shop: { url: `127.0.0.1:${line.port}` } });
  const shop = lab.core.hostFor('app', 'context/shop');
  const stop = shop.watch('stream.list', null, () => undefined);
  await valueOf(shop, 'stream.list', null, (list) => list.length === 1);

  line.cut();
  const lost = await valueOf(shop, 'site.state', null, (now) => now.kind === 'remote' && now.at === 'lost');
  const kept = await valueOf(shop, 'stream.list', null, () => true);
  await manager.streams.add({ name: 'MEANWHILE', subjects: ['meanwhile'] });
  line.mend();

  const streams = await valueOf(shop, 'stream.list', null, (list) => list.length === 2);
  stop();
  expect(lost).toMatchObject({ server: { version: expect.any(String) as string } });
  expect(kept.map(({ name }) => name)).toEqual(['BEFORE']);
  expect(streams.map(({ name }) => name)).toEqual(['BEFORE', 'MEANWHILE']);
});

const old = await oldServerProgram();

test.skipIf('absent' in old)('works with nats-server 2.10: lists, messages and keys', async () => {
  await using server = await ConfiguredServer.start('', 'path' in old ? old.path : '');
  const connection = await server.connect();
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.*'] });
  for (const at of [1, 2, 3]) await jetstream(connection).publish(`orders.${at}`, `order ${at}`);
  await (await new Kvm(connection).create('settings')).put('colour', 'blue');
  await using lab = await openWith({ shop: { url: `127.0.0.1:${server.clientPort}` } });
  const shop = lab.core.hostFor('app', 'context/shop');

  const streams = await valueOf(shop, 'stream.list', null, (list) => list.length === 2);
  const state = await valueOf(shop, 'site.state', null, (now) => now.kind === 'remote' && now.at === 'open');
  const page = await shop.call('message.page', {
    stream: 'ORDERS',
    seq: 3,
    towards: 'older',
    filter: null,
    limit: 10,
    columns: [],
    withPreview: false,
  });
  const entry = await shop.call('kv.get', { bucket: 'settings', key: 'colour' });

  expect(state).toMatchObject({ server: { version: expect.stringMatching(/^2\.10\./) as string } });
  expect(streams.map(({ name, messages }) => [name, messages])).toEqual([
    ['KV_settings', 1],
    ['ORDERS', 3],
  ]);
  expect(page.rows).toHaveLength(3);
  expect(Buffer.from(entry.entry?.value ?? '', 'base64').toString()).toBe('blue');
});

async function fill(server: ConfiguredServer): Promise<void> {
  const connection = await server.connect({ user: 'ann', pass: 's3cret' });
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.*'], allow_direct: true });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  for (const at of [1, 2, 3]) await jetstream(connection).publish(`orders.${at}`, `order ${at}`);
  const bucket = await new Kvm(connection).create('settings');
  await bucket.put('colour', 'blue');
}
