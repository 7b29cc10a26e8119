import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { jetstreamManager } from '@nats-io/jetstream';
import { SYSTEM_USER } from '#broker/cluster/config/index.ts';
import { launchLoad } from '#broker/cluster/load/index.ts';
import type { LoadFigures } from '#broker/cluster/load/model/load.ts';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { NodeMonitor } from '#broker/cluster/monitor/index.ts';
import { raftNameOf, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { builtEntry, startTestCluster, until } from '#broker/testing/index.ts';
import { RaftSniffer } from '#features/election/service/raft-sniffer.ts';
import { spread } from './statistics.ts';

const RATE = 10_000;
const PAYLOAD = 128;
/** The length of a clock tick, the unit of CPU times in /proc. */
const TICK_MS = 10;
const SETTLE_MS = 2_000;

interface Round {
  serversPercent: number;
  ownPercent: number;
  ackedPerSecond: number;
  p50Ms: number;
}

/**
 * Measures what it costs the cluster when Jetlab listens to the Raft messages of a stream with three replicas, as a
 * window does. Rounds with and without listening alternate, all at 10,000 messages a second.
 */
export async function listening({ rounds, seconds }: { rounds: number; seconds: number }): Promise<object> {
  await using lab = await startTestCluster();
  const manager = await jetstreamManager(await lab.connect());
  await manager.streams.add({ name: 'BENCH', subjects: ['bench'], num_replicas: 3, max_msgs: 200_000 });
  const monitors = new Map(
    lab.nodes.map((node) => [node, new NodeMonitor({ node, monitorPort: lab.ports(node).monitor })] as const),
  );
  const raft = await until('the Raft group of the stream', async () =>
    raftNameOf((await monitors.get('n1')?.jsz()) as Parameters<typeof raftNameOf>[0], streamGroupId('BENCH')),
  );
  let figures: LoadFigures | null = null;
  const load = launchLoad({
    entry: builtEntry('load'),
    servers: lab.nodes.map((node) => ({ node, url: `nats://127.0.0.1:${lab.ports(node).client}` })),
    plan: { stream: 'BENCH', subjects: ['bench'], rate: RATE, size: PAYLOAD },
    runId: 'bench',
    login: NO_LOGIN,
    onStatus: (now) => (figures = now),
    onGap: () => undefined,
    onEnd: () => undefined,
  });
  let observed = 0;
  const measure = async (): Promise<Round> => {
    await delay(SETTLE_MS);
    const pids = lab.nodes.map((node) => lab.pid(node));
    const [servers, own, acked, at] = [cpuMs(pids), process.cpuUsage(), figures?.acked ?? 0, performance.now()];
    const p50: number[] = [];
    while (performance.now() - at < seconds * 1_000) {
      await delay(1_000);
      if (figures?.p50Ms != null) p50.push(figures.p50Ms);
    }
    const ms = performance.now() - at;
    const { user, system } = process.cpuUsage(own);
    return {
      serversPercent: ((cpuMs(pids) - servers) / ms) * 100,
      ownPercent: ((user + system) / 1_000 / ms) * 100,
      ackedPerSecond: (((figures?.acked ?? 0) - acked) / ms) * 1_000,
      p50Ms: spread(p50).median,
    };
  };
  const without: Round[] = [];
  const listened: Round[] = [];
  for (let round = 0; round < rounds; round += 1) {
    without.push(await measure());
    const sniffer = new RaftSniffer({
      servers: lab.nodes.map((node) => ({ node, address: `127.0.0.1:${lab.ports(node).directClient}` })),
      login: { user: SYSTEM_USER, password: lab.secrets.systemPassword },
      subscriptionsOf: async (node) => (await monitors.get(node)?.subscriptionsOf(lab.cluster.systemAccountId)) ?? [],
      onMessage: () => (observed += 1),
      onLateInbox: () => undefined,
    });
    sniffer.listenTo([{ raft, members: lab.nodes, appendsAt: lab.nodes, isElecting: false }]);
    listened.push(await measure());
    await sniffer.close();
  }
  await load.stop();
  for (const monitor of monitors.values()) monitor.close();
  const both = (value: (round: Round) => number, digits: number) => ({
    without: spread(without.map(value), digits),
    listening: spread(listened.map(value), digits),
  });
  return {
    wantedPerSecond: RATE,
    bytes: PAYLOAD,
    heardPerSecond: Math.round(observed / rounds / (seconds + SETTLE_MS / 1_000)),
    ackedPerSecond: both((round) => round.ackedPerSecond, 0),
    ackP50Ms: both((round) => round.p50Ms, 1),
    serversPercentOfACore: both((round) => round.serversPercent, 1),
    hostPercentOfACore: both((round) => round.ownPercent, 1),
  };
}

/** Processor time of these processes so far. Linux only. */
function cpuMs(pids: readonly number[]): number {
  const ticks = pids.map((pid) => {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
    return Number(fields[11]) + Number(fields[12]);
  });
  return TICK_MS * ticks.reduce((sum, tick) => sum + tick, 0);
}
