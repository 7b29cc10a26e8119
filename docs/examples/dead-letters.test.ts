import { AckPolicy, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { startCluster } from 'jetlab/cluster';
import { expect, test } from 'vitest';
import { workOrBury } from './dead-letters.ts';

test('orders that always fail become dead letters, also while the leader is killed', { timeout: 120_000 }, async () => {
  await using cluster = await startCluster();
  const connection = await connect({ servers: cluster.urls, maxReconnectAttempts: -1, reconnectTimeWait: 250 });
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  await manager.streams.add({ name: 'DEAD', subjects: ['dead.>'], num_replicas: 3 });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: AckPolicy.Explicit });
  // An election takes up to 9 s.
  const client = jetstream(connection, { timeout: 20_000 });
  for (let id = 0; id < 50; id++) await client.publish('orders.new', String(id), { msgID: String(id) });

  const billed = new Set<string>();
  const stop = new AbortController();
  const options = { stream: 'ORDERS', consumer: 'billing', signal: stop.signal };
  const working = workOrBury(connection, options, async (message) => {
    if (message.string().endsWith('7')) throw new Error('no such customer');
    billed.add(message.string());
  });
  await cluster.waitFor(() => billed.size > 0);
  await cluster.kill(await cluster.leaderOf('DEAD'));

  await cluster.waitFor(
    async () => {
      const { num_pending, num_ack_pending } = await manager.consumers.info('ORDERS', 'billing');
      return num_pending + num_ack_pending === 0;
    },
    { timeoutMs: 90_000 },
  );
  stop.abort();
  await working;

  // Waits until all replicas are up to date, because the consumer that reads the stream can be placed on any of them.
  await cluster.heal();
  await cluster.waitFor('DEAD');
  const dead: string[] = [];
  const reader = await client.consumers.get('DEAD');
  for await (const message of await reader.consume()) {
    dead.push(`${message.string()}: ${message.headers?.get('Dead-Letter-Reason')}`);
    if (message.info.pending === 0) break;
  }
  expect(billed.size).toBe(45);
  expect(dead.toSorted()).toEqual(['17', '27', '37', '47', '7'].map((id) => `${id}: Error: no such customer`));
  await connection.close();
});
