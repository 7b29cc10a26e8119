import { consumerGroupId, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import type { Asset } from '#features/history/model/asset.ts';

/**
 * Whether an event could explain a jump in the chart of a stream, consumer or node: the event is about that asset
 * itself, or about the whole cluster.
 */
export function concerns({ group, facts, node }: TimelineEvent, asset: Asset): boolean {
  if (group === null) return true;
  if (asset.node !== null) return node === asset.node || facts['from'] === asset.node;
  const stream = asset.stream ?? '';
  // When a user acts on a consumer, the event's `group` is the stream's Raft group, not the consumer's. So also compare
  // the consumer name in the event's `facts`.
  const consumer = facts['consumer'] ?? null;
  if (group === streamGroupId(stream)) return consumer === null || consumer === asset.consumer;
  return group === consumerGroupId(stream, asset.consumer ?? '');
}
