import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { ConsumerDetail } from '#broker/cluster/monitor/index.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { bestOf, holdings, type Holding, type NodeAnswer } from '#features/target/service/node-answers.ts';
import type { ConsumerPosition, StreamFacts } from '../model/message.ts';

/** The maximum number of consumers whose positions `StreamFacts` lists. The rest are counted in `morePositions`. */
const MAX_POSITIONS = 200;

/**
 * Returns a stream's state and settings from the last responses of the monitor ports. It sends no request, so a stream
 * without a leader cannot delay the message list. Uses the leader's response, or else that of the replica with the most
 * messages. Returns `null` if no responding node has the stream.
 */
export function streamFacts(
  stream: string,
  groups: readonly RaftGroup[],
  answers: readonly NodeAnswer[],
): StreamFacts | null {
  const group = groups.find((group) => group.id === `stream/${stream}`);
  const held = holdings(answers).get(stream) ?? [];
  const reported = bestOf(held, group?.leader);
  if (reported === null) return null;
  const { config, state, created } = reported.detail;
  const positions = positionsOf(held);
  return {
    stream,
    created,
    first_seq: state.first_seq,
    last_seq: state.last_seq,
    messages: state.messages,
    deleted: state.num_deleted,
    subjects: state.num_subjects,
    // Ignore `mirror_direct`. It lets a mirror answer direct reads that are addressed to its origin stream, but does
    // not enable direct reads of the mirror itself.
    allowDirect: config?.['allow_direct'] === true,
    keeps: keptBy(config ?? {}),
    leader: group?.leader ?? null,
    replicas: group?.members.map((member) => member.node) ?? held.map((holding) => holding.node),
    isLive: reported.isLive,
    positions: positions.slice(0, MAX_POSITIONS),
    morePositions: Math.max(0, positions.length - MAX_POSITIONS),
  };
}

/**
 * Updates a stream's polled state (`known`) with a fresh stream info from its leader. `known` is `null` for a stream
 * that was created after the last poll.
 */
export function withDetail(known: StreamFacts | null, { config, created, state }: StreamDetail): StreamFacts {
  return {
    ...(known ?? { leader: null, replicas: [], positions: [], morePositions: 0 }),
    stream: config.name,
    created,
    first_seq: state.first_seq,
    last_seq: state.last_seq,
    messages: state.messages,
    deleted: state.deleted,
    subjects: state.subjects,
    allowDirect: config.allow_direct === true,
    keeps: keptBy(config),
    isLive: true,
  };
}

/** Returns the last known sequence of each replica. */
export function replicaSequences(
  facts: StreamFacts | null,
  answers: readonly NodeAnswer[],
): { node: NodeName; lastSeq: number | null; isLeader: boolean }[] {
  if (facts === null) return [];
  const held = holdings(answers).get(facts.stream) ?? [];
  return facts.replicas.map((node) => {
    const isLeader = node === facts.leader;
    const own = held.find((holding) => (holding.isOfLeader ? isLeader : holding.node === node));
    return { node, lastSeq: own?.detail.state.last_seq ?? null, isLeader };
  });
}

function keptBy(config: Record<string, unknown>): StreamFacts['keeps'] {
  if (config['sealed'] === true) return 'sealed';
  if (config['deny_delete'] === true) return 'deny_delete';
  return typeof config['mirror'] === 'object' && config['mirror'] !== null ? 'mirror' : null;
}

/**
 * Returns the consumers' positions, sorted by name. Each comes from the consumer's leader, or else from the follower
 * with the highest position.
 */
function positionsOf(held: readonly Holding[]): ConsumerPosition[] {
  const reported = held.flatMap(({ node, detail }) => detail.consumer_detail.map((consumer) => ({ node, consumer })));
  return [...Map.groupBy(reported, (item) => item.consumer.name)]
    .flatMap(([, views]) => {
      const best =
        views.find(({ node, consumer }) => consumer.cluster?.leader === node) ??
        views.toSorted((a, b) => deliveredOf(b.consumer) - deliveredOf(a.consumer))[0];
      return best === undefined ? [] : [positionOf(best.consumer)];
    })
    .toSorted((a, b) => a.consumer.localeCompare(b.consumer));
}

function positionOf(consumer: ConsumerDetail): ConsumerPosition {
  return {
    consumer: consumer.name,
    delivered: deliveredOf(consumer),
    ackFloor: consumer.ack_floor?.stream_seq ?? 0,
    ackPending: consumer.num_ack_pending,
  };
}

function deliveredOf(consumer: ConsumerDetail): number {
  return consumer.delivered?.stream_seq ?? 0;
}
