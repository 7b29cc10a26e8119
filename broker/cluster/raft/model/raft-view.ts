import { compareNodes, isNodeName } from '../../lab/model/node-name.ts';
import type { NodeName } from '../../lab/model/node.ts';
import type { RaftGroup } from './raft.ts';

/** What one node reports about its Raft groups: the fields of `/jsz`, `/raftz` and `/routez` that Jetlab uses. */
export interface NodeView {
  node: NodeName;
  /**
   * The node's peer id in Raft groups. Another server reports this node by the id alone, without its name, if that
   * server has not been connected to the node since it started.
   */
  peerId?: string;
  /**
   * `ready`: all of the node's streams and consumers are up to date. `joining`: the node answers, but is still
   * recovering. `down`: it has no process, is paused, or does not answer.
   */
  state: 'ready' | 'joining' | 'down';
  jsz: JszView | null;
  /** The Raft state by account, then by Raft group. Includes both the system account and the lab account. */
  raftz: Record<string, Record<string, RaftStateView>> | null;
  /** The nodes to which this node has a route; `null` if unknown. */
  routes: readonly NodeName[] | null;
}

export interface JszView {
  /** The server's time of the answer, RFC 3339. All servers of a lab use the same clock. */
  now: string;
  disabled: boolean;
  meta_cluster: { leader: string | null; cluster_size: number; replicas: ReplicaView[] } | null;
  account_details: { stream_detail: StreamView[] }[];
}

export interface RaftStateView {
  state: string;
  term: number;
  committed: number;
  applied: number;
  quorum_needed: number | null;
  /** The node's own peer id. This field and the following ones are used only to show the Raft logs; see raft-log.ts. */
  id?: string;
  pterm?: number;
  pindex?: number;
  /** `leader` and `voted_for` are peer ids, not node names. */
  leader?: string | null;
  voted_for?: string | null;
  leader_since?: string | null;
  catching_up?: boolean;
  wal?: { messages: number; bytes: number; first_seq: number; last_seq: number } | null;
  peers?: Record<string, { name: string; last_replicated_index: number | null; last_seen: string | null }>;
}

export interface ReplicaView {
  name: string;
  peer?: string;
  current: boolean;
  offline: boolean;
}

interface PlacementView {
  raft_group: string | null;
  leader: string | null;
  leader_since: string | null;
  replicas: ReplicaView[];
}

interface StreamView {
  name: string;
  cluster: PlacementView | null;
  config: { retention: string; num_replicas: number } | null;
  state: { messages: number; first_seq: number; last_seq: number };
  stream_raft_group: string | null;
  consumer_detail: {
    name: string;
    cluster: PlacementView | null;
    config?: { durable_name?: string | null; num_replicas?: number } | null;
  }[];
  consumer_raft_groups: { name: string; raft_group: string }[];
}

type GroupName = Pick<RaftGroup, 'id' | 'kind' | 'label' | 'stream' | 'consumer'>;

/** What one node reports about one Raft group. Its `replicas` are reliable only if the node is the group's leader. */
export interface GroupReport {
  group: GroupName;
  node: NodeName;
  /** Time of the report, in milliseconds since the epoch by the server's clock; 0 if unknown. */
  at: number;
  /** The leader according to this node, which can be the node itself. */
  leader: NodeName | null;
  leaderSince: string;
  /** The names of all known members, including this node. */
  members: NodeName[];
  /**
   * Whether this node does not know the name of some member. A server that has not been connected to a peer since the
   * server started knows only that peer's id.
   */
  hasUnnamed: boolean;
  replicas: readonly ReplicaView[];
  /** The configured number of replicas, if the node reports it. */
  wanted: number | null;
  /** Set only for a durable consumer. */
  isDurable?: true;
  raft: RaftStateView | null;
  stored: Stored | null;
}

/** What one node has stored of a stream. */
export interface Stored {
  messages: number;
  first: number;
  last: number;
  /** `true` if every replica deletes the same messages at the same time, so that their counts can be compared. */
  comparable: boolean;
}

export const META_GROUP = 'meta';
/** The name of the meta group in Raft messages (`server/jetstream_cluster.go`, defaultMetaGroupName). */
const META_RAFT = '_meta_';
const UNASSIGNED: PlacementView = { raft_group: null, leader: null, leader_since: null, replicas: [] };

export function streamGroupId(stream: string): string {
  return `stream/${stream}`;
}

export function consumerGroupId(stream: string, consumer: string): string {
  return `consumer/${stream}/${consumer}`;
}

/** The group for an id such as `meta`, `stream/ORDERS`, `consumer/ORDERS/billing`; `null` for anything else. */
export function parseGroupId(id: string): GroupName | null {
  const [kind, stream, consumer, ...more] = id.split('/');
  if (id === META_GROUP) return metaName();
  if (kind === 'stream' && stream && consumer === undefined) return streamName(stream);
  if (kind === 'consumer' && stream && consumer && more.length === 0) return consumerName(stream, consumer);
  return null;
}

/**
 * Returns the name that nats-server uses for the group `id` in its Raft messages; `null` if this server is not a
 * member.
 */
