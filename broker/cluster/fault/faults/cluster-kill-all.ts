import { processesOf, proveGone } from '../evidence/gone.ts';
import { nodesAreUp } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { faultError } from '../model/fault-errors.ts';
import { areReady, onNodes, startStopped } from './on-nodes.ts';

/**
 * Sends SIGKILL to all servers at once. This does not simulate a power loss, because the operating system still writes
 * its cached data to disk.
 */
export const clusterKillAll = defineFault({
  kind: 'cluster.kill-all',
  undo: 'one-way',
  healed: nodesAreUp,
  aim: (_, roles) => onNodes(roles.nodes, 'all nodes killed'),
  inject: async ({ target, context, by }) => {
    const processes = processesOf(context, target.nodes);
    if (processes.length === 0) {
      throw faultError('fault-impossible', { fault: 'Kill all', reason: 'no node is running' });
    }
    const killed = processes.map(({ node }) => node);
    await Promise.all(killed.map((node) => context.node(node).kill(by)));
    return {
      facts: { pids: processes.map(({ pid }) => pid).join(' ') },
      prove: (signal) => proveGone(context, processes, signal),
      heal: () => startStopped(context, killed, by),
      isOver: () => areReady(context, killed),
    };
  },
});
