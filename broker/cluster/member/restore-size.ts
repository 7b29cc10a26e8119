import type { NodeName } from '../lab/model/node.ts';
import type { MemberChange } from './model/member-change.ts';

/**
 * Brings a cluster back to `size` nodes: adds nodes, or evacuates and removes the newest ones.
 *
 * @param cluster `nodes()` must list the nodes by ascending number, and `make()` must refuse a change that loses data
 */
export async function restoreSize(
  size: number,
  cluster: { nodes(): readonly NodeName[]; make(change: MemberChange): Promise<unknown> },
): Promise<void> {
  while (cluster.nodes().length < size) await cluster.make({ kind: 'add' });
  while (cluster.nodes().length > size) {
    const node = cluster.nodes().at(-1) ?? '';
    await cluster.make({ kind: 'evacuate', node });
    await cluster.make({ kind: 'remove', node });
  }
}
