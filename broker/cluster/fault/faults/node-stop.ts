import { labError } from '../../lab/model/errors.ts';
import { processesOf, proveGone } from '../evidence/gone.ts';
import { nodesAreUp } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { areReady, onlyNode, onNodes, startStopped } from './on-nodes.ts';

/** Stops a node gracefully. The server transfers its Raft leaderships before it exits. */
export const nodeStop = defineFault({
  kind: 'node.stop',
  undo: 'one-way',
  healed: nodesAreUp,
  aim: async (recipe, roles) => {
    const node = await roles.node(recipe.aim);
    return onNodes([node], `${node} stopped`);
  },
  inject: async ({ target, context, by }) => {
    if (context.platform === 'win32') {
      const reason = 'Windows has no signal for a graceful stop. Kill the node instead';
      throw labError('unsupported-here', { action: 'A graceful stop', platform: 'Windows', reason });
    }
    const processes = processesOf(context, target.nodes);
    await context.node(onlyNode(target)).stop(by);
    return {
      facts: { pid: processes[0]?.pid ?? null },
      prove: (signal) => proveGone(context, processes, signal),
      heal: () => startStopped(context, target.nodes, by),
      isOver: () => areReady(context, target.nodes),
    };
  },
});
