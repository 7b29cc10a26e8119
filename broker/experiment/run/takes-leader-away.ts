import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';

/**
 * Whether a fault stops or pauses the stream's leader, or cuts it off from a quorum.
 *
 * @param holders the nodes with a replica of the stream
 */
export function takesLeaderAway(
  { recipe, resolved, nodes }: Pick<Injection, 'recipe' | 'resolved' | 'nodes'>,
  leader: NodeName,
  holders: readonly NodeName[],
): boolean {
  switch (recipe.kind) {
    case 'node.kill':
    case 'node.stop':
    case 'node.pause':
    case 'node.lame-duck':
    case 'cluster.kill-all':
      return nodes.includes(leader);
    case 'split':
    case 'link.cut':
    case 'link.black-hole': {
      const routes = resolved
        .map((link) => link.split('-'))
        .filter((ends) => ends[0] !== 'client' && ends.includes(leader));
      // A stream with one replica needs no quorum. It still counts as losing its leader if its node is isolated,
      // because clients of the other nodes can then no longer reach it.
      if (holders.length <= 1) return routes.length > 1;
      const reached = holders.filter((holder) => holder === leader || !routes.some((ends) => ends.includes(holder)));
      return reached.length <= holders.length / 2;
    }
    default:
      return false;
  }
}
