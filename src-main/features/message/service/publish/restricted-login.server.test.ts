import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { allowChanges, openWith, valueOf } from '#features/connection/service/testing/open-with.ts';
import { EMPTY_DRAFT } from '../../model/empty-draft.ts';

test('on other servers, a denied Core NATS message is refused in a run too, and a doubtful ack is marked', async () => {
  await using server = await ConfiguredServer.start(`authorization { users: [
    { user: "root", password: "root" },
    { user: "bob", password: "bob", permissions: { publish: { deny: ["closed"] } } } ] }`);
  const root = await server.connect({ user: 'root', pass: 'root' });
  root.subscribe('gateway', { callback: (_, asked) => void asked.respond('{"stream":"ORDERS","seq":1}') });
  await (await jetstreamManager(root)).streams.add({ name: 'ORDERS', subjects: ['orders.*'] });
  await using lab = await openWith({ shop: { url: `127.0.0.1:${server.clientPort}`, user: 'bob', password: 'bob' } });
  await allowChanges(lab, 'shop');
  const shop = lab.core.hostFor('app', 'context/shop');
  await valueOf(shop, 'stream.list', null, (list) => list.length > 0);
  const send = (subject: string, how: 'core' | 'jetstream' | 'request') =>
    shop.call('publish.send', { ...EMPTY_DRAFT, subject, how });

  const draft = { ...EMPTY_DRAFT, subject: '{{cycle open closed}}', how: 'core' } as const;
  await shop.call('publish.start', { draft, count: 10, rate: null });

  expect(await valueOf(shop, 'publish.run', null, ({ at }) => at === 'ended')).toMatchObject({ acked: 5, refused: 5 });
  expect(await send('closed', 'core')).toMatchObject({ at: 'refused' });
  expect(await send('orders.a', 'jetstream')).not.toHaveProperty('ack.isUnconfirmed');
  expect(await send('gateway', 'jetstream')).toMatchObject({ at: 'acked', ack: { isUnconfirmed: true } });
  expect(await send('gateway', 'request')).toMatchObject({ at: 'replied', mayBeAck: true });
});
