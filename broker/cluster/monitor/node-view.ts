import type { LabSite } from '../lab/model/lab-shape.ts';
import type { NodeView } from '../raft/model/raft-view.ts';
import type { Jsz } from './model/jsz.ts';
import type { Raftz } from './model/raftz.ts';
import type { Routez } from './model/routez.ts';
import type { NodeMonitor } from './node-monitor.ts';

export interface Answers {
  jsz: Jsz | null;
  /** Raft groups of the system account (the meta group). */
  metaRaftz: Raftz | null;
  /** Raft groups of the account that has the streams. */
  assetRaftz: Raftz | null;
  routez: Routez | null;
  /** The nodes that this node reaches through a gateway. */
  across?: readonly string[];
}

/**
 * Combines a node's monitoring responses into the `NodeView` from which the Raft groups are derived. The responses can
 * come from different polls.
 */
export function nodeViewOf(node: string, state: NodeView['state'], answers: Answers): NodeView {
  const { jsz, metaRaftz, assetRaftz, routez, across = [] } = answers;
  return {
    node,
    state,
    jsz,
    raftz: metaRaftz || assetRaftz ? { ...metaRaftz, ...assetRaftz } : null,
    routes: routez && [...new Set([...across, ...routez.routes.flatMap((route) => route.remote_name ?? [])])].sort(),
  };
}

/** Asks a node once. Never rejects: a missing answer is `null`, and a node that does not answer at all is `down`. */
export async function readNodeView(
  monitor: NodeMonitor,
  account: string,
  regions: readonly LabSite[] = [],
): Promise<NodeView> {
  const [health, jsz, metaRaftz, assetRaftz, routez, gatewayz] = await Promise.all([
    orNull(monitor.healthz()),
    orNull(monitor.jsz()),
    orNull(monitor.raftz()),
    orNull(monitor.raftz(account)),
    orNull(monitor.routez()),
    regions.length > 1 ? orNull(monitor.gatewayz()) : null,
  ]);
  const state = health === null && jsz === null ? 'down' : health?.ok ? 'ready' : 'joining';
  return nodeViewOf(monitor.node, state, {
    jsz,
    metaRaftz,
    assetRaftz,
    routez,
    across: nodesAcross(Object.keys(gatewayz?.outbound_gateways ?? {}), regions),
  });
}

/**
 * Returns all nodes of the named regions. Callers pass the names of a node's gateways, to find the nodes that it
 * reaches through them.
 */
export function nodesAcross(names: readonly string[], regions: readonly LabSite[]): string[] {
  return regions.flatMap(({ name, nodes }) => (names.includes(name) ? nodes : []));
}

function orNull<T>(answer: Promise<T>): Promise<T | null> {
  return answer.catch(() => null);
}
