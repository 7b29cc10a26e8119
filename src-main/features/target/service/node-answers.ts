import type { NodeName, NodeSnapshot } from '#broker/cluster/lab/model/node.ts';
import type { Jsz, StreamDetail, Varz } from '#broker/cluster/monitor/index.ts';

/** A node's last report about its streams. */
export interface NodeAnswer {
  node: NodeName;
  /** The node's `/jsz`; `null` if the node is down or paused. */
  jsz: Jsz | null;
  /** Whether this is a pseudo-node, whose `jsz` combines the reports of all stream leaders of a remote account. */
  isOfLeaders?: boolean;
  /** The node's `/varz`. Missing outside the lab. */
  varz?: Varz | null;
  /** The servers to which the node has a route; `null` if it did not report them. */
  routes?: NodeName[] | null;
}

export interface Holding {
  node: NodeName;
  detail: StreamDetail;
  isOfLeader: boolean;
}

/** Each node's report about each stream, by the stream's name. */
export function holdings(answers: readonly NodeAnswer[]): Map<string, Holding[]> {
  const all = answers.flatMap(({ node, jsz, isOfLeaders = false }) =>
    (jsz?.account_details ?? []).flatMap((account) =>
      account.stream_detail.flatMap((detail) =>
        isOfLeaders && isUntold(detail) ? [] : [{ node, detail, isOfLeader: isOfLeaders }],
      ),
    ),
  );
  return Map.groupBy(all, (item) => item.detail.name);
}

/**
 * Whether a stream in a list from remote servers has only its configuration and no figures, because all its servers are
 * down.
 */
export function isUntold({ cluster }: Pick<StreamDetail, 'cluster'>): boolean {
  return cluster !== null && cluster.leader === null;
}

/**
 * Picks the leader's report about a stream, or else that of the replica with the highest last sequence.
 *
 * @returns the report as `detail`, with `isLive` set if it is the leader's
 */
export function bestOf(
  held: readonly Holding[],
  leader: NodeName | null | undefined,
): { detail: StreamDetail; isLive: boolean } | null {
  const leading = held.find(({ node, isOfLeader }) => isOfLeader || node === leader);
  const reported = leading ?? held.toSorted((a, b) => b.detail.state.last_seq - a.detail.state.last_seq)[0];
  return reported === undefined ? null : { detail: reported.detail, isLive: leading !== undefined };
}

/**
 * Returns a node's free storage: its limit minus the used or the reserved space, whichever is larger. The server uses
 * the same figure when it places streams.
 */
export function freeOf({ config, ...used }: Jsz): NonNullable<NodeSnapshot['vitals']>['free'] {
  if (!config) return undefined;
  return {
    file: config.max_storage - Math.max(used.storage, used.reserved_storage),
    memory: config.max_memory - Math.max(used.memory, used.reserved_memory),
  };
}
