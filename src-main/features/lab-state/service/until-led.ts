import { META_GROUP, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { Host } from '#features/contracts.ts';
import { whenTopic } from '#platform/protocol/when-topic.ts';

/**
 * How long to wait for the streams' leaders, which are elected some seconds after the servers are ready. A timeout is
 * not an error, because the screens show which streams still have no leader.
 */
const LEADERS_TIMEOUT_MS = 30_000;

/** Resolves once the meta group and the given streams each have a leader and a quorum, or after the time limit. */
export async function untilLed(host: Host, streams: readonly string[]): Promise<void> {
  const what = `leaders of ${streams.join(', ')}`;
  let isSingle = false;
  host.watch('lab.snapshot', null, ({ nodes }) => (isSingle = nodes.length === 1))();
  // A single server has no meta group.
  const ids = [...(isSingle ? [] : [META_GROUP]), ...streams.map(streamGroupId)];
  const led = whenTopic(host, 'raft.groups', null, LEADERS_TIMEOUT_MS, what, (groups) => {
    const led = new Set(groups.flatMap(({ id, leader, quorum }) => (leader !== null && quorum.held ? [id] : [])));
    return ids.every((id) => led.has(id)) && led.size === groups.length;
  });
  await led.catch(() => undefined);
}
