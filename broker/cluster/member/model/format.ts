import { formatBytes } from '#basics/text/bytes.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { posixWord } from '#basics/text/shell-word.ts';
import type {
  GroupName,
  LoadVerdict,
  MemberChange,
  MemberPlan,
  MemberResult,
  PlannedGroup,
  ResultGroup,
} from './member-change.ts';

/** Advice for a stream that lacks a replica although a node has room for it. */
export const REFILL = 'To fill such a stream, lower its num_replicas to the members that it has, and raise it again.';

/** Formats a change of nodes or replicas as an imperative: "Replace n3". */
export function formatChange(change: MemberChange): string {
  switch (change.kind) {
    case 'add':
      return 'Add a node';
    case 'evacuate':
      return `Evacuate ${change.node}`;
    case 'remove':
      return `Remove ${change.node}`;
    case 'replace':
      return `Replace ${change.node}`;
    case 'move':
      return `Move ${change.stream} from ${change.from}${change.to === undefined ? '' : ` to ${change.to}`}`;
    case 'balance':
      return 'Balance the leaders';
  }
}

/**
 * Describes what a change will do to a stream or consumer, as the words that follow its name: "moves from n3 to n4".
 */
export function formatOutcome(group: PlannedGroup): string {
  const { from, replicas, members } = group;
  const to = group.candidates.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })).join(' or ');
  switch (group.outcome) {
    case 'moves':
      if (group.chosen) return `is moving off ${from} already: the servers want it on ${group.chosen.join(', ')}`;
      return to === '' ? `leaves ${from}, and keeps its other members` : `moves from ${from} to ${to}`;
    case 'fills':
      return `has ${members.length} of ${replicas} replicas, and gets one on ${to}`;
    case 'leads':
      return `gets the leader ${to} in place of ${from}`;
    case 'too-few':
      return `is left with ${members.length - 1} of ${replicas} replicas: no node can take the one of ${from}`;
    case 'stays':
      return `stays on ${from}: no node can take it`;
    case 'at-risk':
      if (from !== null && !members.includes(from) && group.kind === 'consumer' && to === '')
        return 'may lose its position: a server before 2.15 can move it when its stream loses a member';
      return `may lose ${group.kind === 'stream' ? 'acked messages' : 'its position'}: ${
        members.length > 1
          ? 'too few of its other members are running and have caught up'
          : 'no running node has a replica, and Jetlab knows of no other member'
      }`;
    case 'lost':
      return group.kind === 'stream'
        ? `exists only on ${from}, and loses ${formatContents(group)}${to === '' ? '; no other node can take it' : ''}`
        : `exists only on ${from}, and loses its position`;
  }
}

/** Describes the members and the leader of a stream or consumer after a change: "n1, n2, n4, led by n2". */
export function formatMembers({ members, absent, leader, replicas, isLost, isUnchecked }: ResultGroup): string {
  const lost = isLost ? '; its data is lost' : isUnchecked ? '; it may have lost data, which Jetlab cannot check' : '';
  if (members.length === 0) return `no running node has it${lost}`;
  const few = members.length < replicas ? `; only ${members.length} of ${replicas} replicas` : '';
  return `${members.join(', ')}, ${leader === null ? 'without a leader' : `led by ${leader}`}${few}${formatAbsent(absent)}${lost}`;
}

/**
 * Names the unreachable members, for appending to a list of members: "; n2 is not reachable". Returns an empty string
 * if all members are reachable.
 */
export function formatAbsent(absent: readonly string[] = []): string {
  return absent.length === 0 ? '' : `; ${absent.join(' and ')} ${absent.length === 1 ? 'is' : 'are'} not reachable`;
}

/**
 * Returns the instruction to delete a stream or consumer. It includes the command if the stream or consumer is in the
 * lab's account for applications.
 */
