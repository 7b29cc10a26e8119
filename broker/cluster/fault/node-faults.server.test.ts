import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { FaultInjector } from './fault-injector.ts';
import type { FaultRecipe, Injection } from './model/fault.ts';
import { node, FaultCluster } from './testing/fault-cluster.ts';

const bench = forAllTests(() => FaultCluster.open());
beforeAll(async () => {
  const connection = await bench.lab.connect();
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  for (let i = 0; i < 50; i += 1) await jetstream(connection).publish('orders.new', 'x'.repeat(200));
});
afterEach(async () => {
  await bench.injector.clearAll();
  await bench.whole();
  expect(bench.healed.filter((word) => !word.endsWith('proved') || word.endsWith('unproved'))).toEqual([]);
});

describe('each fault of a node is proved', () => {
  test.each<{ recipe: FaultRecipe; title: string; evidence: RegExp; undo: string }>([
    {
      recipe: { kind: 'node.kill', aim: node('n3') },
      title: 'n3 killed',
      evidence: /^Process \d+ of n3 is gone, ended by SIGKILL\.$/,
      undo: 'one-way',
    },
    {
      recipe: { kind: 'node.stop', aim: node('n2') },
      title: 'n2 stopped',
      evidence: /^Process \d+ of n2 is gone/,
      undo: 'one-way',
    },
    {
      recipe: { kind: 'node.pause', aim: node('n1') },
      title: 'n1 paused',
      evidence: /^n1 accepts connections on its monitor port, but did not answer within 1000 ms\.$/,
      undo: 'heals',
    },
    {
      recipe: { kind: 'node.lame-duck', aim: node('n2') },
      title: 'n2 lame duck',
      evidence: /accepts no new clients|ended\.$/,
      undo: 'one-way',
    },
    {
      recipe: { kind: 'node.restart', aim: node('n3') },
      title: 'n3 restarted',
      evidence: /^n3 has a new process, \d+, which answers\. The old process \d+ is gone\.$/,
      undo: 'one-way',
    },
    {
      recipe: { kind: 'storage.limit', aim: node('n3'), maxFileBytes: 40_000_000 },
      title: 'n3 stores 40 MB at most',
      evidence: /^\/jsz of n3 reports a limit of 40 MB \(40000000 bytes\)\.$/,
      undo: 'heals',
    },
  ])('$title', async ({ recipe, title, evidence, undo }) => {
    const injection = await bench.prove(recipe);

    expect(injection).toMatchObject({ title, undo, proof: { state: 'proved' } });
    expect(injection.proof.evidence).toMatch(evidence);
    expect(injection.boundMs).toBe(undo === 'heals' ? 60_000 : null);
  });
});

describe('the end of a node fault', () => {
  test('clearing a kill starts the node again', async () => {
    const { id } = await bench.prove({ kind: 'node.kill', aim: node('n3') });

    const cleared = await bench.injector.clear(id);

    expect(cleared).toMatchObject({ endedBy: 'you' });
    await bench.lab.waitForState('n3', 'ready');
  });

  test('a kill ends when somebody has started the node and it is ready', async () => {
    const { id } = await bench.inject({ kind: 'node.kill', aim: node('n3') });
    expect(bench.injector.set).toHaveLength(1);

    await bench.lab.cluster.startNode('n3', 'app');

    await until('the fault is over', () => bench.injector.set.length === 0);
    expect(bench.latest(id)).toMatchObject({ endedBy: 'lab' });
    expect(bench.context.node('n3').state.at).toBe('ready');
  });

  test('a pause ends after its time limit', async () => {
    const { id, boundMs } = await bench.inject({ kind: 'node.pause', aim: node('n2') }, { boundMs: 1_000 });
    expect(boundMs).toBe(1_000);

    await until('the bound has healed it', () => bench.injector.set.length === 0);

    expect(bench.latest(id)).toMatchObject({ endedBy: 'bound' });
    const { startedAt, endedAt } = bench.latest(id);
    expect((endedAt ?? 0) - startedAt).toBeGreaterThanOrEqual(1_000);
    expect(bench.context.node('n2').state.at).not.toBe('paused');
  });

  test('a pause ends when somebody resumes or kills the node', async () => {
    const paused = await bench.inject({ kind: 'node.pause', aim: node('n2') });
    await bench.lab.cluster.resumeNode('n2', 'app');
    expect(bench.latest(paused.id)).toMatchObject({ endedBy: 'lab' });

    const again = await bench.inject({ kind: 'node.pause', aim: node('n2') });
    const kill = await bench.inject({ kind: 'node.kill', aim: node('n2') });
    expect(bench.latest(again.id)).toMatchObject({ endedBy: 'lab' });
    expect(bench.injector.set.map(({ id }) => id)).toEqual([kill.id]);
  });

  test('clearing a storage limit restores the old limit', async () => {
    const limit = async () => (await bench.context.ask('n1').jsz('summary')).config?.max_storage;
    const before = await limit();
    const { id } = await bench.prove({ kind: 'storage.limit', aim: node('n1'), maxFileBytes: 40_000_000 });

    await bench.injector.clear(id);

    expect(await limit()).toBe(before);
    expect(before).toBeGreaterThanOrEqual(4 * 1024 ** 3);
  });
});

