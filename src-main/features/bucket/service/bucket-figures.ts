import type { StreamDetail } from '#broker/cluster/monitor/index.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { bestOf, holdings, type NodeAnswer } from '#features/target/service/node-answers.ts';
import { detailsOf } from '#features/target/service/remote-poller.ts';

/** The nodes that hold a bucket's stream. */
export interface BucketNodes {
  stream: string;
  leader: string | null;
  /** Nodes with a replica, leader first. */
  nodes: string[];
  /** Whether the stream has no leader, so that the figures come from a replica or are the last known ones. */
  stale: boolean;
  /** Set if no server has reported the bucket's figures. They are then all 0. */
  untold?: true | undefined;
}

/**
 * Lists the buckets from the responses of the monitor ports, so that buckets without a leader are included. The figures
 * come from the leader, or from the replica with the most messages.
 *
 * @param prefix the prefix of the stream names, such as `KV_`
 * @param known the previous list, for buckets that no node reports now
 */
export function listBuckets<T extends BucketNodes>(
  options: { prefix: string; groups: readonly RaftGroup[]; answers: readonly NodeAnswer[]; known: readonly T[] },
  summaryOf: (detail: StreamDetail, bucketNodes: BucketNodes) => T | null,
): T[] {
  const held = holdings(options.answers);
  const known = new Map(options.known.map((item) => [item.stream, item]));
  return options.groups.flatMap((group): T[] => {
    if (group.kind !== 'stream' || group.stream === null || !group.stream.startsWith(options.prefix)) return [];
    const nodes = group.members
      .map((member) => member.node)
      .sort((a, b) => Number(b === group.leader) - Number(a === group.leader));
    const reported = bestOf(held.get(group.stream) ?? [], group.leader);
    const bucketNodes = { stream: group.stream, leader: group.leader, nodes, stale: reported?.isLive !== true };
    const summary = reported === null ? null : summaryOf(reported.detail, bucketNodes);
    const last = known.get(group.stream);
    if (summary !== null) return [summary];
    if (last !== undefined) return [{ ...last, ...(nodes.length === 0 ? {} : bucketNodes), stale: true }];
    if (reported !== null) return [];
    const detail = untoldDetail(options.answers, group.stream);
    const untold = detail && summaryOf(detail, { ...bucketNodes, untold: true });
    return untold ? [untold] : [];
  });
}

/**
 * Returns the details that remote servers list for a stream whose replicas are all down: its configuration, or only its
 * name.
 */
function untoldDetail(answers: readonly NodeAnswer[], name: string): StreamDetail | undefined {
  const outside = answers.find(({ isOfLeaders }) => isOfLeaders === true);
  if (outside === undefined) return undefined;
  const listed = outside.jsz?.account_details.flatMap((account) => account.stream_detail) ?? [];
  return listed.find((detail) => detail.name === name) ?? detailsOf([{ config: { name } }])[0];
}
