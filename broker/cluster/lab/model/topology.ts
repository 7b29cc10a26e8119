import type { TargetState } from '#basics/nats/connection.ts';
import type { LabSnapshot } from './lab.ts';

/**
 * The rules for how many replicas must be running. JetStream replicates with Raft: a group works while more than half
 * of its members are running (`server/raft.go`, quorum = size/2 + 1).
 */

/** How many of the `replicas` members of a Raft group must be running for it to elect a leader and accept writes. */
export function quorumOf(replicas: number): number {
  return Math.floor(replicas / 2) + 1;
}

export function hasQuorum(online: number, replicas: number): boolean {
  return online >= quorumOf(replicas);
}

/** How many members can be down while the group still accepts writes: R1 and R2 none, R3 and R4 one, R5 two. */
export function tolerates(replicas: number): number {
  return replicas - quorumOf(replicas);
}

/** JetStream keeps at most this many replicas. */
const MAX_REPLICAS = 5;

/**
 * Returns how many servers of the target can hold a replica of one stream. Jetlab may not know all servers of a remote
 * cluster, so it assumes that such a cluster has enough for the maximum number of replicas.
 */
export function serverCount(target: TargetState, lab: Pick<LabSnapshot, 'sites' | 'nodes'>): number {
  if (target.kind === 'remote' && target.server?.cluster === null) return 1;
  // A stream lives in one region, so the largest region sets the limit.
  const regions = lab.sites?.filter(({ kind }) => kind === 'region').map(({ nodes }) => nodes.length);
  const max = regions ? Math.max(...regions) : lab.nodes.length;
  return target.kind === 'remote' ? Math.max(MAX_REPLICAS, max) : Math.min(MAX_REPLICAS, max);
}

export const USUAL_REPLICAS = 3;

/** The default number of replicas for a new stream or bucket. */
export function usualReplicasOf(...servers: Parameters<typeof serverCount>): number {
  return Math.min(USUAL_REPLICAS, serverCount(...servers));
}
