import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { FREE } from '../link/index.ts';
import { ringLinks } from '../ports/model/port-block.ts';
import { deriveRaftGroups, NO_RAFT_MEMORY } from '../raft/model/raft-groups.ts';
import type { RaftGroup } from '../raft/model/raft.ts';
import { NodeMonitor, readNodeView } from './index.ts';

const lab = forAllTests(() => startTestCluster());
let monitors: NodeMonitor[];

beforeAll(async () => {
  monitors = lab.nodes.map((node) => new NodeMonitor({ node, monitorPort: lab.ports(node).monitor }));
  const manager = await jetstreamManager(await lab.connect());
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  await manager.streams.add({ name: 'SOLO', subjects: ['solo'], num_replicas: 1, storage: 'memory', max_age: 6e10 });
});

afterAll(() => {
  for (const monitor of monitors) monitor.close();
});

test('a real server answers every endpoint with the fields that Jetlab reads', async () => {
  const [n1] = monitors;
  if (n1 === undefined) throw new Error('no monitor');

  const [varz, health, routez, summary] = await Promise.all([n1.varz(), n1.healthz(), n1.routez(), n1.jsz('summary')]);

  expect(varz).toMatchObject({ server_name: 'n1', lame_duck_mode: false });
  expect(varz.server_id).toMatch(/^N[A-Z0-9]{55}$/);
  expect(Date.parse(varz.start)).toBeGreaterThan(Date.now() - 600_000);
  expect(varz.mem).toBeGreaterThan(1_000_000);
  expect(summary.config?.max_storage).toBeGreaterThan(0);
  expect(health).toEqual({ ok: true, reason: null });
  expect(routez.routes.map((route) => route.remote_name).sort()).toEqual(['n2', 'n3']);
  expect(summary.account_details).toEqual([]);
  expect(summary.meta_cluster?.cluster_size).toBe(3);
});

test('reads streams, consumers and their Raft groups from all nodes', async () => {
  const groups = await until(
    'four groups, each with a leader',
    async () => {
      const all = await pollOnce();
      return all.length === 4 && all.every((group) => group.leader !== null) && all;
    },
    { lastSeen: () => latest.map((group) => [group.id, group.leader]) },
  );

  expect(groups.map((group) => [group.id, group.replicas, group.quorum.online])).toEqual([
    ['meta', 3, 3],
    ['stream/ORDERS', 3, 3],
    ['consumer/ORDERS/billing', 3, 3],
    ['stream/SOLO', 1, 1],
  ]);
  expect(groups.map((group) => group.term === null)).toEqual([false, false, false, true]);
  const jsz = await Promise.all(monitors.map((monitor) => monitor.jsz()));
  const solo = jsz
    .flatMap((answer) => answer.account_details.flatMap((detail) => detail.stream_detail))
    .find((stream) => stream.name === 'SOLO');
  expect(solo?.config).toMatchObject({
    subjects: ['solo'],
    retention: 'limits',
    storage: 'memory',
    num_replicas: 1,
    max_age: 60_000_000_000,
    max_bytes: -1,
  });
});

test('reports the account of each connection', async () => {
  await using connection = {
    nc: await lab.connect({ node: 'n1' }),
    [Symbol.asyncDispose]: () => connection.nc.close(),
  };

  const connz = await monitors[0]?.connz();

  expect(connz?.connections.map((connection) => connection.account)).toContain('LAB');
});

test('reports a frozen node as silent, and reads it again when it resumes', async () => {
  const monitor = new NodeMonitor({ node: 'n2', monitorPort: lab.ports('n2').monitor, timeoutMs: 200 });
  await lab.cluster.pauseNode('n2', null);

  // Polls until a request fails, because the pause signal takes a moment to reach every thread of the server.
  const silence = await until('no answer', () =>
    monitor.varz().then(
      () => null,
      (error: unknown) => error,
    ),
  );

  await lab.cluster.resumeNode('n2', null);
  expect(silence).toMatchObject({ failure: { at: 'silent', afterMs: 200 } });
  const varz = await until('n2 answers', () => monitor.varz());
  expect(varz.server_name).toBe('n2');
  monitor.close();
  await lab.waitForState('n2', 'ready');
});

test('shows how far a returning follower is behind until it has caught up', async () => {
  const orders = await until('ORDERS has a leader', async () => {
    const group = (await pollOnce()).find((item) => item.id === 'stream/ORDERS');
    return group?.leader ? group : null;
  });
  const follower = orders.members.find((member) => member.role === 'follower')?.node ?? '';
  await lab.kill(follower);
  await publish(40_000);
  // Limits the bandwidth. The follower must catch up on about 12 MB, which on a fast machine would otherwise end before
  // the test sees it.
  const narrow = { ...FREE, bandwidth: { bytesPerSecond: 8_000_000 } };
  for (const { id } of ringLinks(lab.nodes).filter((link) => [link.from, link.to].includes(follower)))
    await lab.host.setLinkMode(id, { at: 'shape', up: narrow, down: narrow, slowCloseMs: 0 });

  const offline = await until(`${follower} is offline`, () => memberOf(follower, 'offline'));
  await lab.cluster.startNode(follower, null);
  const late = await until(`${follower} is catching up`, () => memberOf(follower, 'catching-up'), {
    everyMs: 5,
    lastSeen: () => latest.find((group) => group.id === 'stream/ORDERS')?.members,
  });
  const inStep = await until(`${follower} is in step`, () => memberOf(follower, 'follower'), {
    lastSeen: () => latest.find((group) => group.id === 'stream/ORDERS')?.members,
  });

  expect(offline.behind).toBeNull();
  expect(late.behind).toBeGreaterThan(0);
  expect(late.behind).toBeLessThanOrEqual(40_000);
  expect(late.percent).toBeLessThan(100);
  expect(inStep).toMatchObject({ behind: 0, percent: 100 });
});

let memory = NO_RAFT_MEMORY;
let latest: RaftGroup[] = [];

async function pollOnce(): Promise<RaftGroup[]> {
  const views = await Promise.all(monitors.map((monitor) => readNodeView(monitor, 'LAB')));
  ({ groups: latest, memory } = deriveRaftGroups(views, memory));
  return latest;
}

async function memberOf(node: string, role: string) {
  const group = (await pollOnce()).find((item) => item.id === 'stream/ORDERS');
  return group?.members.find((member) => member.node === node && member.role === role);
}

async function publish(count: number): Promise<void> {
  const client = jetstream(await lab.connect(), { timeout: 10_000 });
  const payload = new Uint8Array(256);
  for (let sent = 0; sent < count; sent += 1_000) {
    await Promise.all(Array.from({ length: 1_000 }, () => client.publish('orders.new', payload)));
  }
}
