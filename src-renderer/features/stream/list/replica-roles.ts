import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import type { PlateRole } from '#renderer/ui/Plate.tsx';

export interface Replica {
  node: string;
  role: PlateRole;
  /** Messages behind the leader; `null` when not known or not behind. */
  behind: number | null;
}

/**
 * Returns each replica of a stream with its role. The roles come from the stream's Raft group, or from the stream list
 * if the group is not known.
 */
export function replicasOf(stream: StreamSummary, groups: readonly RaftGroup[] | undefined): Replica[] {
  const group = groups?.find((group) => group.id === `stream/${stream.name}`);
  // Use the Raft group only if it lists all replicas. While the cluster starts, the group lists only the nodes that
  // have already loaded the stream.
  if (group && group.members.length >= Math.max(1, stream.replicas.length)) {
    return group.members.map(({ node, role, behind }) => ({ node, role: plateRoles[role], behind }));
  }
  return stream.replicas.map((node) => ({
    node,
    role: node === stream.leader ? 'leader' : 'follower',
    behind: null,
  }));
}

const plateRoles: Record<RaftGroup['members'][number]['role'], PlateRole> = {
  leader: 'leader',
  follower: 'follower',
  'catching-up': 'catching-up',
  offline: 'down',
  unknown: 'follower',
};
