import { compareNodes } from '../../lab/model/node-name.ts';
import type { NodeName } from '../../lab/model/node.ts';
import { hasQuorum } from '../../lab/model/topology.ts';
import type { Jsz, Placement, StreamDetail } from '../../monitor/model/jsz.ts';
import { consumerGroupId, streamGroupId } from '../../raft/model/raft-view.ts';
import type { GroupName, ServerStatus } from './member-change.ts';

/** What one node answers on its monitor port. */
export interface NodeReport {
  node: NodeName;
  jsz: Jsz;
  /**
   * The nodes to which this node has a route; `null` in a lab of several sites, where routes do not show which nodes
   * are reachable.
   */
  routes: readonly string[] | null;
}

interface Reservation {
  storage: 'file' | 'memory';
  bytes: number;
}

/** A stream or a consumer, as the nodes report it. */
export interface SurveyedGroup extends GroupName {
  /** The configured number of replicas. */
  replicas: number;
  /** Whether the group is meant to outlive its clients. `false` only for an ephemeral consumer. */
  isDurable: boolean;
  /** The server tags that the group's placement requires. */
  tags: readonly string[];
  /** Set for a sealed stream. */
  isSealed?: boolean;
  /** The `max_bytes` of a stream, which each of its nodes must reserve. Missing without that limit. */
  reserves?: Reservation | undefined;
  /** The ack floor of a consumer, as a stream sequence. Missing without a leader. */
  ackFloor?: number | undefined;
  /** `null` unless the leader is one of the `connected` nodes of the survey. */
  leader: NodeName | null;
  members: NodeName[];
  /** The followers that the leader reports as current. */
  current: NodeName[];
  /**
   * The replica move that is in progress, with the group's future members. Reported only by nats-server 2.15 and later.
   */
  desired: { members: NodeName[]; status: ServerStatus | null } | null;
  /** The nodes that report the group, each with the state of its replica of the stream; `null` for a consumer. */
  copies: ReadonlyMap<NodeName, StreamDetail['state'] | null>;
  /** The nodes whose replica has never stored a message or, for a consumer, never delivered one. */
  emptyOn?: readonly NodeName[];
  /**
   * What the replica of a departing node holds, if that node does not answer. `unknown`: the replica is in the memory
   * of a process that still exists.
   */
  silentCopy?: 'filled' | 'empty' | 'unknown';
}

/** Which nodes hold the streams and consumers of all accounts at one moment. */
export interface Survey {
  /** The nodes that answer, have JetStream, and have routes to a majority. */
  connected: NodeName[];
  /** The nodes that answer and have JetStream enabled, including those that are cut off from the majority. */
  answering: NodeName[];
  /** The nodes that have a route to a `connected` node, but not to a majority. They can still lead a stream. */
  partlyConnected: NodeName[];
  meta: { leader: NodeName | null; members: NodeName[]; current: NodeName[] };
  groups: ReadonlyMap<string, SurveyedGroup>;
  /** The bytes that each answering node can still reserve. */
  room: ReadonlyMap<NodeName, Record<Reservation['storage'], number>>;
  /**
   * The highest storage limits among the answering nodes. The limits can differ, because a fault can lower them on one
   * node.
   */
  limits: Record<Reservation['storage'], number>;
}

export interface SurveyOptions {
  /** How many nodes the cluster has. */
  size: number;
  /** How many nodes are about to start. They already count towards the majority that `connected` requires. */
  starting: number;
  /** The id of the lab's account for applications. */
  account: string;
  /**
   * Returns the node that has this peer id. A server that has not been connected to a peer since the server started
   * reports only that peer's id, not its name.
   */
  nameOf(peer: string): NodeName | undefined;
}

/**
 * Builds the `GroupName` of a stream or, if `consumer` is given, of that consumer. `account` is `null` for the lab's
 * account for applications.
 */
export function groupName(account: string | null, stream: string, consumer: string | null): GroupName {
  const id = consumer === null ? streamGroupId(stream) : consumerGroupId(stream, consumer);
  const label = consumer === null ? stream : `${stream} / ${consumer}`;
  return {
    id: account === null ? id : `${account}:${id}`,
    kind: consumer === null ? 'stream' : 'consumer',
    label: account === null ? label : `${label} (account ${account})`,
    account,
    stream,
    consumer,
  };
}

/** One node's report about one group. */
interface GroupReport {
  node: NodeName;
  name: GroupName;
  placement: Placement | null;
  isSealed?: boolean;
  reserves?: Reservation | undefined;
  ackFloor?: number | undefined;
  isEmpty: boolean;
  /** `null` if the group has as many replicas as it has members. */
  replicas: number | null;
  isDurable: boolean;
  tags: readonly string[];
  state: StreamDetail['state'] | null;
}

