import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { NodeMonitor } from '#broker/cluster/monitor/index.ts';
import type { Advisory } from '#broker/cluster/raft/model/advisory.ts';
import { deriveRaftGroups, NO_RAFT_MEMORY, type RaftMemory } from '#broker/cluster/raft/model/raft-groups.ts';
import type { NodeView } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { stepDown } from '#features/cluster/service/step-down.ts';
import { AccountSession } from './account-session.ts';
import { SystemSession } from './system-session.ts';

const lab = forAllTests(() => startTestCluster({ elections: 'quick' }));
let system: SystemSession;
let account: AccountSession;
const heard: Advisory[] = [];

beforeAll(async () => {
  const servers = lab.nodes.map((node) => ({ node, address: `127.0.0.1:${lab.ports(node).directClient}` }));
  system = new SystemSession({ servers, login: { user: 'sys', password: lab.secrets.systemPassword } });
  account = new AccountSession({ servers, login: NO_LOGIN });
  system.onAdvisory((advisory) => heard.push(advisory));
  account.onAdvisory((advisory) => heard.push(advisory));
  await until('both sessions connected', () => system.connected().length === 3 && account.connected().length === 3);
  const manager = await account.manager('create');
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  await manager.streams.add({ name: 'SOLO', subjects: ['solo'], num_replicas: 1 });
});

afterEach(() => {
  heard.length = 0;
});

afterAll(async () => {
  await system.close();
  await account.close();
});

test.each([0, 0.4, -250])('a request with %d ms left times out and is not sent', async (timeoutMs) => {
  const context = { request: 'the deletion of SOLO', stream: 'SOLO' };

  await expect(account.api.deleteStream('SOLO', { ...context, timeoutMs })).rejects.toMatchObject({
    code: 'server-timeout',
  });

  expect((await account.api.streamInfo('SOLO', context)).config.name).toBe('SOLO');
});

