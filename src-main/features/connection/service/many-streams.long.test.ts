import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { openWith, valueOf } from './testing/open-with.ts';

const STREAMS = 5_000;

test('5,000 streams: the first rows come before the rest, other requests do not wait, and each page costs one request', async () => {
  await using server = await ConfiguredServer.start('');
  const manager = await jetstreamManager(await server.connect(), { timeout: 60_000 });
  const names = Array.from({ length: STREAMS }, (_, at) => `S${String(at).padStart(4, '0')}`);
  for (let at = 0; at < STREAMS; at += 100) {
    const some = names.slice(at, at + 100);
    await Promise.all(some.map((name) => manager.streams.add({ name, subjects: [name], storage: 'memory' })));
  }
  const requests = async () => (await manager.getAccountInfo()).api.total;
  await using lab = await openWith({ shop: { url: `127.0.0.1:${server.clientPort}` } });
  const shop = lab.core.hostFor('app', 'context/shop');
  const before = await requests();
  let known = 0;
  const stop = shop.watch('stream.list', null, (list) => (known = list.length));

  const first = await valueOf(shop, 'stream.list', null, (list) => list.length > 0);
  await shop.call('stream.get', { name: 'S4999' });
  const knownAtAnswer = known;
  await valueOf(shop, 'stream.list', null, (list) => list.length === STREAMS);
  const after = await requests();
  stop();

  expect(first.length).toBeLessThan(STREAMS);
  expect(knownAtAnswer).toBeLessThan(STREAMS);
  // Allow one request per page of 256 streams, plus four: for the `stream.get` above, for the account info, and those
  // that the client library sends when it connects.
  expect(after - before).toBeLessThanOrEqual(Math.ceil(STREAMS / 256) + 4);
}, 300_000);
