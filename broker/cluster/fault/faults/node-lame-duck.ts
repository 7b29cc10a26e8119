import { processesOf } from '../evidence/gone.ts';
import { pollUntilProved, proved, unproved } from '../evidence/poll-until.ts';
import { nodesAreUp } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { areReady, onlyNode, onNodes, startStopped } from './on-nodes.ts';

const TIMEOUT_MS = 10_000;
/**
 * How long to wait for a server's INFO greeting before the server counts as silent. The greeting normally arrives
 * within a millisecond.
 */
const SILENCE_MS = 700;

/**
 * Sends SIGUSR2, which starts lame duck mode: the server transfers its Raft leaderships, disconnects its clients
 * gradually, and exits. A server without clients exits at once.
 */
export const nodeLameDuck = defineFault({
  kind: 'node.lame-duck',
  undo: 'one-way',
  healed: nodesAreUp,
  aim: async (recipe, roles) => {
    const node = await roles.node(recipe.aim);
    return onNodes([node], `${node} lame duck`);
  },
  inject: async ({ target, context, by }) => {
    const node = onlyNode(target);
    const [known] = processesOf(context, [node]);
    await context.node(node).lameDuck(by);
    return {
      facts: { pid: known?.pid ?? null },
      prove: (signal) =>
        pollUntilProved({
          signal,
          timeoutMs: TIMEOUT_MS,
          check: async () => {
            if (known !== undefined && (await context.isGone(node, known.pid))) {
              return proved(`${node} has moved its clients away and ended.`);
            }
            const link = (await context.linkStats()).find(({ id }) => id === `client-${node}`);
            if (link?.mode.at !== 'pass') return unproved(`Clients cannot reach ${node} at all.`);
            const met = await context.probeClient(node).tryConnect(SILENCE_MS);
            if (met.at === 'answers') return unproved(`${node} still accepts new clients.`);
            const process = known === undefined ? 'its process' : `process ${known.pid}`;
            return met.at === 'refused'
              ? proved(`${node} accepts no new clients, and ${process} is still running to move the others away.`)
              : unproved(`${node} did not answer a new client.`);
          },
        }),
      // A server cannot leave lame duck mode. To end the fault, Jetlab stops the server and starts it again.
      heal: async () => {
        if (context.node(node).state.at === 'lame-duck') await context.node(node).restart(by);
        else await startStopped(context, [node], by);
      },
      isOver: () => areReady(context, [node]),
    };
  },
});
