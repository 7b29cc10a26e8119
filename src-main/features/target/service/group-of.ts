import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Jsz } from '#broker/cluster/monitor/index.ts';
import { consumerGroupId, META_GROUP, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftGroup, RaftMember } from '#broker/cluster/raft/model/raft.ts';

type Placement = Pick<NonNullable<Jsz['meta_cluster']>, 'leader' | 'replicas'>;

interface Reported {
  /** The name of the stream; `null` for the meta group. */
  stream: string | null;
  consumer?: string;
  /**
   * The cluster info from the leader's response; `null` from a server without a cluster, which leads everything itself.
   */
  cluster: Placement | null;
  server: NodeName | null;
}

interface Seen {
  /** The nodes that have reported the group. */
  nodes: readonly NodeName[];
  replicas: number;
}

/** Builds a Raft group from its leader's report. */
export function groupOf({ stream, consumer, cluster, server }: Reported): RaftGroup {
  const leader = cluster === null ? server : cluster.leader;
  const followers = (cluster?.replicas ?? []).map(({ name, current, offline, lag }): RaftMember => {
    const role = offline ? 'offline' : current ? 'follower' : 'catching-up';
    return { node: name, role, behind: current && lag === 0 ? 0 : null, percent: null };
  });
  const members: RaftMember[] = [
    ...(leader === null ? [] : [{ node: leader, role: 'leader' as const, behind: 0, percent: 100 }]),
    ...followers,
  ];
  const online = members.filter(({ role }) => role !== 'offline').length;
  // If the group has no leader, the reported replicas are all of its members, and each of their servers is down.
  return { ...namedGroup(stream, consumer), leader, members, ...sizeOf(members.length, online) };
}

/**
 * Builds the entry for a Raft group that no server reports now. The entry has no members, because its quorum is
 * unknown.
 */
export function silentGroup(reported: Pick<Reported, 'stream' | 'consumer'>): RaftGroup {
  return leaderlessGroup(reported, [], 1);
}

/**
 * Builds a group from its followers' reports, when its leader has not responded. The group counts as working, because
 * followers name a leader only while they are in contact with it.
 */
export function groupOfFollowers(
  reported: Pick<Reported, 'stream' | 'consumer'>,
  leader: NodeName,
  options: Seen,
): RaftGroup {
  const { members, ...group } = leaderlessGroup(
    reported,
    options.nodes.filter((node) => node !== leader),
    options.replicas,
  );
  const first: RaftMember = { node: leader, role: 'leader', behind: null, percent: null };
  return { ...group, leader, members: [first, ...members], ...sizeOf(group.replicas, members.length + 1) };
}

/** A group without a leader, as reported by the servers that have a replica of it. */
export function leaderlessGroup(
  { stream, consumer }: Pick<Reported, 'stream' | 'consumer'>,
  nodes: readonly NodeName[],
  replicas: number,
): RaftGroup {
  const members = nodes.map((node): RaftMember => ({ node, role: 'unknown', behind: null, percent: null }));
  const { quorum, ...size } = sizeOf(Math.max(replicas, nodes.length), nodes.length);
  // Count the quorum as not held: even if the group has enough members and is electing a leader, it does not work yet.
  return { ...namedGroup(stream, consumer), leader: null, members, ...size, quorum: { ...quorum, held: false } };
}

/**
 * Returns the groups in `own` that have lost their quorum and whose stream is missing from `reported`. This happens
 * when the only server with a replica is down.
 */
export function untoldGroups<T extends Pick<RaftGroup, 'stream' | 'quorum'>>(
  own: readonly T[],
  reported: readonly Pick<RaftGroup, 'stream'>[],
): T[] {
  const known = new Set(reported.map(({ stream }) => stream));
  return own.filter(({ stream, quorum }) => !quorum.held && !known.has(stream));
}

function namedGroup(stream: string | null, consumer: string | undefined) {
  const rest = { label: consumer ?? stream ?? 'Meta', stream, consumer: consumer ?? null, term: null };
  if (stream === null) return { id: META_GROUP, kind: 'meta' as const, ...rest };
  if (consumer === undefined) return { id: streamGroupId(stream), kind: 'stream' as const, ...rest };
  return { id: consumerGroupId(stream, consumer), kind: 'consumer' as const, ...rest };
}

function sizeOf(replicas: number, online: number): Pick<RaftGroup, 'replicas' | 'quorum'> {
  const needed = Math.floor(replicas / 2) + 1;
  return { replicas, quorum: { needed, online, held: online >= needed } };
}
