import type { NodeName } from '../../lab/model/node.ts';
import { losesData } from './format.ts';
import type { MemberResult, PlannedGroup, ReplicaMove } from './member-change.ts';
import { groupName, type Survey, type SurveyedGroup } from './survey.ts';

/** The replica moves that a plan causes. */
export function movesOf(groups: readonly PlannedGroup[]): ReplicaMove[] {
  return groups
    .filter(({ outcome }) => outcome !== 'stays' && outcome !== 'leads')
    .map(({ account, stream, consumer, from, candidates }) => ({
      ...groupName(account, stream, consumer),
      from,
      to: candidates.length === 1 ? (candidates[0] ?? null) : null,
      state: 'waiting',
      status: null,
      statuses: [],
      copied: null,
    }));
}

/**
 * Updates the state of a replica move from the newest survey of the nodes. The move is done when all of these are true:
 * the group has a leader; its new members have joined it; the servers no longer report a move; and the new member has
 * everything that any member had at the previous survey.
 */
export function advance(
  move: ReplicaMove,
  planned: PlannedGroup,
  surveys: { now: Survey; before: Survey; at: number },
): ReplicaMove {
  const { now, before, at } = surveys;
  if (move.state === 'done') return move;
  const group = now.groups.get(move.id);
  if (group === undefined) {
    // No node reports the group. It counts as deleted, unless the servers will create it again, or a node that may have
    // a replica of it does not respond.
    const holders = planned.members.filter((node) => node !== planned.from);
    const isDeleted =
      (planned.outcome !== 'lost' || planned.candidates.length === 0) &&
      !before.groups.has(move.id) &&
      holders.every((n) => now.answering.includes(n));
    return isDeleted ? { ...move, state: 'done', status: null } : move;
  }
  const wanted = group.desired?.members ?? group.members;
  const arrived = wanted.find((node) => !planned.members.includes(node));
  const to = arrived ?? move.to;
  const status = group.desired?.status ?? null;
  const isNew = status !== null && status.description !== move.statuses.at(-1)?.description;
  const [own, all] = [group.copies.get(to ?? ''), group.copies.get(group.leader ?? '')];
  const hasLeft = planned.from === null || !group.members.includes(planned.from);
  const size = planned.candidates.length > 0 ? Math.min(planned.members.length + 1, planned.replicas) : 0;
  const isPlaced = hasLeft && group.desired === null && group.members.length >= Math.min(size, wantedSize(planned));
  // An older server first gives a consumer a replica on every member of its stream, and drops the extra replicas later.
  const isSpread = group.kind === 'consumer' && losesData(planned) && group.members.length > planned.replicas;
  const isDone = isPlaced && !isSpread && group.leader !== null && (to === null || hasCaughtUp(to, group, before));
  return {
    ...move,
    to,
    state: isDone ? 'done' : group.desired !== null || arrived !== undefined || hasLeft ? 'moving' : move.state,
    status,
    statuses: isNew ? [...move.statuses, { ...status, at }].slice(-30) : move.statuses,
    copied: all && to !== null ? { messages: own?.messages ?? 0, of: all.messages } : move.copied,
  };
}

/**
 * Builds the result of a change from what the servers now report about the meta group and about the plan's streams and
 * consumers.
 */
export function resultOf(
  groups: readonly PlannedGroup[],
  before: Survey,
  now: Survey,
  isRemoved: boolean,
): MemberResult {
  // Without a majority, `connected` is empty. Use the nodes whose monitor port answers instead.
  const present = now.connected.length > 0 ? now.connected : now.answering;
  const absentOf = (members: readonly NodeName[] = []): NodeName[] => members.filter((node) => !present.includes(node));
  return {
    meta: { leader: now.meta.leader, members: now.meta.members, absent: absentOf(now.meta.members) },
    groups: groups.flatMap(({ id, kind, account, stream, consumer, replicas, outcome }) => {
      const group = now.groups.get(id);
      // Leave out a consumer that no node reports: its client has deleted it.
      if (group === undefined && kind === 'consumer' && outcome !== 'lost' && outcome !== 'at-risk') return [];
      const lastSequence = { before: lastSequenceOf(before.groups.get(id)), after: lastSequenceOf(group) };
      const wentBack = (lastSequence.after ?? Infinity) < (lastSequence.before ?? 0);
      const isEmptied =
        isRemoved &&
        before.groups.get(id)?.silentCopy === 'filled' &&
        group?.emptyOn?.includes(group.leader ?? '') === true;
      const position = kind === 'consumer' ? comparePositions(before.groups.get(id), group) : 'unknown';
      const isLost = wentBack || isEmptied || position === 'reset' || (isRemoved && outcome === 'lost');
      // An at-risk stream stays unchecked even if its last sequence did not go back, because new messages may have
      // reused the sequences of lost messages.
      const isUnchecked = !isLost && isRemoved && outcome === 'at-risk' && position === 'unknown';
      return {
        ...groupName(account, stream, consumer),
        replicas: group?.replicas ?? replicas,
        members: group?.members ?? [],
        absent: absentOf(group?.members),
        leader: group?.leader ?? null,
        lastSequence: kind === 'stream' ? lastSequence : null,
        isLost,
        ...(isUnchecked && { isUnchecked }),
      };
    }),
  };
}

/** Compares the ack floors of a consumer before and after a change. */
function comparePositions(before?: SurveyedGroup, after?: SurveyedGroup): 'kept' | 'reset' | 'unknown' {
  if (before?.ackFloor === undefined || after?.ackFloor === undefined) return 'unknown';
  if (after.ackFloor >= before.ackFloor) return 'kept';
  // If the ack floor went down but is still above 0, that does not prove that a replicated consumer was reset: its new
  // leader may only lack the last few acks.
  return after.ackFloor === 0 || after.replicas === 1 ? 'reset' : 'unknown';
}

function wantedSize({ members, from }: PlannedGroup): number {
  return from === null ? members.length + 1 : members.length;
}

function hasCaughtUp(node: NodeName, group: SurveyedGroup, before: Survey): boolean {
  if (!group.members.includes(node)) return true;
  if (!group.copies.has(node)) return false;
  // Only a consumer is judged by the `current` flag. For a stream the sequences are compared, because under load a
  // follower is rarely current at the moment of a poll.
  if (group.kind === 'consumer') return node === group.leader || group.current.includes(node);
  const earlier = before.groups.get(group.id) ?? group;
  // Use the highest sequence of all members, not only the leader's, because the group can elect a replica that has
  // stored nothing.
  const sequences = group.members.map((member) => earlier.copies.get(member)?.last_seq ?? 0);
  const target = Math.max(lastSequenceOf(earlier) ?? 0, ...sequences);
  return (group.copies.get(node)?.last_seq ?? 0) >= target;
}

function lastSequenceOf(group: SurveyedGroup | undefined): number | null {
  return group?.copies.get(group.leader ?? '')?.last_seq ?? null;
}
