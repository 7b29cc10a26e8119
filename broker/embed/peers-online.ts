import { agreedLeader } from '#broker/cluster/lab/boot-evidence.ts';
import { portsIn } from '#broker/cluster/lab/cluster-layout.ts';
import type { Cluster } from '#broker/cluster/lab/cluster.ts';
import { exchangeStats } from '#broker/cluster/lab/exchange-stats.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { NodeMonitor } from '#broker/cluster/monitor/index.ts';
import { waitOrThrow } from './wait-or-throw.ts';

const TIMEOUT_MS = 60_000;

/**
 * Resolves when all nodes follow one meta leader, and that leader can place replicas on each of them.
 *
 * @param isWhole returns false while a node is deliberately down or a fault is active. The wait then ends at once.
 */
export async function waitForPeers({ layout, logins }: Cluster, isWhole = () => true): Promise<void> {
  const { nodes, block } = layout;
  if (nodes.length === 1) return;
  const monitors = nodes.map((node) => new NodeMonitor({ node, monitorPort: portsIn(block, node).monitor }));
  let waitingFor = '';
  const poll = async (): Promise<boolean> => {
    if (!isWhole()) return true;
    waitingFor = 'no meta leader is followed by all nodes';
    const leader = await leaderOfAll(monitors);
    if (leader === null) return false;
    waitingFor = `the meta leader ${leader} gets no statistics from some nodes`;
    const hasAll = await exchangeStats(portsIn(block, leader).directClient, logins.system, nodes.length);
    return hasAll && (await leaderOfAll(monitors)) === leader;
  };
  try {
    await waitOrThrow('Joining the nodes', poll, { timeoutMs: TIMEOUT_MS, lastSeen: () => waitingFor });
  } finally {
    for (const monitor of monitors) monitor.close();
  }
}

/** The meta leader, if all nodes name it and it reports each of them as current. */
async function leaderOfAll(monitors: readonly NodeMonitor[]): Promise<NodeName | null> {
  const views = await Promise.all(monitors.map(async (monitor) => (await monitor.jsz('summary')).meta_cluster));
  const leader = agreedLeader(views.map((view) => view?.leader ?? null));
  const followers = views[monitors.findIndex(({ node }) => node === leader)]?.replicas ?? [];
  return followers.filter(({ current, offline }) => current && !offline).length === monitors.length - 1 ? leader : null;
}
