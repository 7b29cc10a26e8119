import type { NodeName } from '../../lab/model/node.ts';
import { MonitorError } from '../../monitor/index.ts';
import { pollUntilProved, proved, unproved } from '../evidence/poll-until.ts';
import { nodesAreUp } from '../evidence/whole-again.ts';
import type { FaultContext } from '../fault-context.ts';
import { defineFault, type Proof } from '../fault.ts';
import { onlyNode, onNodes } from './on-nodes.ts';

const TIMEOUT_MS = 5_000;

/**
 * Sends SIGSTOP. The process keeps its sockets, and the system still accepts connections for it, but the server does
 * not answer.
 */
export const nodePause = defineFault({
  kind: 'node.pause',
  undo: 'heals',
  healed: nodesAreUp,
  aim: async (recipe, roles) => {
    const node = await roles.node(recipe.aim);
    return onNodes([node], `${node} paused`);
  },
  inject: async ({ target, context, by }) => {
    const node = onlyNode(target);
    await context.node(node).pause(by);
    const state = context.node(node).state;
    const isPaused = (): boolean => context.node(node).state.at === 'paused';
    return {
      facts: { pid: 'pid' in state ? state.pid : null },
      prove: (signal) => pollUntilProved({ signal, timeoutMs: TIMEOUT_MS, check: () => check(context, node) }),
      heal: async () => {
        if (isPaused()) await context.node(node).resume(by);
      },
      isOver: () => !isPaused(),
    };
  },
});

/**
 * Checks that the node is paused and not dead. The operating system accepts connections for a paused server, although
 * no response comes. It refuses connections for a dead server.
 */
async function check(context: FaultContext, node: NodeName): Promise<Proof> {
  try {
    await context.ask(node).varz();
    return unproved(`${node} answers /varz.`);
  } catch (error) {
    if (!(error instanceof MonitorError)) throw error;
    const { failure } = error;
    if (failure.at !== 'silent') return unproved(`${node} does not answer /varz: ${failure.reason}.`);
    return proved(`${node} accepts connections on its monitor port, but did not answer within ${failure.afterMs} ms.`);
  }
}
