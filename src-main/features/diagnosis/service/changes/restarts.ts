import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { kindInfo } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import type { RecentChange } from '../../model/background.ts';
import { hasNotStartedSince, nodesBeforeMove, streamNodesAt, type Scope } from './scope.ts';

/** The events after which a node has no process, and so nothing in memory. */
const ENDS_PROCESS = /^(?:fault\.)?node\.(?:kill|stop|restart|wipe|crashed|stopped)$|^fault\.cluster\.kill-all$/;

/** The starts that ended an outage of the stream, or in which it or the consumer lost what it had in memory. */
export function restarts(scope: Scope): RecentChange[] {
  const { stream, consumer = '', detail, inMemory, createdAt } = scope;
  return scope.events.filter(isStart).flatMap((event): RecentChange | [] => {
    const isLabStart = event.kind !== 'node.ready';
    // A node accepts messages before Jetlab reports it as ready, so the loss is dated to its start.
    const at = isLabStart ? event.at : event.at - Number(event.facts['tookMs'] ?? Infinity);
    const wereAllDown = (nodes: readonly string[]): boolean =>
      isLabStart ||
      (nodes.includes(event.node ?? '') &&
        nodes.every((node) => node === event.node || hasNotStartedSince(scope, node, ENDS_PROCESS, at)));
    const text = isLabStart ? event.text : `${event.node} was started.`;
    const change = { at, text, isLastReplica: true, ...(isLabStart && { isLabStart }) };
    if (detail?.config.storage === 'memory' && at > createdAt && wereAllDown(streamNodesAt(scope, at)))
      return { ...change, kind: 'memory-lost' };
    const outage: RecentChange | [] =
      !isLabStart && at > createdAt && wereAllDown(streamNodesAt(scope, at))
        ? { at, text, kind: 'other', isFailover: true }
        : [];
    if (inMemory === undefined || at <= inMemory.since) return outage;
    const nodes = nodesBeforeMove(scope, consumerGroupId(stream, consumer), at) ?? inMemory.nodes;
    return wereAllDown(nodes) ? { ...change, kind: 'restart' } : outage;
  });
}

function isStart({ kind, severity }: TimelineEvent): boolean {
  // A reset of the lab is among the storage losses.
  return severity !== 'late' && (kind === 'node.ready' || (kindInfo(kind).startsLab === true && kind !== 'lab.reset'));
}
