import type { NodeName, NodeSnapshot, NodeState } from '#broker/cluster/lab/model/node.ts';
import { consumerGroupId, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { NodeAnswer } from '#features/target/service/node-answers.ts';
import { nodeAsset } from '../model/asset.ts';
import type { Reported } from '../model/figures.ts';

/** The parts of the lab's state from which the history takes its samples. */
export interface SampleSource {
  status: {
    intent: string;
    nodes: readonly NodeName[];
    vitals: ReadonlyMap<NodeName, NodeSnapshot['vitals']>;
    groups: { value: readonly RaftGroup[] };
    state(node: NodeName): Pick<NodeState, 'at'>;
  };
  watch: { answers: readonly NodeAnswer[] };
}

/** One asset as the servers last reported it. */
export interface Seen {
  /** The creation time of a stream or consumer, or the version of a node. */
  about: string;
  /** The latest figures; `null` while the node, or the leader of the stream or consumer, does not respond. */
  reported: Reported | null;
  config: Readonly<Record<string, unknown>> | null;
}

/**
 * Takes a sample of the nodes, streams and durable consumers, from the last responses of the monitor ports. Ephemeral
 * consumers have no history, because clients recreate them all the time.
 */
export function sampleLab({ status, watch }: SampleSource, now: number): Map<string, Seen> {
  const seen = new Map<string, Seen>();
  for (const node of status.nodes) {
    const vitals = status.vitals.get(node) ?? null;
    const { serverId: born = '', version: about = '' } = vitals ?? {};
    const values = vitals && [vitals.cpuPercent, vitals.memoryBytes, vitals.storedBytes, vitals.messagesPerSecond];
    seen.set(nodeAsset(node), { about, reported: values && { at: now, born, values }, config: null });
  }
  const groups = new Map(status.groups.value.map((group) => [group.id, group]));
  for (const id of groups.keys()) if (id !== 'meta') seen.set(id, { about: '', reported: null, config: null });
  for (const { node, jsz } of watch.answers) {
    const at = Date.parse(jsz?.now ?? '');
    for (const stream of (jsz?.account_details ?? []).flatMap((account) => account.stream_detail)) {
      const group = groups.get(streamGroupId(stream.name));
      if (group?.leader === node) {
        const { last_seq, messages, bytes } = stream.state;
        const values = [last_seq, messages, bytes, lagOf(group)];
        const { created: about, config } = stream;
        seen.set(group.id, { about, reported: { at, born: about, values }, config });
      }
      for (const consumer of stream.consumer_detail) {
        const id = consumerGroupId(stream.name, consumer.name);
        if (groups.get(id)?.leader !== node) continue;
        const { created: about, config, delivered, num_pending, num_ack_pending, num_redelivered } = consumer;
        const values = [delivered?.consumer_seq ?? 0, num_pending, num_ack_pending, num_redelivered];
        if (config?.durable_name) seen.set(id, { about, reported: { at, born: about, values }, config });
        else seen.delete(id);
      }
    }
  }
  return seen;
}

/**
 * Returns the number of messages that the slowest follower lacks; `null` if no follower's lag is known, or if the group
 * has no followers.
 */
function lagOf({ members }: RaftGroup): number | null {
  const lags = members.flatMap(({ role, behind }) => (role === 'leader' || behind === null ? [] : [behind]));
  return lags.length === 0 ? null : Math.max(...lags);
}
