import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { startCluster } from 'jetlab/cluster';
import { expect, test } from 'vitest';
import { Publisher } from './publisher.ts';

test('every order is stored exactly once while the leader is killed', { timeout: 120_000 }, async () => {
  await using cluster = await startCluster();
  const connection = await connect({ servers: cluster.urls, maxReconnectAttempts: -1, reconnectTimeWait: 250 });
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  const publisher = new Publisher(connection);
  const ids = Array.from({ length: 1_000 }, (_, i) => `order-${i}`);

  // Publishes ten messages at a time, like an application that handles several requests at once.
  const waiting = [...ids];
  const work = async (): Promise<void> => {
    for (let id = waiting.shift(); id !== undefined; id = waiting.shift()) {
      await publisher.publish('orders.new', JSON.stringify({ id }), id);
    }
  };
  const published = Promise.all(Array.from({ length: 10 }, work));
  await cluster.waitFor(() => waiting.length < 800);
  await cluster.kill(await cluster.leaderOf('ORDERS'));
  await published;

  // Waits until all replicas are up to date, because the consumer that reads the stream can be placed on any of them.
  await cluster.heal();
  await cluster.waitFor('ORDERS');
  const stored: string[] = [];
  const reader = await jetstream(connection, { timeout: 20_000 }).consumers.get('ORDERS');
  for await (const message of await reader.consume()) {
    stored.push(message.json<{ id: string }>().id);
    if (message.info.pending === 0) break;
  }
  expect(stored.toSorted()).toEqual(ids.toSorted());
  await connection.close();
});
