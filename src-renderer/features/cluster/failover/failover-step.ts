import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { LoadStatus } from '#broker/cluster/load/model/load.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';

export type FailoverStep =
  | { at: 'kill'; leader: NodeName }
  /** A node other than the leader is dead, so there is no election. */
  | { at: 'follower'; killed: NodeName; leader: NodeName }
  /** `killed` is `null` if no killed node is still dead. */
  | { at: 'election'; killed: NodeName | null }
  /** The election is over, but nothing is acked, as while the only other replica catches up. */
  | { at: 'no-acks'; leader: NodeName }
  | { at: 'no-quorum' }
  /** A fault other than a kill is set. */
  | { at: 'other'; fault: string }
  /** `waitedMs` is `null` if the load had no gap. */
  | { at: 'over'; kill: string; killed: NodeName; leader: NodeName; waitedMs: number | null };

/** A busy machine causes shorter gaps, and the guide should not change with each. */
const LONG_GAP_MS = 2_000;

interface Seen {
  group: RaftGroup | undefined;
  faults: readonly Injection[];
  load: LoadStatus | undefined;
  /** The elections of the group with their winners, oldest first. */
  elections: readonly { at: number; node: NodeName | null }[];
}

/**
 * The step of the failover that began at `begunAt`. It is about the latest fault alone, and about the load that runs
 * now. `null` without a load.
 */
export function failoverStep(begunAt: number, { group, faults, load, elections }: Seen): FailoverStep | null {
  if (!group || !load || load.at === 'idle') return null;
  const { leader } = group;
  const other = faults.find(({ recipe, endedAt }) => recipe.kind !== 'node.kill' && endedAt === null);
  if (other) return { at: 'other', fault: other.title };
  const [last] = faults
    .filter(({ startedAt }) => startedAt >= Math.max(begunAt, load.startedAt))
    .toSorted((a, b) => b.startedAt - a.startedAt);
  const killed = last?.recipe.kind === 'node.kill' ? last.nodes[0] : undefined;
  const dead = faults.flatMap(({ nodes, endedAt }) => (endedAt === null ? nodes : []));
  const running = group.members.filter(({ node }) => !dead.includes(node));
  if (running.length < group.quorum.needed) return { at: 'no-quorum' };
  if (leader === null || dead.includes(leader))
    return { at: 'election', killed: dead.find((node) => node === killed) ?? null };
  if (load.gaps.some(({ endedAt, lengthMs }) => endedAt === null && lengthMs > LONG_GAP_MS))
    return { at: 'no-acks', leader };
  if (last === undefined || killed === undefined) return { at: 'kill', leader };

  const until = last.endedAt ?? Infinity;
  const before = elections.findLast(({ at }) => at < last.startedAt);
  const hasLed = before ? before.node === killed : elections.length > 0;
  if (!hasLed) return dead.includes(killed) ? { at: 'follower', killed, leader } : { at: 'kill', leader };
  const gap = load.gaps.find(({ startedAt, endedAt }) => (endedAt ?? Infinity) >= last.startedAt && startedAt <= until);
  if (gap?.endedAt === null) return { at: 'no-acks', leader };
  return { at: 'over', kill: last.id, killed, leader, waitedMs: gap?.lengthMs ?? null };
}
