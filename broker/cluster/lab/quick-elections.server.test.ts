import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { NodeMonitor } from '../monitor/index.ts';
import { restartsUnderLoad } from './testing/restarts-under-load.ts';

test('restarts under load lose no acked message and replace no leader', async () => {
  const { acked, lost, disturbed } = await restartsUnderLoad(4);

  expect(acked).toBeGreaterThan(0);
  expect({ lost, disturbed }).toEqual({ lost: [], disturbed: [] });
});

test('the survivors of a killed leader are asked, and groups with a leader are left alone', async () => {
  await using lab = await startTestCluster();
  const client = await lab.connect();
  const manager = await jetstreamManager(client);
  const info = await manager.streams.add({ name: 'ORDERS', subjects: ['orders'], num_replicas: 3 });
  await jetstream(client).publish('orders');
  const elections = lab.cluster.quickElections();

  await elections.watchForLeaderless();
  expect(elections.asked).toEqual(new Set());

  const leader = info.cluster?.leader ?? '';
  await lab.kill(leader);
  await elections.watchForLeaderless();
  const monitors = lab.nodes
    .filter((node) => node !== leader)
    .map((node) => new NodeMonitor({ node, monitorPort: lab.ports(node).monitor }));
  await until('another node leads ORDERS', async () => {
    const answers = await Promise.all(monitors.map((monitor) => monitor.raftz('LAB')));
    return answers.some(({ LAB = {} }) => Object.values(LAB).some(({ state }) => state === 'LEADER'));
  });
  expect(elections.asked.size).toBeGreaterThan(0);

  for (const monitor of monitors) monitor.close();
  await elections.close();
});
