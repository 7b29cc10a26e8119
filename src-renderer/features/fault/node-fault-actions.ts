import type { NodeAim } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { defineAction } from '#renderer/actions/index.ts';
import type { World } from '#renderer/state/world.ts';
import { bytes } from '#renderer/ui/figures.ts';
import { splitOf } from './cut-line.ts';
import { faultAction } from './fault-action.ts';
import { isolationOf } from './node-mark.ts';
import { isSetFault, stops } from './read-link.ts';

export interface OnOneNode {
  node: NodeName;
}

export const byName = (node: NodeName): NodeAim => ({ by: 'node', node });

const isolation = ({ node }: OnOneNode, world: World) =>
  isolationOf(node, world.lab?.links ?? [], (world.faults ?? []).filter(isSetFault));

/** Cuts a node from every other node. */
export const isolateNode = faultAction<OnOneNode>({
  id: 'fault.isolate',
  icon: 'cut',
  label: 'Isolate',
  title: ({ node }) => `Isolate ${node}`,
  detail: () => 'cuts it from all other nodes, clients stay connected',
  available: (context, world) => isolation(context, world) !== 'whole' || `${context.node} is isolated.`,
  recipe: ({ node }) => ({ kind: 'split', groups: [[byName(node)]], how: 'cut' }),
});

/** Isolates a node without closing its routes: they stay open, but no data passes. */
export const blackHoleNode = faultAction<OnOneNode>({
  id: 'fault.isolateSilently',
  icon: 'black-hole',
  label: 'Black hole',
  title: ({ node }) => `Black hole ${node}`,
  detail: () => 'routes stay open, no data passes',
  available: (context, world) => isolation(context, world) !== 'whole' || `${context.node} is isolated.`,
  recipe: ({ node }) => ({ kind: 'split', groups: [[byName(node)]], how: 'black-hole' }),
});

/** Clears every fault that blocks a route of the node. */
export const rejoinNode = defineAction<OnOneNode>({
  id: 'fault.rejoin',
  icon: 'link',
  kind: 'plain',
  label: 'Rejoin',
  title: ({ node }) => `Rejoin ${node}`,
  detail: () => 'clears the faults that cut its links',
  available: (context, world) => keepsApart(context, world).length > 0 || `No fault cuts a link of ${context.node}.`,
  async run(context, { host, world }) {
    for (const { id } of keepsApart(context, world)) await host.call('fault.clear', { id });
  },
});

function keepsApart({ node }: OnOneNode, world: World) {
  const own = new Set(world.lab?.links.filter((l) => l.from === node || l.to === node).map((l) => l.id));
  return (world.faults ?? []).filter(
    (fault) => isSetFault(fault) && stops(fault) !== null && fault.resolved.some((name) => own.has(name)),
  );
}

/** Cuts all links except those of `node`, so that every other node reaches only `node`. */
export const hubOnly = faultAction<OnOneNode>({
  id: 'fault.hub',
  icon: 'split',
  title: ({ node }) => `Connect nodes only through ${node}`,
  detail: () => 'cuts the links between the other nodes',
  available: (_, world) => (world.lab?.nodes.length ?? 0) > 2 || 'This needs three nodes.',
  recipe: ({ node }) => ({ kind: 'split.hub', hub: byName(node), how: 'cut' }),
});

/** Cuts all links, so that no node reaches another. */
export const splitAll = faultAction({
  id: 'fault.splitAll',
  icon: 'split',
  title: () => 'Split the cluster 1 | 1 | 1',
  detail: () => 'cuts all links between nodes',
  recipe: (_, world) => splitOf((world.lab?.nodes ?? []).map(({ name }) => [name])),
});

export const killAll = faultAction({
  id: 'fault.killAll',
  icon: 'bolt',
  kind: 'hold',
  done: 'Killed',
  title: () => 'Kill all nodes',
  detail: () => 'SIGKILL to every node at once, storage is kept',
  recipe: () => ({ kind: 'cluster.kill-all' }),
});

export const rollingRestart = faultAction({
  id: 'fault.rollingRestart',
  icon: 'restart',
  title: () => 'Rolling restart',
  detail: () => 'one node after another, each when the previous one is ready',
  recipe: () => ({ kind: 'cluster.rolling-restart' }),
});

/** The default disk limit: small enough that a load reaches it soon. */
export const USUAL_LIMIT_BYTES = 40_000_000;

export const SMALLEST_LIMIT_BYTES = 1_000_000;

export const limitStorage = faultAction<OnOneNode & { maxFileBytes: number }>({
  id: 'fault.storageLimit',
  icon: 'bolt',
  title: ({ node, maxFileBytes }) => `Limit the storage of ${node} to ${bytes(maxFileBytes)}`,
  detail: () => 'restarts it with a small max_file',
  available: ({ maxFileBytes }) => maxFileBytes >= SMALLEST_LIMIT_BYTES || 'Enter at least 1 MB.',
  recipe: ({ node, maxFileBytes }) => ({ kind: 'storage.limit', aim: byName(node), maxFileBytes }),
});

export const copyDisk = faultAction<OnOneNode>({
  id: 'fault.copyDisk',
  icon: 'copy',
  label: 'Keep a copy',
  title: ({ node }) => `Keep a copy of the disk of ${node}`,
  detail: () => 'for a later roll-back; pauses a running node during the copy',
  recipe: ({ node }) => ({ kind: 'storage.copy', aims: [byName(node)] }),
});

export const copyAllDisks = faultAction({
  id: 'fault.copyAllDisks',
  icon: 'copy',
  title: () => 'Keep a copy of every disk',
  detail: () => 'for a later roll-back; pauses running nodes during the copy',
  recipe: (_, world) => ({ kind: 'storage.copy', aims: (world.lab?.nodes ?? []).map(({ name }) => byName(name)) }),
});
