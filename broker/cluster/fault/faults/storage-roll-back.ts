import { formatBytes } from '#basics/text/bytes.ts';
import { labError } from '../../lab/model/errors.ts';
import { proved } from '../evidence/poll-until.ts';
import { defineFault } from '../fault.ts';
import { faultError } from '../model/fault-errors.ts';
import { areReady, isDown, onNodes } from './on-nodes.ts';

/**
 * Simulates a power loss by restoring the copy that `storage.copy` made, so all data written since then is lost. In
 * contrast, a real power loss loses only data that was not synced yet, and can damage a block.
 */
export const storageRollBack = defineFault({
  kind: 'storage.roll-back',
  undo: 'one-way',
  storage: 'loses-data',
  aim: async ({ aims }, roles) => {
    const nodes = await roles.all(aims);
    return onNodes(nodes, `disk of ${nodes.join(' ')} rolled back (simulation of power loss)`);
  },
  inject: async ({ target, context }) => {
    const { nodes } = target;
    // Checks all nodes first, so that nothing is changed unless every node can be rolled back.
    for (const node of nodes) {
      if (!isDown(context, node)) throw labError('node-store-held', { node, state: context.node(node).state.at });
      if (!(await context.readStore(node, (store) => store.hasCopy()))) throw faultError('no-disk-copy', { node });
    }
    const sizes = await Promise.all(nodes.map((node) => context.changeStore(node, (store) => store.rollBack())));
    const reported = nodes.map(
      (node, i) => `${node}: ${sizes[i]?.files} files, ${formatBytes(sizes[i]?.bytes ?? null)}`,
    );
    return {
      facts: { simulates: 'power loss', files: sizes.reduce((sum, size) => sum + size.files, 0) },
      prove: async () => proved(`The nodes have the copied disks again. ${reported.join('; ')}.`),
      heal: async () => undefined,
      isOver: () => areReady(context, nodes),
    };
  },
});