export function raftNameOf(jsz: JszView, id: string): string | null {
  if (id === META_GROUP) return jsz.meta_cluster && META_RAFT;
  const group = parseGroupId(id);
  const stream = jsz.account_details
    .flatMap((detail) => detail.stream_detail)
    .find(({ name }) => name === group?.stream);
  if (!stream || !group) return null;
  if (group.consumer === null) return stream.cluster?.raft_group ?? stream.stream_raft_group;
  const reported = stream.consumer_detail.find(({ name }) => name === group.consumer)?.cluster?.raft_group;
  return reported ?? stream.consumer_raft_groups.find(({ name }) => name === group.consumer)?.raft_group ?? null;
}

/**
 * Returns the node's report on each of its Raft groups. Returns none for a node that is down, because its last answer
 * is out of date.
 *
 * @param others the views of the other nodes, which give a name to a member that is reported only by its peer id
 */
export function groupReportsOf(view: NodeView, others: readonly NodeView[] = []): GroupReport[] {
  const { jsz } = view;
  if (view.state === 'down' || jsz === null || jsz.disabled) return [];
  const raft = raftByGroup(view);
  const groupReports: GroupReport[] = [];
  if (jsz.meta_cluster !== null) {
    const placement = { ...jsz.meta_cluster, leader_since: null, raft_group: META_RAFT };
    groupReports.push({
      ...groupReport(view, metaName(), placement, raft, others),
      wanted: jsz.meta_cluster.cluster_size,
    });
  }
  for (const stream of jsz.account_details.flatMap((account) => account.stream_detail)) {
    const placement = stream.cluster && {
      ...stream.cluster,
      raft_group: stream.cluster.raft_group ?? stream.stream_raft_group,
    };
    const unassigned = jsz.meta_cluster !== null && isUnassigned(stream) ? UNASSIGNED : null;
    groupReports.push({
      ...groupReport(view, streamName(stream.name), unassigned ?? placement, raft, others),
      wanted: stream.config?.num_replicas ?? null,
      stored: {
        messages: stream.state.messages,
        first: stream.state.first_seq,
        last: stream.state.last_seq,
        comparable: stream.config?.retention === 'limits',
      },
    });
    const groups = new Map(stream.consumer_raft_groups.map((group) => [group.name, group.raft_group]));
    for (const consumer of stream.consumer_detail) {
      const cluster = consumer.cluster && {
        ...consumer.cluster,
        raft_group: consumer.cluster.raft_group ?? groups.get(consumer.name) ?? null,
      };
      // A durable consumer without its own `num_replicas` has as many replicas as its stream.
      const inherited = consumer.config?.durable_name ? stream.config?.num_replicas : null;
      groupReports.push({
        ...groupReport(view, consumerName(stream.name, consumer.name), unassigned ?? cluster, raft, others),
        wanted: consumer.config?.num_replicas || inherited || null,
        ...(consumer.config?.durable_name ? { isDurable: true } : {}),
      });
    }
  }
  return groupReports;
}

/**
 * Whether a replicated stream has no Raft group on this server. A starting server recovers its streams from disk before
 * it has their assignments, and until then calls itself the leader of each.
 */
function isUnassigned({ config, cluster, stream_raft_group }: StreamView): boolean {
  return (config?.num_replicas ?? 1) > 1 && !cluster?.raft_group && !stream_raft_group && !cluster?.replicas.length;
}

/**
 * Builds one node's report about one group. `placement` is `null` for a server without a cluster, which then counts as
 * the group's leader.
 */
function groupReport(
  view: NodeView,
  group: GroupName,
  placement: PlacementView | null,
  raft: ReadonlyMap<string, RaftStateView>,
  others: readonly NodeView[],
): GroupReport {
  const { node } = view;
  const leader = placement === null ? node : placement.leader;
  const replicas = (placement?.replicas ?? []).map((replica) => {
    const named = isNodeName(replica.name) ? undefined : others.find(({ peerId }) => peerId && peerId === replica.peer);
    return named ? { ...replica, name: named.node } : replica;
  });
  const reported = [node, ...(leader ? [leader] : []), ...replicas.map((replica) => replica.name)];
  const members = new Set(reported.filter(isNodeName));
  return {
    group,
    node,
    at: Date.parse(view.jsz?.now ?? '') || 0,
    leader,
    leaderSince: placement?.leader_since ?? '',
    members: [...members].sort(compareNodes),
    hasUnnamed: !reported.every(isNodeName),
    replicas: replicas.filter((replica) => isNodeName(replica.name)),
    wanted: null,
    raft: (placement?.raft_group && raft.get(placement.raft_group)) || null,
    stored: null,
  };
}

function raftByGroup(view: NodeView): Map<string, RaftStateView> {
  return new Map(Object.values(view.raftz ?? {}).flatMap((groups) => Object.entries(groups)));
}

function metaName(): GroupName {
  return { id: META_GROUP, kind: 'meta', label: 'Meta', stream: null, consumer: null };
}

function streamName(stream: string): GroupName {
  return { id: streamGroupId(stream), kind: 'stream', label: stream, stream, consumer: null };
}

function consumerName(stream: string, consumer: string): GroupName {
  const id = consumerGroupId(stream, consumer);
  return { id, kind: 'consumer', label: `${stream} / ${consumer}`, stream, consumer };
}
