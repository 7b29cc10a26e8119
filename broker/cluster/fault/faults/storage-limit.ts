import { formatBytes } from '#basics/text/bytes.ts';
import type { NodeName } from '../../lab/model/node.ts';
import { pollUntilProved, proved, unproved } from '../evidence/poll-until.ts';
import { nodesAreUp } from '../evidence/whole-again.ts';
import type { FaultContext } from '../fault-context.ts';
import { defineFault } from '../fault.ts';
import { isDown, onlyNode, onNodes } from './on-nodes.ts';

const TIMEOUT_MS = 15_000;

/**
 * Sets a small `max_file`. The server refuses data beyond it, as with a full disk, but JetStream stays on. The new
 * limit needs a restart: a reload reports no error and changes nothing.
 */
export const storageLimit = defineFault({
  kind: 'storage.limit',
  undo: 'heals',
  healed: async (context, target, { maxFileBytes }) => {
    const node = onlyNode(target);
    const up = nodesAreUp(context, target);
    if (up.state === 'unproved') return up;
    const limit = await limitOf(context, node);
    const reported =
      limit === null ? `/jsz of ${node} reports no limit.` : `Its limit in /jsz is ${formatBytes(limit)}.`;
    return limit === null || limit <= maxFileBytes ? unproved(reported) : proved(`${up.evidence} ${reported}`);
  },
  aim: async ({ aim, maxFileBytes }, roles) => {
    const node = await roles.node(aim);
    return onNodes([node], `${node} stores ${formatBytes(maxFileBytes)} at most`);
  },
  inject: async ({ target, recipe, context, by }) => {
    const node = onlyNode(target);
    const { maxFileBytes } = recipe;
    const again = async (): Promise<void> => {
      if (isDown(context, node)) await context.node(node).start(by);
      else await context.node(node).restart(by);
    };
    context.limitStore(node, maxFileBytes);
    try {
      await again();
    } catch (error) {
      context.limitStore(node, null);
      throw error;
    }
    return {
      facts: { maxFileBytes },
      prove: (signal) =>
        pollUntilProved({
          signal,
          timeoutMs: TIMEOUT_MS,
          check: async () => {
            const limit = await limitOf(context, node);
            if (limit === null) return unproved(`/jsz of ${node} reports no limit.`);
            const reported = `/jsz of ${node} reports a limit of ${formatBytes(limit)} (${limit} bytes).`;
            return limit === maxFileBytes ? proved(reported) : unproved(reported);
          },
        }),
      // Restarts the node only if it is running. A stopped node gets the default limit at its next start.
      heal: async () => {
        context.limitStore(node, null);
        if (!isDown(context, node)) await context.node(node).restart(by);
      },
    };
  },
});

async function limitOf(context: FaultContext, node: NodeName): Promise<number | null> {
  const jsz = await context
    .ask(node)
    .jsz('summary')
    .catch(() => null);
  return jsz?.config?.max_storage ?? null;
}