export function formatDeletion({ account, stream, consumer }: GroupName): string {
  if (account !== null) return 'delete it';
  const what = consumer === null ? ['stream', 'rm', stream] : ['consumer', 'rm', stream, consumer];
  return `delete it: \`${['jetlab', ...what, '--confirm', consumer ?? stream].map(posixWord).join(' ')}\``;
}

/** Whether the group will or may lose data. */
export function losesData({ outcome }: PlannedGroup): boolean {
  return outcome === 'lost' || outcome === 'at-risk';
}

/** The ids of the groups that will or may lose data in a change. */
export function lossesOf({ groups }: MemberPlan): string[] {
  return groups.filter(losesData).map(({ id }) => id);
}

/**
 * Describes the first stream or consumer outside `ownStreams` that would lose data or replicas in the change; `null` if
 * there is none.
 *
 * @public for optional features
 */
export function describeHarm({ groups }: MemberPlan, ownStreams: readonly string[]): string | null {
  const isOwn = ({ account, stream }: PlannedGroup): boolean => account === null && ownStreams.includes(stream);
  const harmed = groups.find((group) => !isOwn(group) && (losesData(group) || group.outcome === 'too-few'));
  return harmed === undefined ? null : `${harmed.label} ${formatOutcome(harmed)}`;
}

/** Whether a group needs the user's attention after a change. */
export function isImpaired({ members, absent = [], leader, replicas, isLost, isUnchecked }: ResultGroup): boolean {
  return isLost || isUnchecked === true || leader === null || members.length !== replicas || absent.length > 0;
}

/**
 * Describes the result of a change in a few sentences: the members of the meta group, and the streams and consumers
 * that need attention (see `isImpaired`).
 */
export function formatResult({ meta, groups }: MemberResult): string {
  const impaired = groups.filter(isImpaired);
  const named = impaired.slice(0, 5).map((group) => `${group.label}: ${formatMembers(group)}.`);
  return [
    meta.leader === null
      ? 'The meta group has no leader.'
      : `The meta group has ${meta.members.join(', ')}${formatAbsent(meta.absent)}.`,
    ...named,
    ...(impaired.length > named.length ? [`${impaired.length - named.length} more groups are not whole.`] : []),
    ...(impaired.length === 0 && groups.length > 0 ? ['Every affected group has a leader and all its replicas.'] : []),
  ].join(' ');
}

/**
 * Describes whether the stream lost messages that the load generator published, and the longest time that the generator
 * went without an ack.
 */
export function formatLoadVerdict(verdict: LoadVerdict): string {
  const { stream, acked, missing, unchecked } = verdict;
  const all = `${unchecked === 0 ? '' : 'last '}${acked.toLocaleString('en-US')} messages that were acked to the load`;
  if (missing === null) return `Jetlab could not check the ${all}. ${formatGap(verdict)}`;
  const lost = `${stream} has lost ${missing === 0 ? 'none' : missing.toLocaleString('en-US')} of the ${all}.`;
  const rest = unchecked ? ` Jetlab could not check the ${unchecked.toLocaleString('en-US')} before them.` : '';
  return `${lost}${rest} ${formatGap(verdict)}`;
}

/** The id of the notice which tells the user that Jetlab exited in the middle of this change. */
export function interruptedNoticeId(change: MemberChange): string {
  return `interrupted-${formatChange(change)}`;
}

function formatGap({ longestGapMs, isWaiting }: LoadVerdict): string {
  if (isWaiting) return 'The load was still waiting for an ack.';
  if (longestGapMs === 0) return 'No gap during the change was longer than 250 ms.';
  return `The longest gap was ${formatLength(longestGapMs)}.`;
}

function formatContents({ messages, bytes }: PlannedGroup): string {
  if (messages === null) return 'all its messages';
  if (messages === 0) return 'all its messages (none so far)';
  const size = bytes === null ? '' : `, ${formatBytes(bytes)}`;
  // The text says "so far", because clients may publish more before the user confirms.
  return `all its messages (${messages.toLocaleString('en-US')} so far${size})`;
}
