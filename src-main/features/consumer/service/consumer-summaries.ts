import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { ConsumerDetail, StreamDetail } from '#broker/cluster/monitor/model/jsz.ts';
import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { filtersOf, isPush, withConsumerDefaults } from '#features/config/model/consumer/defaults.ts';
import type { ConsumerSummary, ConsumerTrouble } from '#features/stream/model/consumer.ts';
import { holdings } from '#features/target/service/node-answers.ts';
import type { TargetPoller } from '#features/target/service/target.ts';
import { consumerFigures } from '../model/consumer-figures.ts';

/** One node's report of a consumer. `stream` is from the same response. */
type Held = { node: NodeName; detail: ConsumerDetail; stream: StreamDetail; isOfLeader: boolean };

/** Judges a consumer that has a leader. `advisories` counts those about `max_deliver`. */
export type TroubleOf = (consumer: ConsumerDetail, stream: StreamDetail, advisories: number) => ConsumerTrouble;

/**
 * Lists the consumers of all streams, worst state first. It uses the responses of the monitor ports, so a stream
 * without a leader cannot delay the list. The figures come from the leader, or from the replica that has delivered the
 * most.
 */
export function consumerSummaries(
  groups: readonly RaftGroup[],
  { answers, givenUp: reported }: Pick<TargetPoller, 'answers' | 'givenUp'>,
  troubleOf: TroubleOf,
): ConsumerSummary[] {
  const byId = new Map(groups.map((group) => [group.id, group]));
  const held = new Map<string, Held[]>();
  for (const { node, detail: stream, isOfLeader } of [...holdings(answers).values()].flat()) {
    for (const detail of stream.consumer_detail) {
      const id = consumerGroupId(stream.name, detail.name);
      const reading = { node, detail, stream, isOfLeader };
      const others = held.get(id);
      if (others === undefined) held.set(id, [reading]);
      else others.push(reading);
    }
  }
  const silent = groups.filter(({ kind, id, leader }) => kind === 'consumer' && leader === null && !held.has(id));
  return [...held]
    .map(([id, all]) => summaryOf(byId.get(id), all, reported.of(id, all[0]?.detail.created ?? ''), troubleOf))
    .concat(silent.map(untoldSummary))
    .toSorted(
      (a, b) =>
        a.trouble.rank - b.trouble.rank ||
        b.figures.num_pending - a.figures.num_pending ||
        compare(a.stream, b.stream) ||
        compare(a.name, b.name),
    );
}

function summaryOf(
  group: RaftGroup | undefined,
  held: readonly Held[],
  observed: number,
  troubleOf: TroubleOf,
): ConsumerSummary {
  const leader = group === undefined ? (held[0]?.detail.cluster?.leader ?? null) : group.leader;
  const leading = held.find((held) => held.isOfLeader || held.node === leader);
  const { node, detail, stream } = leading ?? mostDelivered(held);
  const config = detail.config ?? {};
  const { ack_policy, max_deliver, max_ack_pending } = withConsumerDefaults(config);
  const figures = consumerFigures(detail);
  const filters = filtersOf(config);
  return {
    stream: detail.stream_name,
    name: detail.name,
    durable: Boolean(detail.config?.durable_name),
    kind: isPush(config) ? 'push' : 'pull',
    filters,
    ack_policy,
    max_deliver,
    max_ack_pending,
    leader,
    replicas: replicasOf(group, leader, node),
    created: detail.created,
    figures,
    floorLag: Math.max(0, figures.delivered.stream_seq - figures.ack_floor.stream_seq),
    trouble: leader === null ? { rank: 0, text: 'No leader' } : troubleOf(detail, stream, observed),
    // The figures are stale if the leader sent no report, or if its report predates its election and so does not name
    // it as the leader.
    stale: leading === undefined || (detail.cluster !== null && detail.cluster.leader !== leader),
  };
}

const NOWHERE = { consumer_seq: 0, stream_seq: 0, last_active: null };

/** The row of a consumer that exists, but that no server reports. */
function untoldSummary({ stream, consumer, members }: RaftGroup): ConsumerSummary {
  const replicas = members.map(({ node }) => node);
  return {
    stream: stream ?? '',
    name: consumer ?? '',
    durable: true,
    kind: 'pull',
    filters: [],
    ack_policy: '',
    max_deliver: -1,
    max_ack_pending: -1,
    leader: null,
    replicas,
    created: '',
    figures: {
      num_pending: 0,
      num_ack_pending: 0,
      num_redelivered: 0,
      num_waiting: 0,
      delivered: NOWHERE,
      ack_floor: NOWHERE,
      paused: false,
      pauseRemainingMs: null,
      push_bound: null,
      priority_groups: [],
    },
    floorLag: 0,
    trouble: { rank: 0, text: replicas.length === 0 ? 'No answer' : `No answer from ${replicas.join(', ')}` },
    stale: true,
    untold: true,
  };
}

function mostDelivered(held: readonly Held[]): Held {
  const delivered = ({ detail }: Held): number => detail.delivered?.consumer_seq ?? 0;
  return held.reduce((best, held) => (delivered(held) > delivered(best) ? held : best));
}

function replicasOf(group: RaftGroup | undefined, leader: NodeName | null, only: NodeName): NodeName[] {
  const members = group?.members.map((member) => member.node) ?? [only];
  return members.toSorted((a, b) => Number(b === leader) - Number(a === leader));
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
