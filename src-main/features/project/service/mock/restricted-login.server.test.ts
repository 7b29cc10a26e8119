import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { allowChanges, openWith, valueOf } from '#features/connection/service/testing/open-with.ts';

test('a mock says what its login may not subscribe to or publish', async () => {
  await using server = await ConfiguredServer.start(`authorization { users: [
    { user: "root", password: "root" },
    { user: "bob", password: "bob", permissions: {
      subscribe: { deny: ["closed"] }, publish: { deny: ["reply.closed"] } } } ] }`);
  const root = await server.connect({ user: 'root', pass: 'root' });
  await (await jetstreamManager(root)).streams.add({ name: 'ORDERS', subjects: ['orders.*'] });
  await using lab = await openWith({ shop: { url: `127.0.0.1:${server.clientPort}`, user: 'bob', password: 'bob' } });
  await allowChanges(lab, 'shop');
  const shop = lab.core.hostFor('app', 'context/shop');
  await valueOf(shop, 'stream.list', null, (list) => list.length > 0);
  const start = (fields: string) =>
    shop.call('mock.start', { name: 'a.yaml', text: `jetlab: mock\n${fields}\nanswers: [{ body: x }]` });

  for (const more of ['', 'queue: q', 'service: { name: pay, version: 1.0.0 }'])
    await expect(start(`subject: closed\n${more}`)).rejects.toThrow('may not subscribe to closed');
  const { id } = await start('subject: open');
  for (const reply of ['reply.closed', 'reply.closed', 'reply.open']) root.publish('open', '', { reply });
  const [mock] = await valueOf(shop, 'mock.running', null, ([first]) => first?.calls === 3);

  await shop.call('mock.stop', { id });
  const denied = 'could not answer: its login may not publish to reply.closed';
  expect(mock?.last.map(({ did }) => did)).toEqual(['answered', denied, denied]);
});

// Windows has no signal for a reload.
test.skipIf(process.platform === 'win32').for(['', 'service: { name: pay }'])(
  'a mock says that the server has removed its subscription: %s',
  async (more) => {
    await using folder = await mkdtempDisposable(join(tmpdir(), 'jetlab-users-'));
    const deny = (subject: string) =>
      writeFile(
        join(folder.path, 'users.conf'),
        `authorization { users: [{ user: bob, password: bob, permissions: { subscribe: { deny: ${subject} } } }] }`,
      );
    await deny('other');
    await using server = await ConfiguredServer.start(`include "../${basename(folder.path)}/users.conf"`);
    await using lab = await openWith({ shop: { url: `127.0.0.1:${server.clientPort}`, user: 'bob', password: 'bob' } });
    await allowChanges(lab, 'shop');
    const shop = lab.core.hostFor('app', 'context/shop');
    await shop.call('mock.start', {
      name: 'a.yaml',
      text: `jetlab: mock\nsubject: pay\n${more}\nanswers: [{ body: x }]`,
    });

    await deny('pay');
    server.signal('SIGHUP');

    const [mock] = await valueOf(shop, 'mock.running', null, ([first]) => Boolean(first?.problem));
    expect(mock?.problem).toContain('may no longer subscribe to pay');
  },
);
