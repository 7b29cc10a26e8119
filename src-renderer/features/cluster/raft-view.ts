import type { RaftGroup, RaftMember } from '#broker/cluster/raft/model/raft.ts';
import { takesLoad } from '#features/load/model/takes-load.ts';
import { count, percent } from '#renderer/ui/figures.ts';

/** Sorts Raft groups as the table shows them: meta, then each stream followed by its consumers. */
export function orderGroups(groups: readonly RaftGroup[]): RaftGroup[] {
  return groups.toSorted((a, b) => sortKey(a).localeCompare(sortKey(b), 'en'));
}

function sortKey(group: RaftGroup): string {
  const rank = group.kind === 'meta' ? '0' : '1';
  return `${rank} ${group.stream ?? ''} ${group.kind === 'consumer' ? `1 ${group.consumer ?? group.label}` : '0'}`;
}

/** Returns the groups whose label, stream or consumer contains the text, ignoring case. */
export function filterGroups(groups: readonly RaftGroup[], text: string): RaftGroup[] {
  const wanted = text.trim().toLowerCase();
  if (wanted === '') return [...groups];
  return groups.filter((g) => [g.label, g.stream, g.consumer].some((s) => s?.toLowerCase().includes(wanted)));
}

/**
 * Chooses the Raft group whose roles the topology view shows: the user's selection if it exists, else the stream under
 * load, else the first stream (streams of buckets last), else the meta group.
 */
export function shownGroup(
  groups: readonly RaftGroup[],
  chosen: string | null,
  loaded: string | null = null,
): RaftGroup | null {
  return (
    groups.find((g) => g.id === chosen) ??
    groups.find((g) => g.kind === 'stream' && g.stream === loaded) ??
    groups.find((g) => g.kind === 'stream' && takesLoad(g.stream ?? '')) ??
    groups.find((g) => g.kind === 'stream') ??
    groups.find((g) => g.kind === 'meta') ??
    null
  );
}

/**
 * Returns the summary below the Raft table: "Quorum 2 of 3 in all groups", or how many groups lack their quorum. An R1
 * group has its quorum while its node is up.
 *
 * @param options.silent servers that do not respond. Streams that exist only on them are missing from `all`, so the
 * sentence must not claim "all groups"
 * @param options.isPart the servers reported only some of the groups
 */
export function quorumSentence(
  all: readonly RaftGroup[],
  { silent = [], isPart = false }: { silent?: readonly string[]; isPart?: boolean } = {},
): { text: string; held: boolean } {
  const groups = all.filter(isReported);
  const untold = all.length - groups.length;
  const { text, held } = reportedQuorumSentence(groups, untold === 0 && silent.length === 0 && !isPart);
  if (untold > 0) return { text: `${text}. ${untold === 1 ? '1 group does' : `${untold} groups do`} not answer`, held };
  if (silent.length === 0) return { text, held };
  return { text: `${text}. Streams that only ${silent.join(' or ')} has are not known`, held };
}

/** Whether any server reports the group now. */
function isReported({ members }: RaftGroup): boolean {
  return members.length > 0;
}

function reportedQuorumSentence(groups: readonly RaftGroup[], isWhole: boolean): { text: string; held: boolean } {
  if (groups.length === 0) return { text: 'No groups known yet', held: true };
  const every = isWhole ? 'all groups' : 'all known groups';
  const lost = groups.filter((g) => !g.quorum.held).length;
  if (lost > 0) {
    const all = lost === groups.length ? every : `${lost} of ${groups.length} groups`;
    return { text: `No quorum in ${all}`, held: false };
  }
  const same = new Set(groups.map((g) => `${g.quorum.needed} of ${g.replicas}`));
  const [only] = same;
  return { text: same.size === 1 && only ? `Quorum ${only} in ${every}` : `Quorum held in ${every}`, held: true };
}

/** Describes the quorum of one group, such as "Quorum held: needs 2 of 3, 2 online". */
export function formatGroupQuorum(group: RaftGroup): string {
  if (!isReported(group)) return 'No server tells of it now';
  if (group.replicas === 1) return group.quorum.held ? 'One replica, online' : 'One replica, offline';
  const held = group.quorum.held ? 'held' : 'lost';
  return `Quorum ${held}: needs ${group.quorum.needed} of ${group.replicas}, ${group.quorum.online} online`;
}

/** The accessible text of a table cell: "catching up, 1,204 messages behind, 94%". */
export function formatMember(member: RaftMember | undefined): string {
  if (!member) return 'no replica';
  switch (member.role) {
    case 'leader':
      return 'leader';
    case 'follower':
      return member.behind ? `follower, ${count(member.behind)} behind` : 'follower';
    case 'catching-up': {
      const parts = ['catching up'];
      if (member.behind !== null) parts.push(`${count(member.behind)} messages behind`);
      if (member.percent !== null) parts.push(percent(member.percent));
      return parts.join(', ');
    }
    case 'offline':
      return 'offline';
    case 'unknown':
      return 'not known';
  }
}

/**
 * Returns the short figure shown for a member that is catching up: its progress, such as "94%", or else how many
 * messages it lacks.
 */
export function catchUpFigure(member: RaftMember): string {
  if (member.percent !== null) return percent(Math.floor(member.percent));
  return member.behind === null ? '' : compactCount(member.behind);
}

/**
 * Returns the nodes that can take over if the group's leader steps down: its followers, including those that are
 * catching up.
 */
export function successors(group: RaftGroup): string[] {
  return group.members
    .filter((m) => m.node !== group.leader && (m.role === 'follower' || m.role === 'catching-up'))
    .map((m) => m.node);
}

function compactCount(value: number): string {
  if (value < 1000) return String(value);
  return value < 1_000_000 ? `${Math.round(value / 1000)}k` : `${Math.round(value / 1_000_000)}M`;
}
