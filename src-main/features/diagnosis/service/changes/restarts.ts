import { kindInfo } from '#features/timeline/model/event-kinds.ts';
import type { TimelineEvent } from '#features/timeline/model/timeline.ts';
import type { RecentChange } from '../../model/background.ts';
import { streamNodes, type Scope } from './scope.ts';

/** The events after which a node has no process, and so nothing in memory. */
const ENDS_PROCESS = /^(?:fault\.)?node\.(?:kill|stop|restart|wipe|crashed|stopped)$/;

/** The starts of a node or the lab in which the stream, or the consumer, lost what it had in memory. */
export function restarts(scope: Scope): RecentChange[] {
  return scope.events.filter(isStart).flatMap((event): RecentChange | [] => {
    const { kind, at, text, facts } = event;
    const isLabStart = kind !== 'node.ready';
    // A node accepts messages before Jetlab reports it as ready, so the loss is dated to its start.
    const startedAt = isLabStart ? at : at - Number(facts['tookMs'] ?? Infinity);
    const node = isLabStart ? null : event.node;
    const change = { text, ...(isLabStart && { isLabStart }) };
    if (hasEmptiedStream(scope, node, startedAt)) return { ...change, at: startedAt, kind: 'memory-lost' };
    return hasResetConsumer(scope, node, startedAt) ? { ...change, at, kind: 'restart' } : [];
  });
}

function isStart({ kind, severity }: TimelineEvent): boolean {
  // A reset of the lab is among the storage losses.
  return severity !== 'late' && (kind === 'node.ready' || (kindInfo(kind).startsLab === true && kind !== 'lab.reset'));
}

/** @param started the node that was started; `null` for the whole lab */
function hasEmptiedStream(scope: Scope, started: string | null, at: number): boolean {
  if (scope.detail?.config.storage !== 'memory' || !(at > scope.createdAt)) return false;
  if (started === null) return true;
  const nodes = streamNodes(scope);
  return nodes.includes(started) && nodes.every((node) => node === started || isDown(node, at, scope.events));
}

function hasResetConsumer({ inMemory }: Scope, started: string | null, at: number): boolean {
  return inMemory !== undefined && at > inMemory.since && (started === null || started === inMemory.node);
}

/** Whether the node had no process at that time. */
function isDown(node: string, time: number, events: readonly TimelineEvent[]): boolean {
  const last = events.findLast(
    ({ kind, node: own, at, severity }) =>
      at <= time &&
      severity !== 'late' &&
      (kindInfo(kind).startsLab || (own === node && (kind === 'node.ready' || ENDS_PROCESS.test(kind)))),
  );
  return ENDS_PROCESS.test(last?.kind ?? '');
}
