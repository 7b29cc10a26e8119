import { formatLimitBytes } from '#basics/text/bytes.ts';
import { formatFew } from '#basics/text/count.ts';
import type { NodeName } from '../../lab/model/node.ts';
import { quorumOf, tolerates } from '../../lab/model/topology.ts';
import { formatDeletion } from './format.ts';
import type { PlannedGroup } from './member-change.ts';
import { inOrder, isStranded, missingForMajority, streamIdOf } from './plan-groups.ts';
import type { Survey } from './survey.ts';

/* The warnings and hints that the preview of a member change shows below its groups. */

const MAX_NAMED = 10;

/**
 * Names the ephemeral consumers that the servers delete when `node` is removed. A client may rely on one that has a
 * name and a long `inactive_threshold`. The user need not confirm their deletion, because ordered consumers and
 * watchers are ephemeral too.
 */
export function describeEphemerals(survey: Survey, node: NodeName): string[] {
  const labels = inOrder(survey)
    .filter(({ isDurable, members }) => !isDurable && members.length === 1 && members[0] === node)
    .map(({ label }) => label);
  if (labels.length === 0) return [];
  const named = formatFew(labels, MAX_NAMED);
  return [`The servers delete the ephemeral consumers of ${node}, with their positions: ${named}.`];
}

/** Warns of the streams that are left with too few replicas. By default, a durable consumer needs as many as its stream. */
export function describeTooFew(groups: readonly PlannedGroup[]): string[] {
  const labels = groups
    .filter(({ kind, outcome }) => kind === 'stream' && outcome === 'too-few')
    .map(({ label }) => label);
  if (labels.length === 0) return [];
  return [
    `Until a node joins, the servers can refuse new durable consumers of ${formatFew(labels, MAX_NAMED)} (10023).`,
  ];
}

/** Warns of each stream that a removal leaves offline. */
export function describeStranded(groups: readonly PlannedGroup[]): string[] {
  return groups
    .filter(isStranded)
    .map(
      (group) =>
        `${group.label} then stays offline, and keeps its name and subjects until you ${formatDeletion(group)}.`,
    );
}

/**
 * Warns of each stream that has no majority after a removal, because other members are down too.
 *
 * Such a stream can stay without a leader even when the other member is back with all messages. On 2.15.1 this happens
 * to a member that joined an idle stream and was then killed: its Raft log ends with its own addition, uncommitted, so
 * it never stands for election.
 */
export function describeWithoutMajority(survey: Survey, groups: readonly PlannedGroup[]): string[] {
  return groups.flatMap((group) => {
    const absent = group.kind === 'stream' ? missingForMajority(group, survey) : [];
    if (absent.length === 0) return [];
    return `${group.label} may have no leader until you bring ${absent.join(' and ')} back, or use \`jetlab node replace ${absent[0]}\` too. It can stay without one even then, so bring a member back first if you can.`;
  });
}

/** Warns of each group that has to move, but has no leader. Only a leader can change the members of its group. */
export function describeLeaderless(survey: Survey, groups: readonly PlannedGroup[]): string[] {
  const labels = groups
    .filter(({ id, outcome }) => outcome === 'moves' && survey.groups.get(id)?.leader === null)
    .map(({ label }) => label);
  if (labels.length === 0) return [];
  return [`Without a leader now: ${formatFew(labels, MAX_NAMED)}. A replica moves only once its group has a leader.`];
}

/** Warns of each stream that is being moved. A replica that has not caught up is never elected. */
export function describeUnfinishedMoves(survey: Survey, groups: readonly PlannedGroup[]): string[] {
  return groups
    .filter(({ id, kind }) => kind === 'stream' && survey.groups.get(id)?.desired)
    .map(
      (group) =>
        `${group.label} is being moved. A removal now can leave it without a leader until you ${formatDeletion(group)}.`,
    );
}

/**
 * Returns a warning for each unreachable node to which the servers may move a consumer. The servers choose among all
 * members of the consumer's stream, including those that are down, and the stream's move then waits for that consumer.
 * `starting` is a node that the change starts first, so it needs no warning.
 */
export function describeAbsentTargets(survey: Survey, groups: readonly PlannedGroup[], starting?: NodeName): string[] {
  const notes = groups
    .filter(({ kind, outcome }) => kind === 'consumer' && outcome === 'moves')
    .flatMap((consumer) => {
      const { label, members = [] } = survey.groups.get(streamIdOf(consumer)) ?? {};
      return members
        .filter((node) => node !== starting && !survey.connected.includes(node) && !consumer.members.includes(node))
        .map(
          (node) =>
            `The servers may send a consumer of ${label} to ${node}, which is not reachable. The move then waits for ${node}. Bring it back or replace it first.`,
        );
    });
  return [...new Set(notes)];
}

/** Warns that, if no reachable node can take a stream's replica, the servers may assign it to an unreachable node. */
export function describeAbsentSpares(groups: readonly PlannedGroup[], absent: readonly NodeName[]): string[] {
  const unplaced = groups.filter(({ kind, outcome }) => kind === 'stream' && outcome !== 'moves');
  return absent
    .filter((node) => unplaced.some(({ members }) => !members.includes(node)))
    .map(
      (node) =>
        `The servers may send such a replica to ${node}, which is not reachable. Its move then waits for ${node}.`,
    );
}

/** Warns that a cluster with an even number of nodes tolerates no more failures than a cluster with one node fewer. */
export function describeEvenSize(size: number): string[] {
  if (size % 2 === 1) return [];
  const spare = tolerates(size) === 0 ? 'none may be down' : `${size} nodes survive no more failures than ${size - 1}`;
  return [`The meta group then needs ${quorumOf(size)} of ${size} nodes: ${spare}.`];
}

/** Says why no node can take a replica of the group, and what to do about it. */
export function describeNoRecipient({ groups, connected }: Survey, group: PlannedGroup, to?: NodeName): string {
  const { label, tags = [], reserves, members = [], replicas = 0 } = groups.get(streamIdOf(group)) ?? {};
  if (tags.some((tag) => tag.startsWith('node:')))
    return `The placement of ${label} demands ${tags.join(', ')}. Change it, or replace the node.`;
  if (members.length < replicas && connected.some((node) => !members.includes(node)))
    return `${label} has ${members.length} of ${replicas} replicas, and the servers move one only if they can place all. Add a node first.`;
  return reserves && connected.some((node) => !members.includes(node))
    ? `${to === undefined ? 'No other node can' : `${to} cannot`} reserve the max_bytes of ${label}, ${formatLimitBytes(reserves.bytes)}. Make room, or use another or a new node.`
    : 'Add a node first, so that every replica has a place.';
}
