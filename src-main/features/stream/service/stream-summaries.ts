import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { StreamDetail } from '#broker/cluster/monitor/index.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { bestOf, holdings, isUntold, type NodeAnswer } from '#features/target/service/node-answers.ts';
import type { StreamSummary } from '../model/stream.ts';

/**
 * Lists the streams that have a Raft group in `groups`, with their figures, sorted by name. Uses the responses of the
 * monitor ports and not the JetStream API, so that a stream without a leader cannot delay the list.
 *
 * A stream's figures come from its leader. Without the leader's report, they come from the replica with the highest
 * last sequence or from `before`, and are marked as `stale`. If a stream on remote servers has never responded, its
 * figures are marked as `untold`.
 */
export function streamSummaries(
  groups: readonly RaftGroup[],
  answers: readonly NodeAnswer[],
  before: readonly StreamSummary[],
): StreamSummary[] {
  const held = holdings(answers);
  const known = new Map(before.map((summary) => [summary.name, summary]));
  const consumers = Map.groupBy(
    groups.filter(({ kind }) => kind === 'consumer'),
    ({ stream }) => stream,
  );
  const outside = answers.filter(({ isOfLeaders }) => isOfLeaders === true);
  const listed = outside.flatMap(({ jsz }) => (jsz?.account_details ?? []).flatMap((account) => account.stream_detail));
  const configured = new Map(listed.filter(isUntold).map((detail) => [detail.name, detail]));
  return groups.flatMap((group) => {
    if (group.kind !== 'stream' || group.stream === null) return [];
    const replicas = group.members.map((member) => member.node).sort((a, b) => rank(group, a) - rank(group, b));
    const reported = bestOf(held.get(group.stream) ?? [], group.leader);
    const replication = { leader: group.leader, replicas, stale: reported?.isLive !== true };
    if (reported !== null) {
      const summary = summaryOf(reported.detail, replication);
      // The stream's figures come from one node's monitor port, which counts only the consumers on that node. Use the
      // full list of consumers too, because a consumer with fewer replicas than its stream may be only on other nodes.
      return { ...summary, consumers: Math.max(summary.consumers, consumers.get(group.stream)?.length ?? 0) };
    }
    const last = known.get(group.stream);
    // A group without members means that no server reports the stream now, so keep its last summary and mark it as
    // stale.
    if (last !== undefined) return { ...last, ...(replicas.length === 0 ? { stale: true } : replication) };
    if (outside.length === 0) return [];
    const { config = null, created = '' } = configured.get(group.stream) ?? {};
    return { ...summaryOf({ name: group.stream, config, created, state: NOTHING }, replication), untold: true };
  });
}

const NOTHING = { messages: 0, bytes: 0, first_seq: 0, last_seq: 0, consumer_count: 0 };

function summaryOf(
  detail: Pick<StreamDetail, 'name' | 'config' | 'created'> & { state: typeof NOTHING },
  replication: Pick<StreamSummary, 'leader' | 'replicas' | 'stale'>,
): StreamSummary {
  const { config, state } = detail;
  const { tags } = (config?.['placement'] ?? {}) as { tags?: string[] };
  return {
    name: detail.name,
    subjects: config?.subjects ?? [],
    retention: config?.retention ?? '',
    storage: config?.storage ?? '',
    num_replicas: config?.num_replicas ?? replication.replicas.length,
    max_age: config?.max_age ?? 0,
    max_bytes: config?.max_bytes ?? -1,
    messages: state.messages,
    bytes: state.bytes,
    first_seq: state.first_seq,
    last_seq: state.last_seq,
    consumers: state.consumer_count,
    created: detail.created,
    ...(tags && { tags }),
    ...replication,
  };
}

/** The sort key of a replica's node: the leader comes first, then the others in the order of the group's members. */
function rank(group: RaftGroup, node: NodeName): number {
  return node === group.leader ? -1 : group.members.findIndex((member) => member.node === node);
}
