import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager, type JetStreamClient } from '@nats-io/jetstream';
import { startTestCluster, until, type TestCluster } from '#broker/testing/index.ts';
import { NodeMonitor } from '../../monitor/index.ts';

const STREAMS = ['A', 'B', 'C'];

interface Restarts {
  acked: number;
  lost: string[];
  /**
   * The Raft groups whose leader was replaced although the leader's node was running. Each entry names the group, the
   * old leader's term and the new term.
   */
  disturbed: string[];
}

/**
 * Restarts a cluster `rounds` times, with quick elections turned on, while three clients publish. In alternate rounds,
 * all nodes are killed at once instead of being stopped. At the end, compares the acked messages with the stored ones.
 */
export async function restartsUnderLoad(rounds: number): Promise<Restarts> {
  await using lab = await startTestCluster({ elections: 'quick' });
  const client = await lab.connect();
  const manager = await jetstreamManager(client);
  for (const name of STREAMS) {
    await manager.streams.add({ name, subjects: [name], num_replicas: 3 });
    await manager.consumers.add(name, { durable_name: 'worker', ack_policy: 'explicit' });
  }
  const acked = new Map(STREAMS.map((name) => [name, new Set<string>()]));
  const over = new AbortController();
  const publishers = STREAMS.map((name) => publish(jetstream(client), name, acked.get(name)!, over.signal));
  const disturbed = new Set<string>();
  for (let round = 0; round < rounds; round += 1) {
    if (round % 2 === 0) await lab.cluster.stop(null);
    else await Promise.all(lab.nodes.map((node) => lab.kill(node)));
    const before = [...acked.values()].map(({ size }) => size);
    const isWorking = () => [...acked.values()].every(({ size }, i) => size > before[i]! + 5);
    const watching = leadersUntil(lab, isWorking, disturbed);
    await lab.cluster.start();
    await until('every stream takes messages again', isWorking, { withinMs: 60_000 });
    await watching;
  }
  over.abort();
  await Promise.all(publishers);

  const lost: string[] = [];
  for (const [name, ids] of acked) {
    const stored = new Set<string>();
    const { state } = await manager.streams.info(name);
    const consumer = await jetstream(client).consumers.get(name);
    const messages = await consumer.consume();
    for await (const message of messages) {
      stored.add(message.string());
      if (message.seq === state.last_seq) break;
    }
    lost.push(...[...ids].filter((id) => !stored.has(id)).map((id) => `${name}: ${id}`));
  }
  return { acked: [...acked.values()].reduce((sum, { size }) => sum + size, 0), lost, disturbed: [...disturbed] };
}

async function publish(js: JetStreamClient, subject: string, acked: Set<string>, signal: AbortSignal): Promise<void> {
  for (let i = 0; !signal.aborted; i += 1) {
    const id = `${subject}-${i}`;
    try {
      await js.publish(subject, id, { timeout: 500 });
      acked.add(id);
    } catch {
      await delay(20);
    }
  }
}

/** Polls the leaders of all groups, and records each group whose leader is replaced. */
async function leadersUntil(lab: TestCluster, isOver: () => boolean, disturbed: Set<string>): Promise<void> {
  const monitors = lab.nodes.map((node) => new NodeMonitor({ node, monitorPort: lab.ports(node).monitor }));
  const led = new Map<string, number>();
  while (!isOver()) {
    for (const monitor of monitors) {
      const answers = await Promise.all([monitor.raftz(), monitor.raftz('LAB')]).catch(() => []);
      for (const [name, { state, term }] of answers.flatMap((raftz) => Object.values(raftz).flatMap(Object.entries))) {
        if (state !== 'LEADER') continue;
        const first = led.get(name) ?? term;
        if (first !== term) disturbed.add(`${name} of term ${first} in term ${term}`);
        led.set(name, term);
      }
    }
    await delay(50);
  }
  for (const monitor of monitors) monitor.close();
}
