import { jetstream, jetstreamManager, type JetStreamManager } from '@nats-io/jetstream';
import type { FaultRecipe } from '#broker/cluster/fault/model/fault.ts';
import { between, node, FaultCluster } from '#broker/cluster/fault/testing/fault-cluster.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { until } from '#broker/testing/index.ts';
import { spread } from './statistics.ts';

const n3 = node('n3');
const client = { client: node('n2') };
const route = between('n1', 'n2');

const worker = { stream: 'BENCH', consumer: 'worker' };

/** A fault to measure, and the faults that must be injected before it. */
interface Staged {
  recipe: FaultRecipe;
  before: readonly FaultRecipe[];
  /** Whether the fault damages n3's data, so that n3 must afterwards get it from the other nodes again. */
  damagesData?: true;
}

/** The disk faults, each with its preparation: the node must be down, and a roll-back also needs a copy of the disk. */
const ON_DISKS: readonly Staged[] = [
  { recipe: { kind: 'storage.wipe', aim: n3 }, before: [{ kind: 'node.kill', aim: n3 }] },
  ...(['flip', 'truncate', 'delete'] as const).map((how): Staged => ({
    recipe: { kind: 'storage.damage', aim: n3, stream: 'BENCH', how, seed: 1 },
    before: [{ kind: 'node.kill', aim: n3 }],
    damagesData: true,
  })),
  { recipe: { kind: 'storage.copy', aims: [node('n1'), node('n2'), n3] }, before: [] },
  {
    recipe: { kind: 'storage.roll-back', aims: [n3] },
    before: [
      { kind: 'storage.copy', aims: [n3] },
      { kind: 'node.kill', aim: n3 },
    ],
  },
];

/** One recipe of each kind that does not change a disk. */
const RECIPES: readonly FaultRecipe[] = [
  { kind: 'node.kill', aim: n3 },
  { kind: 'node.stop', aim: n3 },
  { kind: 'node.pause', aim: n3 },
  { kind: 'node.lame-duck', aim: n3 },
  { kind: 'node.restart', aim: n3 },
  { kind: 'cluster.kill-all' },
  { kind: 'cluster.rolling-restart' },
  { kind: 'link.cut', link: route },
  { kind: 'link.cut', link: client },
  { kind: 'link.black-hole', link: route },
  { kind: 'link.black-hole', link: client },
  { kind: 'link.hold', link: route, direction: 'forward' },
  { kind: 'link.latency', link: route, direction: 'both', ms: 50, jitterMs: 0, seed: 1 },
  { kind: 'link.bandwidth', link: route, direction: 'forward', bytesPerSecond: 200_000 },
  { kind: 'link.slow-close', link: route, delayMs: 200 },
  { kind: 'link.slice', link: route, direction: 'forward', maxBytes: 500, delayMs: 10 },
  { kind: 'split', groups: [[node('n1')]], how: 'cut' },
  { kind: 'split.hub', hub: node('n2'), how: 'cut' },
  { kind: 'storage.limit', aim: n3, maxFileBytes: 40_000_000 },
  { kind: 'leader.step-down', group: 'stream/BENCH' },
  { kind: 'consumer.silent', ...worker },
  { kind: 'consumer.nak', ...worker },
  { kind: 'consumer.crash', ...worker, holding: 10 },
  { kind: 'consumer.slow', ...worker },
  { kind: 'consumer.poison', ...worker },
];

const MESSAGES = 200;
/** The consumer's ack_wait. The faults with a slow or a crashed client cannot be proved before it has passed. */
const ACK_WAIT_MS = 1_000;

/**
 * Measures, for each kind of fault, the time from its start to its proof, and from its end to the recovery. A proof
 * that measures a rate or a round trip includes the time of that measurement.
 */
export async function faultProof({ rounds }: { rounds: number }): Promise<object> {
  await using bench = await FaultCluster.open();
  const manager = await jetstreamManager(await bench.lab.connect());
  await manager.streams.add({ name: 'BENCH', subjects: ['bench'], num_replicas: 3 });
  const publisher = jetstream(await bench.lab.connect());
  for (let i = 0; i < MESSAGES; i += 1) await publisher.publish('bench', 'x'.repeat(500));
  const figures: Record<string, object> = {};
  for (const { recipe, before, damagesData } of [
    ...RECIPES.map((recipe) => ({ recipe: recipe, before: [] })),
    ...ON_DISKS,
  ] as Staged[]) {
    const [proof, healed]: [number[], number[]] = [[], []];
    for (let round = 0; round < rounds; round += 1) {
      // A new consumer for each round, so that pending acks of earlier rounds do not count.
      if ('consumer' in recipe) await newWorker(manager);
      for (const item of before) await bench.prove(item);
      const { id, proof: seen } = await bench.prove(recipe);
      if (seen.state === 'proved') proof.push(seen.tookMs ?? Number.NaN);
      if (damagesData) await bench.prove({ kind: 'storage.wipe', aim: n3 });
      await bench.injector.clearAll();
      await startAll(bench);
      await bench.whole();
      await allStored(bench);
      const after = bench.latest(id).healed;
      if (after?.state === 'proved') healed.push(after.tookMs ?? Number.NaN);
    }
    figures[nameOf(recipe)] = {
      proofMs: spread(proof, 0),
      healedMs: healed.length > 0 ? spread(healed, 0) : 'nothing to heal',
    };
  }
  return { unit: 'ms', rounds, byFault: figures };
}

async function newWorker(manager: JetStreamManager): Promise<void> {
  await manager.consumers.delete('BENCH', 'worker').catch(() => undefined);
  const config = { durable_name: 'worker', ack_policy: 'explicit', ack_wait: ACK_WAIT_MS * 1_000_000 } as const;
  await manager.consumers.add('BENCH', config);
}

async function startAll({ lab, context }: FaultCluster): Promise<void> {
  const down = lab.nodes.filter((name) => context.node(name).state.at === 'stopped');
  await Promise.all(down.map((name) => context.node(name).start('app')));
}

async function allStored({ lab, context }: FaultCluster): Promise<void> {
  const storedOn = async (name: NodeName): Promise<number> => {
    const { account_details } = await context.ask(name).jsz();
    return account_details.flatMap((detail) => detail.stream_detail)[0]?.state.messages ?? 0;
  };
  await until(
    `${MESSAGES} messages on every node`,
    async () => (await Promise.all(lab.nodes.map(storedOn))).every((stored) => stored === MESSAGES),
    { withinMs: 60_000 },
  );
}

function nameOf(recipe: FaultRecipe): string {
  if (recipe.kind === 'storage.damage') return `${recipe.kind} (${recipe.how})`;
  return 'link' in recipe ? `${recipe.kind} (${'client' in recipe.link ? 'client' : 'route'})` : recipe.kind;
}
