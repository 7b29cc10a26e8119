import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { ConsumerDetail, StreamDetail } from '#broker/cluster/monitor/model/jsz.ts';
import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import type { Group, NodeSnapshot, ClusterSnapshot } from './cluster-snapshot.ts';

export interface StreamSnapshot {
  name: string;
  /** The stream's account, if it is not the login's own. */
  account: string | undefined;
  /** The stream as its leader reports it, because followers lag. `null` if no leader has reported it. */
  detail: StreamDetail | null;
  /** When the leader reported it, by the leader's clock. The snapshot can be much newer. */
  reportedAt: number;
  config: Partial<StreamConfig>;
  /**
   * The accounts that have reported a stream of this name. If there are several, the figures are from an arbitrary one
   * of them.
   */
  accounts: Set<string>;
  /** The stream's replica on each node. */
  copies: { node: string; detail: StreamDetail; reportedAt: number }[];
  group: Group | null;
}

export interface ConsumerSnapshot {
  id: string;
  stream: string;
  name: string;
  /** The consumer's account, if it is not the login's own. */
  account: string | undefined;
  detail: ConsumerDetail | null;
  config: Partial<ConsumerConfig>;
  group: Group | null;
}

/**
 * A cluster snapshot in the form that the health checks read: the nodes' reports are regrouped by stream and by
 * consumer.
 */
export interface View extends ClusterSnapshot {
  /** The nodes that should respond: not those that are stopped, paused or still starting. */
  running: NodeSnapshot[];
  streams: StreamSnapshot[];
  /** The streams by `inAccount` of their names. */
  byName: ReadonlyMap<string, StreamSnapshot>;
  consumers: ConsumerSnapshot[];
  /** Whether no server reported its streams. */
  isBlind: boolean;
  /** The number of consumers that exist, but were not reported. */
  hidden: number;
  /** The remote servers that reported nothing. Streams and consumers that only they hold are missing from the view. */
  silent: string[];
}

export function viewOf(snapshot: ClusterSnapshot): View {
  const { nodes, groups } = snapshot;
  const streams = new Map<string, StreamSnapshot>();
  const consumers = new Map<string, ConsumerSnapshot>();
  const streamOf = (account: string | undefined, name: string): StreamSnapshot =>
    kept(streams, inAccount(account, name), () => ({
      name,
      account,
      detail: null,
      reportedAt: snapshot.at,
      config: {},
      accounts: new Set(),
      copies: [],
      group: null,
    }));
  const consumerOf = (account: string | undefined, stream: string, name: string): ConsumerSnapshot => {
    const id = inAccount(account, consumerGroupId(stream, name));
    return kept(consumers, id, () => ({ id, stream, name, account, detail: null, config: {}, group: null }));
  };
  for (const group of groups) {
    const { kind, stream, consumer } = group;
    const account = foreignAccount(snapshot, group.account);
    if (kind === 'stream' && stream !== null) streamOf(account, stream).group = group;
    if (kind === 'consumer' && stream !== null && consumer !== null)
      consumerOf(account, stream, consumer).group = group;
  }
  for (const { name: node, jsz, isOfLeaders } of nodes) {
    // Whether a report about a stream comes from the stream's leader. An `isOfLeaders` entry merges the reports of all
    // leaders, but also lists streams whose servers are all down. Those streams have no figures, and are recognized by
    // having no leader.
    const leads = ({ cluster }: { cluster: StreamDetail['cluster'] }): boolean =>
      cluster === null || (isOfLeaders ? cluster.leader !== null : cluster.leader === node);
    const all = (jsz?.account_details ?? []).flatMap(({ name, stream_detail }) =>
      stream_detail.map((item) => [name, item] as const),
    );
    for (const [account, detail] of all) {
      const stream = streamOf(foreignAccount(snapshot, account), detail.name);
      stream.accounts.add(account);
      const reportedAt = Date.parse(detail.ts ?? jsz?.now ?? '') || snapshot.at;
      stream.copies.push({ node, detail, reportedAt });
      if (leads(detail)) Object.assign(stream, { detail, reportedAt, config: detail.config ?? {} });
      for (const item of detail.consumer_detail) {
        const consumer = consumerOf(stream.account, detail.name, item.name);
        if (leads(item)) Object.assign(consumer, { detail: item, config: item.config ?? {} });
      }
    }
  }
  return {
    ...snapshot,
    running: nodes.filter(({ process }) => process === null || RUNS.has(process.at)),
    streams: [...streams.values()],
    byName: streams,
    consumers: [...consumers.values()],
    isBlind: nodes.every(({ jsz }) => jsz === null),
    hidden: nodes.some(({ isOfLeaders }) => isOfLeaders) ? hiddenIn([...streams.values()]) : 0,
    silent: silentIn(snapshot),
  };
}

/**
 * Returns `account` if the snapshot was read with the system account and `account` is not the login's own
 * (`ownAccount`). Otherwise returns `undefined`.
 */
export function foreignAccount(
  { ownAccount }: ClusterSnapshot,
  account: string | null | undefined,
): string | undefined {
  return ownAccount === undefined || account === ownAccount ? undefined : (account ?? undefined);
}

/** Prefixes a name with its account, if one is given, so that equal names in different accounts stay distinct. */
export const inAccount = (account: string | undefined, name: string): string =>
  account === undefined ? name : `${account}:${name}`;

/** Finds a stream by its name and account. `account` is `undefined` for the login's own account. */
export function streamIn({ byName }: View, account: string | undefined, name: string): StreamSnapshot | undefined {
  return byName.get(inAccount(account, name));
}

/** Returns the Raft groups of which a node is a member. */
export function groupsOn({ groups }: View, node: string): Group[] {
  return groups.filter(({ members }) => members.some((member) => member.node === node));
}

/**
 * Returns the remote servers that reported nothing, so that their streams and consumers may be missing from the view.
 * Returns none in two cases in which nothing can be missing. In the lab, Jetlab remembers the assets of a node that
 * does not respond. And a login without the system account gets a list of all its account's streams.
 */
function silentIn({ nodes, groups }: ClusterSnapshot): string[] {
  if (nodes.some(({ process, isOfLeaders }) => process !== null || isOfLeaders)) return [];
  const members = groups.flatMap(({ kind, members }) => (kind === 'meta' ? members.map(({ node }) => node) : []));
  const all = new Set([...members, ...nodes.map(({ name }) => name)]);
  return [...all].filter((node) => !nodes.some(({ name, jsz }) => name === node && jsz !== null));
}

const RUNS: ReadonlySet<string> = new Set(['ready', 'joining', 'lame-duck']);

/**
 * Counts the consumers that exist but were not reported. Outside the lab, Jetlab does not always list consumers,
 * because that costs one request per stream.
 */
function hiddenIn(streams: readonly StreamSnapshot[]): number {
  return streams.reduce(
    (sum, { detail }) => sum + (detail ? Math.max(0, detail.state.consumer_count - detail.consumer_detail.length) : 0),
    0,
  );
}

function kept<T>(all: Map<string, T>, key: string, make: () => T): T {
  const known = all.get(key) ?? make();
  all.set(key, known);
  return known;
}
