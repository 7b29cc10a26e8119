import { findTestBlock, startTestCluster, testServerProgram } from '#broker/testing/index.ts';
import { startBareCluster } from './bare-cluster.ts';
import { firstReplicatedAck } from './first-ack.ts';
import { median, spread } from './statistics.ts';

/**
 * Measures the time from spawning the first server to the first ack of a stream with three replicas. Rounds alternate
 * between the lab and the same three servers started by a bare script.
 */
export async function startup({ rounds }: { rounds: number }): Promise<object> {
  const program = testServerProgram().path;
  const bare: number[] = [];
  const lab: number[] = [];
  for (let round = 0; round < rounds; round++) {
    bare.push(await bareRound(program));
    lab.push(await labRound());
  }
  return {
    unit: 'ms',
    bare: spread(bare, 0),
    lab: spread(lab, 0),
    ratioOfMedians: Number((median(lab) / median(bare)).toFixed(3)),
    wanted: 'ratio ≤ 1.15',
  };
}

/**
 * Starts three servers without Jetlab, and returns the milliseconds from their spawn to the first ack of a stream with
 * three replicas.
 */
export async function bareRound(program: string): Promise<number> {
  const block = await findTestBlock(['n1', 'n2', 'n3']);
  await using cluster = await startBareCluster(program, block);
  return await firstReplicatedAck(cluster.urls, cluster.spawnedAt);
}

async function labRound(): Promise<number> {
  await using lab = await startTestCluster({ start: false });
  let spawnedAt = Number.NaN;
  lab.cluster.onState((_node, state) => {
    if (state.at === 'starting' && Number.isNaN(spawnedAt)) spawnedAt = performance.now();
  });
  const started = lab.cluster.start();
  const acked = firstReplicatedAck(lab.urls, performance.now());
  const before = performance.now();
  const [took] = await Promise.all([acked, started]);
  // Starts the clock at the first spawn, as the bare script does, so that writing the configs is not counted.
  return took - (spawnedAt - before);
}
