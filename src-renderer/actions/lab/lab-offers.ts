import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import type { World } from '#renderer/state/world.ts';
import { offer, offerKey } from '../offer.ts';
import type { Offer } from '../registry.ts';
import { copyUrls, makeEphemeral, makePersistent, resetLab, startAll, stopAll } from './lab-actions.tsx';
import { killNode, lameDuckNode, nodeActions, pauseNode, stopNode } from './node-actions.tsx';
import { killLeader, stepDown } from './raft-actions.ts';

/**
 * If there are more consumer Raft groups than this, the palette leaves them out to stay readable. The Raft table still
 * lists them.
 */
const MAX_CONSUMER_GROUPS = 20;

/** Returns the command palette's rows for all actions that can run now on nodes, Raft groups and the cluster. */
export function labOffers(world: World): Offer[] {
  const nodes = world.lab?.nodes ?? [];
  return [
    ...groupsToOffer(world.groups ?? []).flatMap((group) => [
      ...killLeaderOffers(group, world),
      ...offer(stepDown, { group: group.id }, world, { words: 'elect move' }),
      ...group.members.flatMap(({ node }) =>
        node === group.leader
          ? []
          : offer(stepDown, { group: group.id, preferred: node }, world, { node, onlyWhenSought: true }),
      ),
    ]),
    ...nodes.flatMap(({ name }) =>
      nodeActions.flatMap((action) =>
        offer(action, { node: name }, world, {
          node: name,
          ...(action === killNode ? { gentler: gentlerThanKill(name) } : {}),
        }),
      ),
    ),
    ...[startAll, stopAll, makeEphemeral, makePersistent, resetLab, copyUrls].flatMap((action) =>
      offer(action, null, world, { words: 'cluster lab' }),
    ),
  ];
}

function killLeaderOffers(group: RaftGroup, world: World): Offer[] {
  const { id, leader } = group;
  if (!leader) return [];
  return offer(killLeader, { group: id, leader }, world, { node: leader, gentler: gentlerThanKill(leader) });
}

function gentlerThanKill(node: NodeName): NonNullable<Offer['gentler']> {
  return { on: node, keys: [lameDuckNode, pauseNode, stopNode].map((action) => offerKey(action, { node })) };
}

/**
 * Returns the Raft groups for which the palette offers actions. The group selected on the Cluster screen comes first,
 * then the stream groups and the meta group. Consumer groups follow if there are at most `MAX_CONSUMER_GROUPS`.
 */
function groupsToOffer(groups: readonly RaftGroup[]): RaftGroup[] {
  const chosen = useClusterView.getState().group;
  const of = (kind: RaftGroup['kind']) => groups.filter((group) => group.kind === kind && group.id !== chosen);
  const consumers = of('consumer');
  return [
    ...groups.filter((group) => group.id === chosen),
    ...of('stream'),
    ...of('meta'),
    ...(consumers.length <= MAX_CONSUMER_GROUPS ? consumers : []),
  ];
}
