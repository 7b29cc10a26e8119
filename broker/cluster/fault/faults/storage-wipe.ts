import { formatBytes } from '#basics/text/bytes.ts';
import { proved, unproved } from '../evidence/poll-until.ts';
import { defineFault } from '../fault.ts';
import { areReady, onlyNode, onNodes } from './on-nodes.ts';

/**
 * Deletes all stored data of a stopped node. The fault ends when the node is ready again; the node then gets its data
 * back from the other replicas.
 */
export const storageWipe = defineFault({
  kind: 'storage.wipe',
  undo: 'one-way',
  storage: 'loses-data',
  aim: async (recipe, roles) => {
    const node = await roles.node(recipe.aim);
    return onNodes([node], `${node} wiped`);
  },
  inject: async ({ target, context }) => {
    const node = onlyNode(target);
    const { before, after } = await context.changeStore(node, async (store) => {
      const size = await store.size();
      await store.wipe();
      return { before: size, after: await store.size() };
    });
    const reported = `${before.files} files with ${formatBytes(before.bytes)} were removed from ${node}; ${after.files} are left.`;
    return {
      facts: { files: before.files, bytes: before.bytes },
      prove: async () => (after.files === 0 ? proved(reported) : unproved(reported)),
      heal: async () => undefined,
      isOver: () => areReady(context, [node]),
    };
  },
});
