import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { LoadStatus } from '#broker/cluster/load/model/load.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';

export type FailoverStep =
  | { at: 'kill'; leader: NodeName }
  /** A node other than the leader was killed, so there is no election. */
  | { at: 'follower'; killed: NodeName; leader: NodeName }
  | { at: 'election'; killed: NodeName }
  | { at: 'over'; killed: NodeName; leader: NodeName; waitedMs: number };

interface Seen {
  group: RaftGroup | undefined;
  faults: readonly Injection[];
  load: LoadStatus | undefined;
}

/**
 * Returns the current step of the failover that began at `begunAt`. `null` if the stream has no leader yet, or if there
 * is no load.
 */
export function failoverStep(begunAt: number, { group, faults, load }: Seen): FailoverStep | null {
  if (!group || !load || load.at === 'idle') return null;
  const { leader } = group;
  const kills = faults.filter((fault) => fault.recipe.kind === 'node.kill' && fault.startedAt >= begunAt);
  for (const { nodes, startedAt, endedAt } of kills.toSorted((a, b) => b.startedAt - a.startedAt)) {
    const killed = nodes[0];
    if (killed === undefined) continue;
    const gap = load.gaps.find((gap) => (gap.endedAt ?? Infinity) >= startedAt);
    if (leader === null || leader === killed || (gap && gap.endedAt === null)) return { at: 'election', killed };
    if (gap?.endedAt != null) return { at: 'over', killed, leader, waitedMs: gap.lengthMs };
    if (endedAt === null) return { at: 'follower', killed, leader };
  }
  return leader === null ? null : { at: 'kill', leader };
}
