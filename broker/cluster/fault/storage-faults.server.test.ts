import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { beforeAll, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import type { NodeName } from '../lab/model/node.ts';
import type { FaultRecipe } from './model/fault.ts';
import { node, FaultCluster } from './testing/fault-cluster.ts';

const bench = forAllTests(() => FaultCluster.open());
beforeAll(async () => {
  const manager = await jetstreamManager(await bench.lab.connect());
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  await publish(200);
});

async function publish(count: number): Promise<void> {
  const connection = await bench.lab.connect();
  const client = jetstream(connection);
  for (let i = 0; i < count; i += 1) await client.publish('orders.new', 'x'.repeat(500));
  await connection.close();
}

async function storedOn(name: NodeName): Promise<number> {
  const jsz = await bench.context.ask(name).jsz();
  return jsz.account_details.flatMap((account) => account.stream_detail)[0]?.state.messages ?? 0;
}

/** Clears all faults, and waits until every replica is up to date. */
async function whole(messages: number): Promise<void> {
  await bench.injector.clearAll();
  for (const name of bench.lab.nodes) {
    if (bench.context.node(name).state.at === 'stopped') await bench.lab.cluster.startNode(name, 'app');
  }
  await bench.whole();
  await until(`${messages} messages on every node`, async () =>
    (await Promise.all(bench.lab.nodes.map(storedOn))).every((stored) => stored === messages),
  );
}

test('wipes a node, refuses a second wipe, and the other nodes restore the data', async () => {
  await bench.lab.kill('n3');
  await bench.lab.kill('n2');

  const wiped = await bench.prove({ kind: 'storage.wipe', aim: node('n3') });

  expect(wiped).toMatchObject({ title: 'n3 wiped', undo: 'one-way', endedAt: null, proof: { state: 'proved' } });
  expect(wiped.proof.evidence).toMatch(/^\d+ files with .* were removed from n3; 0 are left\.$/);
  expect(bench.injector.touchedDisks).toEqual(['n3']);
  await expect(bench.inject({ kind: 'storage.wipe', aim: node('n2') })).rejects.toMatchObject({
    code: 'second-replica',
    details: { node: 'n2', touched: ['n3'] },
  });

  await whole(200);
  expect(bench.latest(wiped.id)).toMatchObject({ endedBy: 'clear-all' });
});

test('names the damaged byte of a block, and the leader repairs the replica', async () => {
  await bench.lab.cluster.stopNode('n3', 'app');
  const recipe: FaultRecipe = { kind: 'storage.damage', aim: node('n3'), stream: 'ORDERS', how: 'flip', seed: 11 };

  const damaged = await bench.prove(recipe);

  expect(damaged.proof).toMatchObject({ state: 'proved' });
  expect(damaged.proof.evidence).toMatch(/^Byte \d+ of \d+\.blk of ORDERS on n3 changed from 0x.. to 0x..\.$/);
  expect(damaged.facts).toMatchObject({ stream: 'ORDERS', how: 'flip', seed: 11 });
  await whole(200);
});

test('refuses to damage an unknown stream and lists the known ones', async () => {
  await bench.lab.cluster.stopNode('n3', 'app');
  const touched = bench.injector.touchedDisks;

  const recipe: FaultRecipe = { kind: 'storage.damage', aim: node('n3'), stream: 'NOPE', how: 'flip', seed: 1 };
  // `touch` avoids a `second-replica` refusal, because n1 may still be behind after the previous test.
  const damage = bench.inject(recipe, { secondReplica: 'touch' });

  await expect(damage).rejects.toMatchObject({ code: 'stream-not-on-node', details: { known: ['ORDERS'] } });
  expect(bench.injector.touchedDisks).toEqual(touched);
  await whole(200);
});

test('a roll-back of all disks loses the messages that came after the copy', async () => {
  const all = bench.lab.nodes.map(node);
  const copied = await bench.prove({ kind: 'storage.copy', aims: all });
  expect(copied).toMatchObject({ title: 'disk of n1 n2 n3 copied', endedBy: 'lab', proof: { state: 'proved' } });
  expect(bench.lab.nodes.map((name) => bench.context.node(name).state.at)).not.toContain('paused');
  await publish(100);
  const killed = await bench.prove({ kind: 'cluster.kill-all' });
  expect(killed).toMatchObject({ title: 'all nodes killed', proof: { state: 'proved' } });

  const rollBack: FaultRecipe = { kind: 'storage.roll-back', aims: all };
  await expect(bench.inject(rollBack)).rejects.toMatchObject({ code: 'second-replica' });
  const { id } = await bench.inject(rollBack, { secondReplica: 'touch' });

  expect(bench.latest(id).title).toBe('disk of n1 n2 n3 rolled back (simulation of power loss)');
  await until('it is proved', () => bench.latest(id).proof.state === 'proved');
  await whole(200);
});

test('refuses a roll-back without a copy', async () => {
  await bench.lab.cluster.stopNode('n2', 'app');
  await bench.context.changeStore('n2', (store) => store.dropCopy());

  // `touch` avoids a `second-replica` refusal, because the other nodes may still be behind after the previous test.
  const rollBack = bench.inject({ kind: 'storage.roll-back', aims: [node('n2')] }, { secondReplica: 'touch' });

  await expect(rollBack).rejects.toMatchObject({ code: 'no-disk-copy' });

  await whole(200);
});
