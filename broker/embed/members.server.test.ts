import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { testServerProgram } from '../testing/index.ts';
import { startCluster } from './index.ts';

test('a test replaces a dead node, keeps its addresses, and gets three nodes back from `reset`', async () => {
  await using cluster = await startCluster({ server: testServerProgram().path, elections: 'quick' });
  const { urls } = cluster;
  await using connection = await connect({ servers: urls, maxReconnectAttempts: -1, reconnectTimeWait: 100 });
  const { streams } = await jetstreamManager(connection);
  await streams.add({ name: 'ORDERS', num_replicas: 3 });
  await streams.add({ name: 'ONE', placement: { cluster: '', tags: ['node:n2'] } });
  await jetstream(connection).publish('ORDERS', 'kept');

  await cluster.kill('n1');
  const replaced = await cluster.replaceNode('n1');

  expect(replaced).toMatchObject({
    newNode: 'n4',
    nodes: ['n2', 'n3', 'n4'],
    groups: [{ stream: 'ORDERS', members: ['n2', 'n3', 'n4'], isLost: false }],
  });
  expect(cluster.urls).toEqual(urls);
  expect(cluster.nodes.at(-1)).toMatchObject({ name: 'n4', url: urls[0] });
  expect((await streams.info('ORDERS')).state.messages).toBe(1);
  expect(await cluster.logs('n1')).toContain('Server is ready');
  await expect(cluster.start('n1')).rejects.toMatchObject({ code: 'node-unknown' });

  await expect(cluster.removeNode('n2')).rejects.toMatchObject({ code: 'loses-data' });
  expect((await cluster.removeNode('n2', { loseData: true })).nodes).toEqual(['n3', 'n4']);
  await cluster.reset();

  expect(cluster.nodes.map(({ name }) => name)).toEqual(['n3', 'n4', 'n5']);
  expect(cluster.urls).toEqual(urls);
  await cluster.isolate('n5');
});