describe('advisories', () => {
  test('reports each advisory once, although three connections receive it', async () => {
    const manager = await account.manager('create');

    await manager.streams.add({ name: 'ONCE', subjects: ['once'], num_replicas: 3 });
    // Not a deletion: a server can stop a stream before it has sent that advisory.
    await manager.streams.update('ONCE', { max_msgs: 1 });

    const updated = await until('the update of ONCE is heard', () =>
      heard.find((advisory) => advisory.kind === 'stream-updated'),
    );
    expect(updated).toMatchObject({ stream: 'ONCE', group: 'stream/ONCE' });
    await Promise.all(lab.nodes.map(async (node) => (await lab.connectSystem(node)).flush()));
    const ids = heard.map((advisory) => advisory.id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(heard.map((advisory) => advisory.kind)).toEqual(
      expect.arrayContaining(['stream-created', 'stream-leader-elected', 'stream-updated']),
    );
    expect(heard.filter((advisory) => advisory.kind === 'other')).toEqual([]);
  });
});

describe('stepdown', () => {
  test.each(['meta', 'stream/ORDERS', 'consumer/ORDERS/billing'])(
    'moves the leadership of %s to the chosen node',
    async (id) => {
      const group = await groupWithLeader(id);
      const successor = group.members.find((member) => member.role === 'follower')?.node ?? '';

      const moved = await stepDown(parts(), group, successor);

      expect(moved).toMatchObject({ from: group.leader, to: successor });
      await until(`${successor} leads ${id}`, async () => (await groupWithLeader(id)).leader === successor);
    },
  );

  test('finds the new leader in the Raft groups if the advisory does not arrive', async () => {
    const group = await groupWithLeader('stream/ORDERS');
    let now: RaftGroup | null = group;
    const looking = setInterval(
      () => void groups().then((all) => (now = all.find((item) => item.id === group.id) ?? null)),
      100,
    );
    const deaf = Object.assign(Object.create(system) as SystemSession, { onAdvisory: () => () => undefined });

    const moved = await stepDown({ system: deaf, account, groupNow: () => now }, group);

    clearInterval(looking);
    expect(moved.to).not.toBe(group.leader);
    expect(lab.nodes).toContain(moved.to);
  });

  test('refuses to move the leadership of a stream with one replica', async () => {
    const solo = await groupWithLeader('stream/SOLO');

    await expect(stepDown(parts(), solo)).rejects.toMatchObject({ code: 'stepdown-impossible' });
  });

  test('refuses a successor that is not a member of the group', async () => {
    const group = await groupWithLeader('stream/ORDERS');

    await expect(stepDown(parts(), group, 'n9')).rejects.toMatchObject({
      code: 'successor-not-alive',
      message: expect.stringContaining('n9 has no running replica') as string,
    });
  });
});

describe('nodes that stop and start', () => {
  test('refuses a killed node as successor, and reconnects after the node has started again', async () => {
    const group = await groupWithLeader('stream/ORDERS');
    const victim = group.leader ?? 'n1';

    await lab.kill(victim);
    const election = await until(
      'ORDERS has a new leader',
      () => heard.find((advisory) => advisory.group === 'stream/ORDERS' && advisory.kind === 'stream-leader-elected'),
      { lastSeen: () => heard.map((advisory) => advisory.kind) },
    );

    expect(election.leader).not.toBe(victim);
    await until('the loss of the connection is seen', () => !system.connected().includes(victim));
    const after = await groupWithLeader('stream/ORDERS');
    await expect(stepDown(parts(), after, victim)).rejects.toMatchObject({ code: 'successor-not-alive' });

    await lab.cluster.startNode(victim, null);
    await until('the system session is back', () => system.connected().includes(victim));
    await until('the account session is back', () => account.connected().includes(victim));
    await lab.waitForState(victim, 'ready');
  });

  test('reports the shutdown of a node that stops gracefully', async () => {
    await lab.cluster.stopNode('n2', null);

    const shutdown = await until(
      'the shutdown of n2',
      () => heard.find((advisory) => advisory.kind === 'server-shutdown'),
      {
        lastSeen: () => heard.map((advisory) => advisory.kind),
      },
    );

    expect(shutdown.node).toBe('n2');
    await lab.cluster.startNode('n2', null);
    await lab.waitForState('n2', 'ready');
  });

  test('asks another node while one is paused, and closes without waiting for it', async () => {
    const servers = lab.nodes.map((node) => ({ node, address: `127.0.0.1:${lab.ports(node).directClient}` }));
    const session = new AccountSession({ servers, login: NO_LOGIN });
    await until('the session is connected', () => session.connected().length === 3);
    const { leader } = await groupWithLeader('meta');
    const frozen = lab.nodes.find((node) => node !== leader) ?? 'n1';
    await lab.cluster.pauseNode(frozen, null);
    session.prefer(lab.nodes.filter((node) => node !== frozen));

    const answer = await session.request('$JS.API.STREAM.NAMES', {}, { request: 'the names' });
    const closing = performance.now();
    await session.close();
    const closedAfter = performance.now() - closing;

    await lab.cluster.resumeNode(frozen, null);
    await lab.waitForState(frozen, 'ready');
    expect(answer['streams']).toContain('ORDERS');
    // Closing must not wait for the paused node, which would take several seconds.
    expect(closedAfter).toBeLessThan(3_000);
  });
});

test('a session without any server refuses at once and closes', async () => {
  const session = new SystemSession({ servers: [{ node: 'n1', address: '127.0.0.1:1' }], login: NO_LOGIN });

  await expect(session.request('x', {}, { request: 'the names' })).rejects.toMatchObject({ code: 'no-server' });
  await session.close();
});

const monitors = new Map<string, NodeMonitor>();
let memory: RaftMemory = NO_RAFT_MEMORY;

async function groups(): Promise<RaftGroup[]> {
  const views = await Promise.all(lab.nodes.map(look));
  const derived = deriveRaftGroups(views, memory);
  memory = derived.memory;
  return derived.groups;
}

async function look(node: string): Promise<NodeView> {
  const monitor = monitors.get(node) ?? new NodeMonitor({ node, monitorPort: lab.ports(node).monitor });
  monitors.set(node, monitor);
  try {
    const [jsz, meta, assets] = await Promise.all([monitor.jsz(), monitor.raftz(), monitor.raftz('LAB')]);
    return { node, state: 'ready', jsz, raftz: { ...meta, ...assets }, routes: null };
  } catch {
    return { node, state: 'down', jsz: null, raftz: null, routes: null };
  }
}

async function groupWithLeader(id: string): Promise<RaftGroup> {
  return until(
    `${id} has a leader`,
    async () => (await groups()).find((group) => group.id === id && group.leader !== null),
    { lastSeen: () => memory.groups.find((group) => group.id === id) },
  );
}

function parts() {
  return { system, account, groupNow: () => null };
}
