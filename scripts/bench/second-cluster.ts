import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as library from '#broker/embed/api.d.ts';
import { testServerProgram } from '#broker/testing/index.ts';
import { firstReplicatedAck } from './first-ack.ts';
import { bareRound } from './startup.ts';
import { median, spread } from './statistics.ts';

const BUILT = pathToFileURL(join(import.meta.dirname, '../../out/main/cluster.js')).href;

/**
 * Measures the time from `startCluster` to the first ack of a stream with three replicas, while another cluster runs.
 * The baseline is three servers started by a bare script. Also measures the time to the next ack after `reset()`, and
 * after a leader kill with normal and with quick elections.
 */
export async function secondCluster({ rounds }: { rounds: number }): Promise<object> {
  const { startCluster } = (await import(BUILT)) as typeof library;
  const server = testServerProgram().path;
  await using _first = await startCluster({ server });
  const bare: number[] = [];
  const own: number[] = [];
  const resets: number[] = [];
  const afterKill = { server: [] as number[], quick: [] as number[] };
  for (let round = 0; round < rounds; round++) {
    bare.push(await bareRound(server));
    const startedAt = performance.now();
    await using cluster = await startCluster({ server });
    own.push(await firstReplicatedAck(cluster.urls, startedAt));
    const resetAt = performance.now();
    await cluster.reset();
    resets.push(await firstReplicatedAck(cluster.urls, resetAt));
    for (const elections of ['server', 'quick'] as const) {
      await using broken = await startCluster({ server, elections });
      await firstReplicatedAck(broken.urls, performance.now());
      const leader = await broken.leaderOf('FIRST');
      const killedAt = performance.now();
      await broken.kill(leader);
      afterKill[elections].push(await firstReplicatedAck(broken.urls, killedAt));
    }
  }
  return {
    unit: 'ms',
    bare: spread(bare, 0),
    library: spread(own, 0),
    ratioOfMedians: Number((median(own) / median(bare)).toFixed(3)),
    wanted: 'library < 2000',
    reset: { ...spread(resets, 0), shareOfStart: Number((median(resets) / median(own)).toFixed(3)) },
    leaderKilledToNextAck: { server: spread(afterKill.server, 0), quick: spread(afterKill.quick, 0) },
  };
}
