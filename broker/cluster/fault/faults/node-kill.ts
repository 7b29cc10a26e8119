import { processesOf, proveGone } from '../evidence/gone.ts';
import { nodesAreUp } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { areReady, onlyNode, onNodes, startStopped } from './on-nodes.ts';

/**
 * Sends SIGKILL. The server transfers no leadership first, but the operating system keeps the data that the server has
 * written.
 */
export const nodeKill = defineFault({
  kind: 'node.kill',
  undo: 'one-way',
  healed: nodesAreUp,
  aim: async (recipe, roles) => {
    const node = await roles.node(recipe.aim);
    return onNodes([node], `${node} killed`);
  },
  inject: async ({ target, context, by }) => {
    const processes = processesOf(context, target.nodes);
    await context.node(onlyNode(target)).kill(by);
    return {
      facts: { pid: processes[0]?.pid ?? null },
      prove: (signal) => proveGone(context, processes, signal),
      heal: () => startStopped(context, target.nodes, by),
      isOver: () => areReady(context, target.nodes),
    };
  },
});
