import { consumerGroupId, streamGroupId } from '#domain/lab/raft-view.ts';
import type { Asset } from '#features/history/model/asset.ts';
import type { TimelineEvent } from '#features/timeline/model/timeline.ts';

/**
 * Whether an event could explain a jump in the chart of a stream, consumer or node: the event is about that asset
 * itself, or about the whole cluster.
 */
export function concerns({ group, facts, node }: TimelineEvent, asset: Asset): boolean {
  if (group === null) return true;
  if (asset.node !== null) return node === asset.node || facts['from'] === asset.node;
  const stream = asset.stream ?? '';
  // The event of an action on a consumer has the stream's Raft group as its `group`, so compare the consumer that its
  // facts name.
  const consumer = facts['consumer'] ?? null;
  if (group === streamGroupId(stream)) return consumer === null || consumer === asset.consumer;
  return group === consumerGroupId(stream, asset.consumer ?? '');
}
