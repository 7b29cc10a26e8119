import type { ActionTools } from '#renderer/actions/action.ts';
import { runAction } from '#renderer/actions/index.ts';
import { lameDuckNode, pauseNode, restartNode, resumeNode, startNode, stopNode } from '#renderer/actions/lab/index.ts';
import {
  blackHoleLink,
  blackHoleNode,
  clearFault,
  cutLink,
  isolateNode,
  isolationOf,
  readLink,
  rejoinNode,
  siteTarget,
} from '#renderer/features/fault/index.ts';
import type { Cluster } from '../use-cluster.ts';

type Run = (tools: ActionTools) => Promise<void>;

/**
 * The single-letter shortcuts for the focused node. Destructive actions get no shortcut, because they require holding
 * down a button.
 */
const NODE_KEYS: Record<string, (node: string, cluster: Cluster) => Run> = {
  x: (node, cluster) => isolate(isolateNode, node, cluster),
  b: (node, cluster) => isolate(blackHoleNode, node, cluster),
  p: (node, cluster) => (tools) =>
    runAction(stateOf(node, cluster) === 'paused' ? resumeNode : pauseNode, { node }, tools),
  s: (node, cluster) => (tools) => runAction(isDown(node, cluster) ? startNode : stopNode, { node }, tools),
  l: (node) => (tools) => runAction(lameDuckNode, { node }, tools),
  r: (node) => (tools) => runAction(restartNode, { node }, tools),
};

/** Letter keys for the focused link. */
const LINK_KEYS: Record<string, typeof cutLink> = { x: cutLink, b: blackHoleLink };

/** The letters of the node keys, for `aria-keyshortcuts`. */
export const NODE_SHORTCUTS = Object.keys(NODE_KEYS).join(' ').toUpperCase();
export const LINK_SHORTCUTS = Object.keys(LINK_KEYS).join(' ').toUpperCase();

/** Runs the shortcut `key` on the focused node or link `id`. Does nothing if that key has no action there. */
export function pressOnTopology(key: string, id: string, cluster: Cluster, tools: ActionTools): void {
  meaningOf(
    key.toLowerCase(),
    id,
    cluster,
  )?.(tools).catch(() => {
    // runAction has already shown the refusal.
  });
}

function meaningOf(key: string, id: string, cluster: Cluster): Run | null {
  const link = cluster.links.find((link) => link.id === id);
  const join = cluster.joins.find((join) => join.id === id);
  if (!link && !join) return NODE_KEYS[key]?.(id, cluster) ?? null;
  const action = LINK_KEYS[key];
  if (!action) return null;
  const target = link
    ? ({ at: 'pair', id: link.id, from: link.from, to: link.to } as const)
    : siteTarget(cluster.lab.sites ?? [], join?.from ?? '');
  const { stop } = readLink(cluster.faults, target).forward;
  return (tools) => (stop ? runAction(clearFault, stop, tools) : runAction(action, { target }, tools));
}

function isolate(action: typeof isolateNode, node: string, { links, faults }: Cluster): Run {
  const isIsolated = isolationOf(node, links, faults) !== 'none';
  return (tools) => runAction(isIsolated ? rejoinNode : action, { node }, tools);
}

function stateOf(node: string, { nodes }: Cluster): string | undefined {
  return nodes.find(({ name }) => name === node)?.state.at;
}

function isDown(node: string, cluster: Cluster): boolean {
  const at = stateOf(node, cluster);
  return at === 'stopped' || at === 'crashed';
}