test('a proof does not change a fault after the lab has stopped', async () => {
  const reported: Injection[] = [];
  const injector = new FaultInjector(bench.context, (injection) => reported.push(injection));
  const { id } = await injector.inject({ kind: 'node.pause', aim: node('n1') }, { by: 'app' });
  injector.close();
  const atClose = reported.length;

  await injector.proofOf(id);
  await bench.context.node('n1').resume('app');

  expect(reported).toHaveLength(atClose);
  expect(reported.at(-1)).toMatchObject({ endedBy: 'lab', proof: { state: 'unproved' } });
});

describe('clear all', () => {
  test('ends every fault when no node works', async () => {
    await bench.inject({ kind: 'node.pause', aim: node('n1') });
    await bench.inject({ kind: 'node.kill', aim: node('n2') });
    await bench.inject({ kind: 'split', groups: [[node('n1')], [node('n2')], [node('n3')]], how: 'black-hole' });
    await bench.inject({ kind: 'link.black-hole', link: { client: node('n3') } });
    const fault = { kind: 'link.latency', link: { client: node('n1') }, direction: 'both', ms: 500 } as const;
    await bench.inject({ ...fault, jitterMs: 0, seed: 1 });

    const cleared = await bench.injector.clearAll();

    expect(cleared.map(({ endedBy }) => endedBy)).toEqual(Array(5).fill('clear-all'));
    expect(bench.injector.set).toEqual([]);
    await bench.whole();
  });
});

/**
 * Waits until the group has a leader and a follower, and returns the leader. Earlier tests may have left an election
 * running.
 */
function leaderOf(id: string): Promise<string> {
  return until(`${id} has a leader and a follower`, async () => {
    const group = (await bench.context.groups()).find((item) => item.id === id);
    return group?.members.some(({ role }) => role === 'follower') ? group.leader : null;
  });
}

test('a stepdown gives the stream another leader', async () => {
  await leaderOf('stream/ORDERS');

  const injection = await bench.prove({ kind: 'leader.step-down', group: 'stream/ORDERS' });

  expect(injection).toMatchObject({ title: 'ORDERS stepdown', undo: 'one-way', boundMs: null });
  expect(injection.proof.evidence).toMatch(/^n\d leads ORDERS instead of n\d\.$/);
  expect(injection.proof.state).toBe('proved');
});

describe('aims by role', () => {
  test('find the current stream leader, meta leader, follower and load client', async () => {
    const [orders, meta] = [await leaderOf('stream/ORDERS'), await leaderOf('meta')];
    bench.loadNode = 'n2';

    const targets = [
      await bench.injector.aim({ kind: 'node.kill', aim: { by: 'leader', group: 'stream/ORDERS' } }),
      await bench.injector.aim({ kind: 'node.kill', aim: { by: 'meta-leader' } }),
      await bench.injector.aim({ kind: 'node.kill', aim: { by: 'follower', group: 'stream/ORDERS' } }),
      await bench.injector.aim({ kind: 'node.kill', aim: { by: 'load-client' } }),
    ];

    const [leader, metaLeader, follower, client] = targets.map(({ nodes }) => nodes[0]);
    expect([leader, metaLeader, client]).toEqual([orders, meta, 'n2']);
    expect(follower).not.toBe(orders);
  });

  test.each<{ recipe: FaultRecipe; code: string }>([
    { recipe: { kind: 'node.kill', aim: { by: 'leader', group: 'stream/NOPE' } }, code: 'group-unknown' },
    { recipe: { kind: 'node.kill', aim: node('n7') }, code: 'node-unknown' },
    { recipe: { kind: 'node.kill', aim: { by: 'load-client' } }, code: 'aim-unresolved' },
    { recipe: { kind: 'storage.wipe', aim: node('n1') }, code: 'node-store-held' },
    { recipe: { kind: 'storage.roll-back', aims: [node('n1')] }, code: 'node-store-held' },
    {
      recipe: { kind: 'storage.damage', aim: node('n1'), stream: 'ORDERS', how: 'flip', seed: 1 },
      code: 'node-store-held',
    },
  ])('refuses $recipe.kind with $code and leaves no fault', async ({ recipe, code }) => {
    bench.loadNode = null;

    await expect(bench.inject(recipe)).rejects.toMatchObject({ code });

    expect(bench.injector.set).toEqual([]);
    expect(bench.injector.touchedDisks).toEqual([]);
  });
});

describe('faults cannot reach anything outside the lab', () => {
  const stranger = process.pid;

  test.each<[string, () => unknown]>([
    ['the pid of another process', () => bench.context.isGone('n1', stranger)],
    ['a pid of another node', () => bench.context.isGone('n1', bench.lab.pid('n2'))],
    ['an unknown node', () => bench.context.node('n9').kill('app')],
    ['the monitor of an unknown node', async () => bench.context.ask('n9')],
    ['the state of an unknown node', async () => bench.context.node('n9').state],
    ['the ports of an unknown node', async () => bench.context.probeClient('n9')],
    ['an unknown link', () => bench.context.setLinkMode('n1-n9', { at: 'reset' })],
    ['the disk of an unknown node', () => bench.context.changeStore('n9', (store) => store.wipe())],
    ['a node whose name is a path', () => bench.context.changeStore('../..', (store) => store.wipe())],
    ['a signal to a node without a process of the lab', () => bench.lab.host.signalServer('n9', 'kill')],
  ])('refuses %s', async (_, reach) => {
    await expect(Promise.resolve().then(reach)).rejects.toThrow(/cannot be sure|no node|no link|cannot kill/);
  });
});
