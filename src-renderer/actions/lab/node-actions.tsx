import { formatLength } from '#basics/text/elapsed.ts';
import { DEFAULT_BOUND_MS } from '#broker/cluster/fault/model/fault-bound.ts';
import { isAllowed, NODE_OPERATIONS, type NodeAction } from '#broker/cluster/lab/model/node-operations.ts';
import type { NodeName, NodeState } from '#broker/cluster/lab/model/node.ts';
import { writeFaultCommand } from '#features/fault/model/fault-command.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { useFaultBound } from '#renderer/state/fault-bound.ts';
import { nodeOf, type World } from '#renderer/state/world.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { defineAction, type Action } from '../action.ts';

const WipeDialog = lazyPart(async () => (await import('./WipeDialog.tsx')).WipeDialog);

/** What a node action acts on. */
export interface OnNode {
  node: NodeName;
}

/** The label of each node state, worded to follow "n1 is". */
const STATE_LABELS: Record<NodeState['at'], string> = {
  stopped: 'down',
  starting: 'starting',
  joining: 'joining the cluster',
  ready: 'up',
  paused: 'paused',
  'lame-duck': 'in lame duck mode',
  stopping: 'stopping',
  crashed: 'down after a crash',
};

/**
 * Creates the availability check of a node action. If the node's state does not allow the action, the reason names that
 * state.
 */
function allowed(action: NodeAction) {
  return ({ node }: OnNode, world: World): true | string => {
    const state = nodeOf(world, node)?.state;
    if (!state) return `${node} is not known yet.`;
    return isAllowed(action, state) || `${node} is ${STATE_LABELS[state.at]}.`;
  };
}

/** Defines an action on a node for buttons, menus and the palette. */
function nodeAction(
  action: Exclude<NodeAction, 'wipe'>,
  own: Pick<Action<OnNode>, 'icon' | 'label' | 'detail'> & Partial<Action<OnNode>>,
): Action<OnNode> {
  const { kind, order } = NODE_OPERATIONS[action];
  return defineAction<OnNode>({
    id: kind,
    kind: 'plain',
    title: ({ node }) => order(node),
    cli: ({ node }) => `jetlab ${action} ${node}`,
    available: allowed(action),
    run: (context, { host }) => host.call(kind, context),
    ...own,
  });
}

export const startNode = nodeAction('start', { icon: 'play', detail: () => 'stored data is kept' });

export const stopNode = nodeAction('stop', { icon: 'stop', label: 'Stop', detail: () => 'SIGTERM, storage stays' });

export const killNode = nodeAction('kill', {
  icon: 'bolt',
  kind: 'hold',
  label: 'Kill −9',
  done: 'Killed',
  detail: () => 'SIGKILL, storage stays',
});

export const pauseNode = nodeAction('pause', {
  icon: 'pause',
  label: 'Pause',
  detail: () => `stops answering, continues by itself after ${formatLength(useFaultBound.getState().boundMs)}`,
  cli: ({ node }) => pauseCommand(node, useFaultBound.getState().boundMs),
  run: ({ node }, { host }) => host.call('node.pause', { node, boundMs: useFaultBound.getState().boundMs }),
});

/** Returns the terminal command that pauses a node. It includes the time limit only if that is not the default. */
function pauseCommand(node: NodeName, boundMs: number): string {
  if (boundMs === DEFAULT_BOUND_MS) return `jetlab pause ${node}`;
  return writeFaultCommand({ kind: 'node.pause', aim: { by: 'node', node } }, { boundMs });
}

export const resumeNode = nodeAction('resume', {
  icon: 'play',
  label: 'Resume',
  detail: () => 'the process continues',
});

export const lameDuckNode = nodeAction('lame-duck', {
  icon: 'drain',
  label: 'Lame duck',
  detail: () => 'hands over its leaders, then stops',
});

export const restartNode = nodeAction('restart', {
  icon: 'restart',
  label: 'Restart',
  detail: () => 'stops, then starts, storage stays',
});

export const wipeNode = defineAction<OnNode>({
  id: NODE_OPERATIONS.wipe.kind,
  icon: 'trash',
  kind: 'hold',
  label: 'Wipe storage',
  title: ({ node }) => NODE_OPERATIONS.wipe.order(node),
  detail: () => 'removes its replicas for good',
  cli: ({ node }) => `jetlab wipe ${node} --confirm ${node}`,
  available: ({ node }, world) => {
    return (
      allowed('wipe')({ node }, world) === true ||
      `Stop ${node} first. You can wipe the storage of a stopped node only.`
    );
  },
  run: ({ node }, { host }) => openDialog((close) => <WipeDialog node={node} host={host} onClose={close} />),
});

/** All node actions, in the order of the buttons on a node's card. */
export const nodeActions: readonly Action<OnNode>[] = [
  startNode,
  pauseNode,
  resumeNode,
  stopNode,
  lameDuckNode,
  restartNode,
  killNode,
  wipeNode,
];
