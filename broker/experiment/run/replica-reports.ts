import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { quorumOf } from '#broker/cluster/lab/model/topology.ts';
import type { ConsumerDetail, StreamDetail } from '#broker/cluster/monitor/index.ts';

/** What each node reported about its own copy of the stream at one moment. `null`: the node did not answer. */
export interface ReplicaReports {
  /** Milliseconds since the start of the run. */
  at: number;
  /** When Jetlab sent the oldest request whose response is in `views`; equal to `at` if no node has responded. */
  oldest: number;
  views: ReadonlyMap<NodeName, StreamDetail | 'no-replica' | null>;
}

/** Nodes that answered and have a replica. */
export function holdersOf({ views }: ReplicaReports): [NodeName, StreamDetail][] {
  return [...views].flatMap(([node, view]) => (view === null || view === 'no-replica' ? [] : [[node, view]]));
}

/**
 * Returns the node that calls itself leader and that a majority of the replicas also names as leader. Both conditions
 * are needed: an isolated leader still calls itself leader for a while, and followers still name a leader that has
 * died. `null` if there is no such node.
 */
export function leaderOf(reports: ReplicaReports, replicas: number): NodeName | null {
  return agreed(
    holdersOf(reports).map(([node, view]) => ({ node, names: view.cluster?.leader ?? null })),
    replicas,
  );
}

/**
 * A consumer as its leader reports it. `null` while the majority does not agree on a leader, or the leader does not
 * answer.
 */
export function consumerOf(reports: ReplicaReports, name: string, replicas: number): ConsumerDetail | null {
  const reported = holdersOf(reports).flatMap(([node, view]) => {
    const consumer = view.consumer_detail.find((item) => item.name === name);
    return consumer ? [{ node, consumer }] : [];
  });
  const leader = agreed(
    reported.map(({ node, consumer }) => ({ node, names: consumer.cluster?.leader ?? null })),
    replicas,
  );
  return reported.find(({ node }) => node === leader)?.consumer ?? null;
}

function agreed(votes: readonly { node: NodeName; names: string | null }[], replicas: number): NodeName | null {
  const needed = Math.min(quorumOf(replicas), votes.length);
  const leader = votes.find(({ node, names }) => {
    return node === names && votes.filter((vote) => vote.names === node).length >= needed;
  });
  return leader?.node ?? null;
}

/**
 * Checks whether every replica has caught up: its message count and last sequence in `now` must have reached those of
 * the leader in `earlier`. The server's own `current` and `lag` fields are not used, because a server can report
 * `current` and lag 0 for a replica that lacks half of its messages.
 */
export function wholeness(
  earlier: ReplicaReports,
  now: ReplicaReports,
  replicas: number,
): { isWhole: boolean; evidence: string } {
  const leader = leaderOf(earlier, replicas);
  const base = holdersOf(earlier).find(([node]) => node === leader)?.[1].state;
  if (!base) return { isWhole: false, evidence: 'no leader' };
  const holders = holdersOf(now);
  if (holders.length < replicas) {
    const silent = [...now.views].filter(([, view]) => view === null).map(([node]) => node);
    const why = silent.length > 0 ? `${silent.join(', ')} does not answer` : 'a node does not have the stream yet';
    return { isWhole: false, evidence: `${holders.length} of ${replicas} replicas, ${why}` };
  }
  const behind = holders.flatMap(([node, { state }]) => {
    const missing = Math.max(base.last_seq - state.last_seq, base.messages - state.messages);
    return missing > 0 ? [`${node} is ${formatCount(missing)} behind`] : [];
  });
  if (behind.length > 0) return { isWhole: false, evidence: behind.join(', ') };
  const names = holders.map(([node]) => node).join(', ');
  const holds = `${holders.length > 1 ? `each of ${names}` : names} holds ${formatCountOf(base.messages, 'message')}`;
  return { isWhole: true, evidence: holds };
}
