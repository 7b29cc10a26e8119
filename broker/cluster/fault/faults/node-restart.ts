import { formatServer } from '../../server/model/server-version.ts';
import { processesOf } from '../evidence/gone.ts';
import { proveRestarted } from '../evidence/restarted.ts';
import { nodesAreUp } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { areReady, onlyNode, onNodes, startStopped } from './on-nodes.ts';

export const nodeRestart = defineFault({
  kind: 'node.restart',
  undo: 'one-way',
  healed: nodesAreUp,
  aim: async (recipe, roles) => {
    const node = await roles.node(recipe.aim);
    return onNodes([node], `${node} restarted${formatServer(recipe.version)}`);
  },
  inject: async ({ recipe: { version }, target, context, by }) => {
    const node = onlyNode(target);
    const release = version === undefined ? null : await context.useServer([node], version);
    const before = processesOf(context, [node]);
    await context.node(node).restart(by);
    return {
      facts: { pidBefore: before[0]?.pid ?? null },
      prove: (signal) => proveRestarted(context, before, signal, release),
      heal: () => startStopped(context, [node], by),
      isOver: () => areReady(context, [node]),
    };
  },
});