/** Combines the nodes' reports. The members of a group are those that its leader names. */
export function surveyOf(reports: readonly NodeReport[], options: SurveyOptions): Survey {
  const enabled = reports.filter(({ jsz }) => !jsz.disabled);
  const answering = enabled.map(({ node }) => node);
  const isConnected = ({ routes }: NodeReport): boolean =>
    routes === null ||
    hasQuorum(1 + options.starting + answering.filter((node) => routes.includes(node)).length, options.size);
  const connected = enabled.filter(isConnected).map(({ node }) => node);
  const partlyConnected = enabled
    .filter(({ node, routes }) => !connected.includes(node) && routes?.some((other) => connected.includes(other)))
    .map(({ node }) => node);
  const lead = enabled.find(({ node, jsz }) => connected.includes(node) && jsz.meta_cluster?.leader === node);
  const peers = lead?.jsz.meta_cluster?.replicas ?? [];
  const groupReports = Map.groupBy(
    enabled.flatMap((report) => groupReportsOf(report, options.account)),
    ({ name }) => name.id,
  );
  const configs = enabled.flatMap(({ jsz }) => jsz.config ?? []);
  const limits = {
    file: Math.max(0, ...configs.map(({ max_storage }) => max_storage)),
    memory: Math.max(0, ...configs.map(({ max_memory }) => max_memory)),
  };
  return {
    connected,
    answering,
    partlyConnected,
    meta: {
      leader: lead?.node ?? null,
      members: lead ? sorted([lead.node, ...namesOf(peers, options)]) : [],
      current: namesOf(peers.filter(isCurrent), options),
    },
    room: new Map(enabled.map(({ node, jsz }) => [node, roomOf(jsz, limits)])),
    limits,
    groups: new Map(
      [...groupReports].flatMap(([id, all]) => groupOf(all, connected, options).map((group) => [id, group])),
    ),
  };
}

/** Computes the free storage of a node as the meta leader does when it places a stream. */
function roomOf({ config, storage, memory, reserved_storage, reserved_memory }: Jsz, limits: Survey['limits']) {
  return {
    file: (config?.max_storage ?? limits.file) - Math.max(storage, reserved_storage),
    memory: (config?.max_memory ?? limits.memory) - Math.max(memory, reserved_memory),
  };
}

function reservationOf(config: StreamDetail['config']): Reservation | undefined {
  const bytes = config?.max_bytes ?? 0;
  return bytes > 0 ? { storage: config?.storage === 'memory' ? 'memory' : 'file', bytes } : undefined;
}

function groupReportsOf({ node, jsz }: NodeReport, ownAccount: string): GroupReport[] {
  return jsz.account_details.flatMap(({ id, name, stream_detail }) => {
    const account = (id ?? name) === ownAccount ? null : (id ?? name);
    return stream_detail.flatMap(({ name: stream, cluster, config, state, consumer_detail }): GroupReport[] => {
      const replicas = config?.num_replicas || 1;
      const { tags = [] } = (config?.['placement'] ?? {}) as { tags?: string[] };
      const consumers = consumer_detail.map((consumer): GroupReport => {
        const isDurable = Boolean(consumer.config?.durable_name);
        const own = consumer.config?.num_replicas || (isDurable ? replicas : null);
        const named = groupName(account, stream, consumer.name);
        const settings = { replicas: own, isDurable, tags: [], ackFloor: consumer.ack_floor?.stream_seq };
        const isEmpty = consumer.delivered?.consumer_seq === 0;
        return { node, name: named, placement: consumer.cluster, state: null, isEmpty, ...settings };
      });
      const named = groupName(account, stream, null);
      const settings = { replicas, tags, isSealed: config?.['sealed'] === true, reserves: reservationOf(config) };
      const isEmpty = state.last_seq === 0;
      return [{ node, name: named, placement: cluster, isDurable: true, state, isEmpty, ...settings }, ...consumers];
    });
  });
}

function groupOf(all: readonly GroupReport[], connected: readonly NodeName[], options: SurveyOptions): SurveyedGroup[] {
  const near = all.filter(({ node }) => connected.includes(node));
  const [lead] = near
    .filter(({ node, placement }) => placement === null || placement.leader === node)
    .toSorted((a, b) => (b.placement?.leader_since ?? '').localeCompare(a.placement?.leader_since ?? ''));
  const trusted = lead ? [lead] : near.length > 0 ? near : all;
  const [first] = trusted;
  if (first === undefined) return [];
  const members = sorted(
    trusted.flatMap(({ node, placement }) => [
      node,
      ...(placement?.leader?.match(/^n\d+$/) ?? []),
      ...namesOf(placement?.replicas ?? [], options),
    ]),
  );
  const desired = first.placement?.desired;
  return [
    {
      ...first.name,
      replicas: first.replicas ?? members.length,
      isDurable: first.isDurable,
      isSealed: first.isSealed === true,
      reserves: first.reserves,
      ackFloor: lead?.ackFloor,
      tags: first.tags,
      leader: lead?.node ?? null,
      members,
      current: namesOf(lead?.placement?.replicas.filter(isCurrent) ?? [], options),
      desired: desired ? { members: sorted(namesOf(desired.replicas, options)), status: desired.status } : null,
      copies: new Map(all.map(({ node, state }) => [node, state])),
      emptyOn: all.flatMap(({ node, isEmpty }) => (isEmpty ? node : [])),
    },
  ];
}

function isCurrent({ current, offline }: Placement['replicas'][number]): boolean {
  return current && !offline;
}

function namesOf(peers: Placement['replicas'], { nameOf }: SurveyOptions): NodeName[] {
  return peers.flatMap(({ peer }) => nameOf(peer) ?? []);
}

function sorted(nodes: readonly NodeName[]): NodeName[] {
  return [...new Set(nodes)].sort(compareNodes);
}
