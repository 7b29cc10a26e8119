import { shellWord } from '#basics/text/shell-word.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { World } from '#renderer/state/world.ts';
import { length } from '#renderer/ui/times.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { defineAction } from '../action.ts';
import { groupAtStart, groupName } from './group-name.ts';
import { killNode } from './node-actions.tsx';

/**
 * The context of an action on a Raft group. `group` is an id such as `meta`, `stream/ORDERS` or
 * `consumer/ORDERS/billing`.
 */
export interface OnGroup {
  group: string;
}

const find = (world: World, id: string): RaftGroup | undefined => world.groups?.find((group) => group.id === id);

/** Asks the leader of a group to step down, in favour of `preferred` if given. */
export const stepDown = defineAction<OnGroup & { preferred?: NodeName }>({
  id: 'raft.stepDown',
  icon: 'leader',
  kind: 'plain',
  label: 'Step down',
  title: ({ group, preferred }) =>
    preferred
      ? `Move the leader of ${groupName(group)} to ${preferred}`
      : `Step down the leader of ${groupName(group)}`,
  detail: ({ group }, world) => `${find(world, group)?.leader ?? 'no node'} leads now`,
  cli: ({ group, preferred }) =>
    `jetlab stepdown ${shellWord(group.replace(/^(stream|consumer)\//, ''))}${preferred ? ` --prefer ${preferred}` : ''}`,
  available({ group, preferred }, world) {
    const found = find(world, group);
    if (!found) return 'The group is not known.';
    if (found.leader === null) return `${groupAtStart(group)} has no leader.`;
    if (found.replicas < 2) return `${groupAtStart(group)} has one replica, so no other server can lead it.`;
    if (preferred === undefined) return true;
    if (preferred === found.leader) return `${preferred} already leads it.`;
    const member = found.members.find((member) => member.node === preferred);
    return (member !== undefined && member.role !== 'offline') || `${preferred} is not up or has no replica.`;
  },
  async run(context, { host }) {
    const { from, to, tookMs } = await host.call('raft.stepDown', context);
    const name = groupName(context.group);
    toast({
      tone: to ? 'plain' : 'late',
      icon: 'leader',
      title: to ? `${to} leads ${name}` : `${groupAtStart(context.group)} has no leader yet`,
      text: to && tookMs !== null ? `Elected ${length(tookMs)} after ${from} stepped down.` : `${from} stepped down.`,
    });
  },
});

/**
 * Kills the node that leads a group. The node is chosen when the user starts holding the button, and stays the same
 * even if the leader changes meanwhile.
 */
export const killLeader = defineAction<OnGroup & { leader: NodeName }>({
  id: 'raft.killLeader',
  icon: 'bolt',
  kind: 'hold',
  done: 'Killed',
  title: ({ group }) => (group === 'meta' ? 'Kill the meta leader' : `Kill the leader of ${groupName(group)}`),
  detail: ({ leader }) => `${leader}, SIGKILL, storage stays`,
  cli: ({ leader }) => `jetlab kill ${leader}`,
  available({ group, leader }, world) {
    if (find(world, group)?.leader !== leader) return `${leader} does not lead ${groupName(group)} any more.`;
    return killNode.available?.({ node: leader }, world) ?? true;
  },
  run: ({ leader }, { host }) => host.call('node.kill', { node: leader }),
});
