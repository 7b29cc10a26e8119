import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import type { LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import { MemberChanges } from '#broker/cluster/member/index.ts';
import { startTestCluster } from '#broker/testing/index.ts';
import { spread } from './statistics.ts';

const MESSAGE_BYTES = 1_000;
const WINDOW = 500;

/**
 * Measures how long it takes to replace a node that has a replica of one large stream: from the call until the new
 * replica has every message and the old node is gone. There are two cases: the stream's running leader, and a follower
 * that was killed.
 */
export async function replaceNode({ rounds, megabytes }: { rounds: number; megabytes: number }): Promise<object> {
  await using lab = await startTestCluster({ elections: 'quick' });
  const connection = await lab.connect();
  const { streams } = await jetstreamManager(connection);
  await streams.add({ name: 'BIG', subjects: ['big'], num_replicas: 3 });
  const [js, payload] = [jetstream(connection), new Uint8Array(MESSAGE_BYTES)];
  const messages = (megabytes * 1e6) / MESSAGE_BYTES;
  for (let sent = 0; sent < messages; sent += WINDOW) {
    await Promise.all(Array.from({ length: WINDOW }, () => js.publish('big', payload, { timeout: 30_000 })));
  }
  await connection.close();

  let shape: LabShape = 3;
  const changes = new MemberChanges({ cluster: lab.cluster, shape: () => shape, keep: (members) => (shape = members) });
  const took = { running: [] as number[], dead: [] as number[] };
  let leader = 'n1';
  for (let round = 0; round < rounds; round++) {
    for (const how of ['dead', 'running'] as const) {
      const node = how === 'running' ? leader : (lab.cluster.layout.nodes.find((name) => name !== leader) ?? '');
      if (how === 'dead') await lab.kill(node);
      const startedAt = performance.now();
      const { moves, result } = await changes.make({ kind: 'replace', node }, { by: 'cli', approve: () => {} });
      took[how].push(performance.now() - startedAt);
      if (moves[0]?.copied?.messages !== messages) throw new Error(`the new replica has ${moves[0]?.copied?.messages}`);
      leader = result?.groups[0]?.leader ?? '';
    }
  }
  return { megabytes, messages, runningLeaderMs: spread(took.running, 0), deadNodeMs: spread(took.dead, 0) };
}
