import { formatBytes } from '#basics/text/bytes.ts';
import type { Actor, NodeName } from '../../lab/model/node.ts';
import type { StoreSize } from '../../lab/node-store.ts';
import { proved } from '../evidence/poll-until.ts';
import type { FaultContext } from '../fault-context.ts';
import { defineFault } from '../fault.ts';
import { faultError } from '../model/fault-errors.ts';
import { isDown, onNodes } from './on-nodes.ts';

/**
 * The largest store that is copied while its node runs. Jetlab pauses the node during the copy, and a pause longer than
 * the election timeout would cause an election.
 */
const LARGEST_WHILE_RUNNING = 512 * 1024 * 1024;

/**
 * Copies the stored data of several nodes at one moment, so that `storage.roll-back` can restore it later. The data
 * itself is not changed.
 */
export const storageCopy = defineFault({
  kind: 'storage.copy',
  undo: 'one-way',
  aim: async ({ aims }, roles) => {
    const nodes = await roles.all(aims);
    return onNodes(nodes, `disk of ${nodes.join(' ')} copied`);
  },
  inject: async ({ target, context, by }) => {
    const { nodes } = target;
    await refuseLarge(context, nodes);
    const sizes = await copyAll(context, nodes, by);
    const total = sizes.reduce((sum, size) => ({ files: sum.files + size.files, bytes: sum.bytes + size.bytes }));
    const reported = nodes.map(
      (node, i) => `${node}: ${sizes[i]?.files} files, ${formatBytes(sizes[i]?.bytes ?? null)}`,
    );
    return {
      facts: { files: total.files, bytes: total.bytes },
      prove: async () => proved(`Jetlab has copied the disk. ${reported.join('; ')}.`),
      heal: async () => undefined,
      isOver: 'at-proof',
    };
  },
});

async function refuseLarge(context: FaultContext, nodes: readonly NodeName[]): Promise<void> {
  for (const node of nodes.filter((node) => !isDown(context, node))) {
    const varz = await context
      .ask(node)
      .varz()
      .catch(() => null);
    const bytes = varz?.jetstream?.stats?.storage ?? 0;
    if (bytes <= LARGEST_WHILE_RUNNING) continue;
    const reason = `${node} stores ${formatBytes(bytes)}. That is too much to copy while the node is running. Stop it first`;
    throw faultError('fault-impossible', { fault: 'A copy of the disk', reason });
  }
}

/** Pauses all running nodes first, so that the copies are from the same moment. Always resumes them. */
async function copyAll(context: FaultContext, nodes: readonly NodeName[], by: Actor): Promise<StoreSize[]> {
  const frozen: NodeName[] = [];
  try {
    for (const node of nodes) {
      if (isDown(context, node) || context.node(node).state.at === 'paused') continue;
      await context.node(node).pause(by);
      frozen.push(node);
    }
    return await Promise.all(nodes.map((node) => context.readStore(node, (store) => store.keepCopy())));
  } finally {
    const thawed = frozen.map(async (node) => {
      if (context.node(node).state.at === 'paused') await context.node(node).resume(by);
    });
    await Promise.allSettled(thawed);
  }
}
