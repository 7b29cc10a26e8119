import type { Actor, NodeName } from '../../lab/model/node.ts';
import type { FaultContext } from '../fault-context.ts';
import type { FaultTarget } from '../fault.ts';

/** Describes a fault that hits these nodes and no links. `title` is a few words such as "n1 killed". */
export function onNodes(nodes: readonly NodeName[], title: string): FaultTarget {
  return { title, resolved: [...nodes], nodes: [...nodes], links: [] };
}

export function onlyNode({ nodes: [node] }: FaultTarget): NodeName {
  if (node === undefined) throw new Error('the target has no node');
  return node;
}

/** Starts each of the nodes that has no process. Skips nodes that were started in the meantime. */
export async function startStopped(context: FaultContext, nodes: readonly NodeName[], by: Actor): Promise<void> {
  const down = nodes.filter((node) => isDown(context, node));
  await Promise.all(
    down.map((node) =>
      context
        .node(node)
        .start(by)
        .catch((error: unknown) => {
          if (isDown(context, node)) throw error;
        }),
    ),
  );
}

export function areReady(context: FaultContext, nodes: readonly NodeName[]): boolean {
  return nodes.every((node) => context.node(node).state.at === 'ready');
}

export function isDown(context: FaultContext, node: NodeName): boolean {
  const { at } = context.node(node).state;
  return at === 'stopped' || at === 'crashed';
}
