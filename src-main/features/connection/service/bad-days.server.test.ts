import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { ConfiguredServer, findTestBlock, oldServerProgram } from '#broker/testing/index.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';
import { openLine } from './testing/open-line.ts';
import { allowChanges, openWith, valueOf } from './testing/open-with.ts';

const old = await oldServerProgram();

test.each([
  { name: 'a server without JetStream', text: 'jetstream: false', code: 'jetstream-missing' },
  {
    name: 'an account without JetStream',
    text: 'accounts { A { users: [{ user: a, password: a }] } }\nno_auth_user: a',
    code: 'jetstream-not-for-account',
  },
])('$name is open, and the reason for the missing streams is reported', async ({ text, code }) => {
  await using server = await ConfiguredServer.start(text);
  await using lab = await openWith({ shop: { url: `127.0.0.1:${server.clientPort}` } });
  const shop = lab.core.hostFor('app', 'context/shop');
  const stop = shop.watch('stream.list', null, () => undefined);

  const state = await valueOf(shop, 'site.state', null, (now) => now.kind === 'remote' && now.problem !== null);

  stop();
  expect(state).toMatchObject({ at: 'open', problem: { code } });
});

test('through a leaf node, a context with the domain of the hub shows the streams of the hub', async () => {
  const leafPort = (await findTestBlock(['n1'])).nodes['n1']?.route;
  const leafs = `leafnodes { listen: "127.0.0.1:${leafPort}" }\nserver_name: "Hub.1"`;
  await using hub = await ConfiguredServer.start(leafs, undefined, { jetstream: 'domain: hub' });
  const remote = `leafnodes { remotes: [{ url: "nats://127.0.0.1:${leafPort}" }] }\nserver_name: "Leaf.1"`;
  await using leaf = await ConfiguredServer.start(remote, undefined, { jetstream: 'domain: shelf' });
  const atHub = await jetstreamManager(await hub.connect());
  await atHub.streams.add({ name: 'ORDERS', subjects: ['orders'], allow_direct: true });
  await jetstream(await hub.connect()).publish('orders', 'from the hub');
  await (await jetstreamManager(await leaf.connect())).streams.add({ name: 'OF_THE_LEAF', subjects: ['leaf'] });
  const url = `127.0.0.1:${leaf.clientPort}`;
  await using lab = await openWith({ hub: { url, jetstream_domain: 'hub' }, leaf: { url } });
  const atLeaf = lab.core.hostFor('app', 'context/leaf');
  const throughLeaf = lab.core.hostFor('app', 'context/hub');

  const own = await valueOf(atLeaf, 'stream.list', null, (list) => list.length > 0);
  const far = await valueOf(throughLeaf, 'stream.list', null, (list) => list.length > 0);
  const { payload } = await throughLeaf.call('deadLetters.message', { stream: 'ORDERS', seq: 1 });

  expect(own.map(({ name }) => name)).toEqual(['OF_THE_LEAF']);
  expect(far.map(({ name }) => name)).toEqual(['ORDERS']);
  expect(Buffer.from(payload, 'base64').toString()).toBe('from the hub');
});

test.skipIf('absent' in old)('a server that was replaced by an older one refuses what it does not know', async () => {
  await using today = await ConfiguredServer.start('');
  await using before = await ConfiguredServer.start('', 'path' in old ? old.path : '');
  for (const server of [today, before]) {
    const manager = await jetstreamManager(await server.connect());
    await manager.streams.add({ name: server === today ? 'NEW' : 'OLD', subjects: ['jobs'] });
    await manager.consumers.add(server === today ? 'NEW' : 'OLD', { durable_name: 'work', ack_policy: 'explicit' });
  }
  await using line = await openLine(today.clientPort);
  await using lab = await openWith({ shop: { url: `127.0.0.1:${line.port}` } });
  await allowChanges(lab, 'shop');
  const shop = lab.core.hostFor('app', 'context/shop');
  const stop = shop.watch('stream.list', null, () => undefined);
  await valueOf(shop, 'stream.list', null, ([stream]) => stream?.name === 'NEW');

  line.cut();
  await valueOf(shop, 'site.state', null, (now) => now.kind === 'remote' && now.at === 'lost');
  line.mend(before.clientPort);
  await valueOf(shop, 'stream.list', null, ([stream]) => stream?.name === 'OLD');

  const state = await valueOf(shop, 'site.state', null, (now) => now.kind === 'remote' && now.at === 'open');
  const pause = shop.call('consumer.pause', { stream: 'OLD', name: 'work', until: '2099-01-01T00:00:00Z' });
  stop();
  expect(state).toMatchObject({ server: { version: expect.stringMatching(/^2\.10\./) as string } });
  await expect(pause).rejects.toMatchObject({ code: 'server-too-old', details: { since: '2.11.0' } });
});

test('broken contexts are listed with their problem, and do not hide the others', async () => {
  await using server = await ConfiguredServer.start('');
  await (await jetstreamManager(await server.connect())).streams.add({ name: 'ORDERS', subjects: ['orders'] });
  const url = `127.0.0.1:${server.clientPort}`;
  await using lab = await openWith({
    broken: '{ "url": "127.0.0.1", ',
    gone: { url, creds: '/no such folder/ngs.creds' },
    // PowerShell's `>` writes files as UTF-16 with a byte order mark.
    windows: Buffer.from(`\uFEFF${JSON.stringify({ url, description: 'Übung' })}`, 'utf16le'),
  });

  const list = await valueOf(lab.host, 'connection.list', null, (all) => all.length === 3);
  const windows = lab.core.hostFor('app', 'context/windows');
  const streams = await valueOf(windows, 'stream.list', null, (all) => all.length === 1);
  const gone = await valueOf(
    lab.core.hostFor('app', 'context/gone'),
    'site.state',
    null,
    (now) => now.kind === 'remote' && now.problem !== null,
  );

  expect(list.map(({ label, problem }) => [label, problem])).toEqual([
    ['broken', expect.stringMatching(/broken\.json is not valid JSON/)],
    ['gone', expect.stringContaining('/no such folder/ngs.creds')],
    ['windows', null],
  ]);
  expect(list[2]).toMatchObject({ description: 'Übung' });
  expect(streams[0]?.name).toBe('ORDERS');
  expect(gone).toMatchObject({ at: 'lost', problem: { message: expect.stringContaining('ngs.creds') as string } });
});

test('two connections to one cluster work side by side, each with its own permissions', async () => {
  await using server = await ConfiguredServer.start('');
  const url = `127.0.0.1:${server.clientPort}`;
  await using lab = await openWith({ careful: { url }, free: { url } });
  const careful = lab.core.hostFor('app', 'context/careful');
  const free = lab.core.hostFor('app', 'context/free');
  await allowChanges(lab, 'free');
  const stops = [careful, free].map((host) => host.watch('stream.list', null, () => undefined));
  const stream = { ...newStreamConfig('event-log'), name: 'ORDERS', subjects: ['orders'], num_replicas: 1 };

  await expect(careful.call('stream.create', stream)).rejects.toMatchObject({ code: 'read-only' });
  await free.call('stream.create', stream);

  for (const host of [careful, free]) await valueOf(host, 'stream.list', null, (list) => list.length === 1);
  stops.forEach((stop) => stop());
});
