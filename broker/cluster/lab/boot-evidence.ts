import { MonitorError, type NodeMonitor } from '../monitor/index.ts';
import type { LabSite } from './model/lab-shape.ts';
import type { NodeName } from './model/node.ts';
import { peerIdOf } from './peer-id.ts';

/** How many pairs of nodes have a route that both nodes report (`up`), out of all possible pairs (`total`). */
export interface RouteCount {
  up: number;
  total: number;
}

/** Asks every node once for its routes inside its site. A node that does not answer counts as having no route. */
export async function countRoutes(sites: readonly LabSite[], monitors: readonly NodeMonitor[]): Promise<RouteCount> {
  const remotes = new Map(
    await Promise.all(monitors.map(async (monitor) => [monitor.node, await remotesOf(monitor)] as const)),
  );
  const counts = sites.map(({ nodes }) =>
    countPairs(
      nodes,
      nodes.map((node) => remotes.get(node) ?? new Set()),
    ),
  );
  return { up: sum(counts.map(({ up }) => up)), total: sum(counts.map(({ total }) => total)) };
}

function sum(counts: readonly number[]): number {
  return counts.reduce((all, count) => all + count, 0);
}

/**
 * Counts the pairs of nodes that both report a route to each other. `remotes[i]` has the names of the nodes that node i
 * has a route to.
 */
export function countPairs(names: readonly NodeName[], remotes: readonly ReadonlySet<string>[]): RouteCount {
  let up = 0;
  for (let i = 0; i < names.length; i += 1) {
    for (let j = i + 1; j < names.length; j += 1) {
      if (remotes[i]?.has(names[j] ?? '') && remotes[j]?.has(names[i] ?? '')) up += 1;
    }
  }
  return { up, total: (names.length * (names.length - 1)) / 2 };
}

/**
 * Returns the meta leader if every node names the same one, else `null`. In `leaders`, `null` is a node that knows no
 * leader.
 */
export function agreedLeader(leaders: readonly (string | null)[]): NodeName | null {
  const [first] = leaders;
  return first && leaders.every((leader) => leader === first) ? first : null;
}

/**
 * Returns the nodes that the meta leader does not list as peers, or all nodes if there is no meta leader. In a new
 * cluster, a node can be healthy before the leader has added it. Until it is added, the leader refuses a stream that
 * needs a replica on every node.
 */
export async function unlistedNodes(monitors: readonly NodeMonitor[]): Promise<NodeName[]> {
  if (monitors.length === 1) return [];
  const views = await Promise.all(monitors.map((monitor) => monitor.jsz('summary').catch(noAnswer)));
  const meta = views.find((jsz, i) => jsz?.meta_cluster?.leader === monitors[i]?.node)?.meta_cluster;
  const isListed = (node: NodeName): boolean =>
    meta?.leader === node || (meta?.replicas.some(({ peer }) => peer === peerIdOf(node)) ?? false);
  return monitors.map(({ node }) => node).filter((node) => !isListed(node));
}

async function remotesOf(monitor: NodeMonitor): Promise<Set<string>> {
  const routez = await monitor.routez().catch(noAnswer);
  return new Set(routez?.routes.flatMap((route) => route.remote_name ?? []) ?? []);
}

function noAnswer(error: unknown): undefined {
  if (error instanceof MonitorError) return undefined;
  throw error;
}
