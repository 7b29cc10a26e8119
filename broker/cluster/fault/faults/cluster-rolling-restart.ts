import { pollUntil } from '#basics/node/wait/index.ts';
import type { Actor, NodeName } from '../../lab/model/node.ts';
import { formatServer } from '../../server/model/server-version.ts';
import { processesOf } from '../evidence/gone.ts';
import { unproved } from '../evidence/poll-until.ts';
import { proveRestarted } from '../evidence/restarted.ts';
import { nodesAreUp } from '../evidence/whole-again.ts';
import type { FaultContext } from '../fault-context.ts';
import { defineFault } from '../fault.ts';
import { faultError } from '../model/fault-errors.ts';
import { onNodes, startStopped } from './on-nodes.ts';

const READY_MS = 60_000;
/** Now and then, a node that goes back to 2.10 does not catch up with the meta leader until it is restarted again. */
const STUCK = { release: '2.10.', afterMs: 20_000 };
const POLL_MS = 50;

/**
 * Restarts the nodes one by one, each after the previous node is ready. Clearing the fault cancels the remaining
 * restarts.
 */
export const clusterRollingRestart = defineFault({
  kind: 'cluster.rolling-restart',
  undo: 'one-way',
  healed: nodesAreUp,
  aim: ({ version }, roles) => onNodes(roles.nodes, `rolling restart${formatServer(version)}`),
  inject: async ({ recipe, target, context, by }) => {
    const before = processesOf(context, target.nodes);
    if (before.length < target.nodes.length) {
      throw faultError('fault-impossible', { fault: 'A rolling restart', reason: 'a node is not running' });
    }
    const { version } = recipe;
    const release = version === undefined ? null : await context.useServer(target.nodes, version);
    const halt = new AbortController();
    const rolled = roll(context, target.nodes, { by, release, halt: halt.signal }).then(
      () => null,
      (error: unknown) => (error instanceof Error ? error.message : String(error)),
    );
    return {
      facts: { order: target.nodes.join(' ') },
      prove: async (signal) => {
        const failure = await rolled;
        if (failure !== null) return unproved(failure);
        return proveRestarted(context, before, signal, release);
      },
      heal: async () => {
        halt.abort();
        await rolled;
        await startStopped(context, target.nodes, by);
      },
      isOver: 'at-proof',
    };
  },
});

async function roll(
  context: FaultContext,
  nodes: readonly NodeName[],
  { by, release, halt }: { by: Actor; release: string | null; halt: AbortSignal },
): Promise<void> {
  const stateAfter = (node: NodeName, timeoutMs: number) =>
    pollUntil(
      () => context.node(node).state.at,
      (state) => state === 'ready',
      { timeoutMs, everyMs: POLL_MS, signal: halt },
    );
  for (const [i, node] of nodes.entries()) {
    if (halt.aborted) throw new Error(`Jetlab stopped it before it restarted ${nodes.slice(i).join(', ')}.`);
    await context.node(node).restart(by);
    const isStuck = release?.startsWith(STUCK.release) && (await stateAfter(node, STUCK.afterMs)) === 'joining';
    if (isStuck && !halt.aborted) await context.node(node).restart(by);
    const at = await stateAfter(node, READY_MS);
    if (at !== 'ready' && !halt.aborted)
      throw new Error(`${node} was not ready ${READY_MS / 1_000} s after its restart: ${at}.`);
  }
}
