import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { count, counted } from '#renderer/ui/figures.ts';

/**
 * Describes how a link fault affects the Raft groups that have members at the ends of the link, from their measured
 * state.
 */
export interface RaftEffect {
  rows: (readonly [term: string, value: string])[];
  sentence: string;
}

/** The maximum number of lagging or offline group members that `rows` lists. */
const MAX_ROWS = 4;

export function effectOnRaft(groups: readonly RaftGroup[], ends: readonly NodeName[]): RaftEffect {
  const shared = groups.filter((group) => group.replicas > 1 && ends.some((end) => has(group, end)));
  const rows = shared.flatMap((group) =>
    group.members
      .filter(({ node, role }) => ends.includes(node) && (role === 'catching-up' || role === 'offline'))
      .map(({ node, behind, role }) => {
        const value = behind ? `${count(behind)} behind` : role === 'offline' ? 'out of contact' : 'behind';
        return [`${group.label} at ${node}`, value] as const;
      }),
  );
  const leaderless = shared.filter((group) => group.leader === null);
  const lost = shared.filter((group) => !group.quorum.held);
  return { rows: rows.slice(0, MAX_ROWS), sentence: sentenceOf(shared.length, leaderless, lost, rows.length) };
}

function has(group: RaftGroup, node: NodeName): boolean {
  return group.members.some((member) => member.node === node);
}

function sentenceOf(all: number, leaderless: readonly RaftGroup[], lost: readonly RaftGroup[], behind: number): string {
  if (all === 0) return 'No replicated group has a member on these nodes.';
  const parts = [
    lost.length > 0 ? `${counted(lost.length, 'group')} without quorum.` : 'No group lacks quorum.',
    leaderless.length > 0
      ? `No leader: ${leaderless.map(({ label }) => label).join(', ')}.`
      : `${all === 1 ? 'The group' : 'Every group'} has a leader.`,
  ];
  if (behind > MAX_ROWS) parts.push(`${behind - MAX_ROWS} more members are behind.`);
  return parts.join(' ');
}
