import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { isJetlabError } from '#basics/errors/errors.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import type { RaftGroup } from '../raft/model/raft.ts';
import type { FaultRecipe, Injection, NodeAim } from './model/fault.ts';
import { node, FaultCluster } from './testing/fault-cluster.ts';

/*
 * Slow tests: they inject many faults, on targets selected by roles such as leader, and measure how long each proof
 * takes. Run them with `npx vitest run --project long broker/cluster/fault`.
 */
const bench = forAllTests(() => FaultCluster.open());
const took = new Map<string, number[]>();

beforeAll(async () => {
  const connection = await bench.lab.connect();
  await (await jetstreamManager(connection)).streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  for (let i = 0; i < 200; i += 1) await jetstream(connection).publish('orders.new', 'x'.repeat(200));
});
afterEach(async () => {
  await bench.injector.clearAll();
  await bench.whole();
  await until('ORDERS and Meta have a leader, and every replica is current', async () => {
    const groups = await bench.context.groups();
    return groups.length > 1 && groups.every(isWhole);
  });
});
afterAll(() => {
  for (const [title, times] of took) console.log(`${title}: ${times.toSorted((a, b) => a - b).join(', ')} ms`);
});

/**
 * Injects as soon as the role that the recipe aims at is filled. A vote request that the last fault held back can still
 * start an election after the group looked whole.
 */
async function injectWhenAimed(recipe: FaultRecipe): Promise<Injection> {
  const outcome = await until('the role is filled', () =>
    bench.inject(recipe).catch((error: unknown) => (isJetlabError(error, 'aim-unresolved') ? null : { error })),
  );
  if ('error' in outcome) throw outcome.error;
  return outcome;
}

const isWhole = ({ leader, members }: RaftGroup): boolean =>
  leader !== null && members.every(({ role }) => role === 'leader' || role === 'follower');
const leader: NodeAim = { by: 'leader', group: 'stream/ORDERS' };
const ends = { from: leader, to: { by: 'follower', group: 'stream/ORDERS' } } as const;
const client = { client: leader };
const figures = { jitterMs: 0, seed: 1 };

const recipes: FaultRecipe[] = [
  { kind: 'node.kill', aim: leader },
  { kind: 'node.stop', aim: leader },
  { kind: 'node.pause', aim: leader },
  { kind: 'node.lame-duck', aim: leader },
  { kind: 'node.restart', aim: leader },
  { kind: 'cluster.kill-all' },
  { kind: 'cluster.rolling-restart' },
  { kind: 'link.cut', link: ends },
  { kind: 'link.cut', link: client },
  { kind: 'link.black-hole', link: ends },
  { kind: 'link.black-hole', link: client },
  { kind: 'link.hold', link: { around: leader }, direction: 'forward' },
  { kind: 'link.hold', link: { around: leader }, direction: 'backward' },
  { kind: 'link.hold', link: client, direction: 'forward' },
  { kind: 'link.latency', link: ends, direction: 'both', ms: 10, ...figures },
  { kind: 'link.latency', link: ends, direction: 'both', ms: 120, ...figures },
  { kind: 'link.latency', link: { around: leader }, direction: 'forward', ms: 500, jitterMs: 100, seed: 3 },
  { kind: 'link.latency', link: client, direction: 'both', ms: 120, ...figures },
  { kind: 'link.bandwidth', link: ends, direction: 'both', bytesPerSecond: 10_000 },
  { kind: 'link.bandwidth', link: ends, direction: 'forward', bytesPerSecond: 20_000_000 },
  { kind: 'link.bandwidth', link: client, direction: 'both', bytesPerSecond: 64_000 },
  { kind: 'link.slow-close', link: ends, delayMs: 500 },
  { kind: 'link.slice', link: ends, direction: 'both', maxBytes: 100, delayMs: 5 },
  { kind: 'split', groups: [[leader]], how: 'cut' },
  { kind: 'split', groups: [[leader]], how: 'black-hole' },
  { kind: 'split', groups: [[node('n1')], [node('n2')], [node('n3')]], how: 'cut' },
  { kind: 'split.hub', hub: leader, how: 'black-hole' },
  { kind: 'storage.limit', aim: leader, maxFileBytes: 40_000_000 },
  { kind: 'storage.copy', aims: [node('n1'), node('n2'), node('n3')] },
  { kind: 'leader.step-down', group: 'stream/ORDERS' },
  { kind: 'leader.step-down', group: 'meta' },
];

test.each(recipes.flatMap((recipe) => [1, 2, 3].map((round) => ({ recipe, round }))))(
  '$recipe.kind, round $round',
  async ({ recipe }) => {
    const injection = await bench.injector.proofOf((await injectWhenAimed(recipe)).id);

    const { title, kind } = { title: injection.title.replaceAll(/n\d/g, 'n?'), kind: recipe.kind };
    const name = `${kind} (${title})`;
    took.set(name, [...(took.get(name) ?? []), injection.proof.tookMs ?? -1]);
    expect(injection.proof).toMatchObject({ state: 'proved' });
  },
);

test('"clear all" also ends faults that are still being injected', async () => {
  const restarting = bench.inject({ kind: 'storage.limit', aim: node('n3'), maxFileBytes: 40_000_000 });
  await until('the restart is under way', () => bench.context.node('n3').state.at !== 'ready');
  const killing = bench.inject({ kind: 'node.kill', aim: node('n2') });

  await bench.injector.clearAll();
  await Promise.all([restarting, killing]);

  expect(bench.injector.set).toEqual([]);
  await bench.whole();
  expect((await bench.context.ask('n3').jsz('summary')).config?.max_storage).toBeGreaterThanOrEqual(4 * 1024 ** 3);
});

test('an isolated leader loses its leadership', async () => {
  const leaderNow = async () => (await bench.context.groups()).find(({ id }) => id === 'stream/ORDERS')?.leader ?? null;
  const before = await leaderNow();

  const injection = await bench.prove({ kind: 'split', groups: [[leader]], how: 'cut' });

  expect(injection).toMatchObject({ proof: { state: 'proved' } });
  expect(injection.title).toBe(`isolation of ${before}`);
  await until('another leader', async () => {
    const now = await leaderNow();
    return now !== null && now !== before;
  });
});

test('faults of all nodes do not affect a server outside the lab', async () => {
  await using beside = await startTestCluster({ servers: 1 });
  const pid = beside.pid('n1');

  await bench.inject({ kind: 'split', groups: [[node('n1')], [node('n2')], [node('n3')]], how: 'cut' });
  await bench.prove({ kind: 'cluster.kill-all' });

  expect(beside.state('n1')).toMatchObject({ at: 'ready', pid });
  expect((await beside.connect()).isClosed()).toBe(false);
});
