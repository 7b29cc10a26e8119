import { consumerGroupId, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { kindInfo } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import type { Change } from '#features/history/model/change.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';

/** The stream or consumer whose recent changes are wanted. */
export interface Asked {
  stream: string;
  consumer?: string | undefined;
  /** Set for an ephemeral consumer, whose predecessors had other names. */
  isEphemeral?: boolean;
  detail?: StreamDetail;
  /**
   * Set for a consumer with its state in memory: its nodes, and when the consumer was created. If all of them were
   * down after this time, the state was lost.
   */
  inMemory?: { nodes: readonly string[]; since: number } | undefined;
}

/** A stream or consumer, with what the timeline and the history have recorded lately. */
export interface Scope extends Asked {
  /** The Raft group ids of the stream and the consumer. The history uses the same ids. */
  groups: readonly string[];
  /** All events of the timeline, oldest first. */
  events: readonly TimelineEvent[];
  history: readonly Change[];
  /** When the present stream was created; `NaN` if it does not exist or does not answer. */
  createdAt: number;
  /** When the last restore of the stream or the lab ended; 0 without one. */
  restoredAt: number;
}

/** The events that replace all data of the lab. */
export const LAB_RESTORES = new Set<string>(['labState.restore', 'labState.make']);

export function groupsOf({ stream, consumer }: Asked): string[] {
  return [streamGroupId(stream), ...(consumer === undefined ? [] : [consumerGroupId(stream, consumer)])];
}

export function scopeOf(asked: Asked, events: readonly TimelineEvent[], history: readonly Change[]): Scope {
  return {
    ...asked,
    groups: groupsOf(asked),
    events: events.toSorted((a, b) => a.at - b.at),
    history,
    createdAt: Date.parse(asked.detail?.created ?? ''),
    restoredAt: Math.max(0, ...events.filter((event) => isRestore(event, asked.stream)).map(endOf)),
  };
}

/** Whether the event restored this stream, alone or with the whole lab. */
export function isRestore({ kind, facts, severity }: TimelineEvent, stream: string): boolean {
  return severity === 'info' && (LAB_RESTORES.has(kind) || (kind === 'stream.restore' && facts['stream'] === stream));
}

export function endOf({ at, endedAt }: TimelineEvent): number {
  return endedAt ?? at;
}

/** The nodes that had a replica of the stream at that time. */
export function streamNodesAt(scope: Scope, time: number): string[] {
  const { stream, detail } = scope;
  if (detail === undefined) return [];
  return nodesBeforeMove(scope, streamGroupId(stream), time) ?? nodesOf(detail.cluster);
}

/** The nodes of a stream or consumer, by its server's answer. */
export function nodesOf({ leader, replicas }: StreamDetail['cluster']): string[] {
  return [...(leader === null ? [] : [leader]), ...replicas.map(({ node }) => node)];
}

/** The nodes that a Raft group had at that time; `undefined` if it has not moved since. */
export function nodesBeforeMove({ events }: Scope, groupId: string, time: number): string[] | undefined {
  const move = events.find(({ kind, group, at }) => kind === 'replicas.moved' && group === groupId && at > time);
  return move && String(move.facts['from']).split(' ');
}

/** Whether the node had an event of one of these kinds before that time, and had not become ready again. */
export function hasNotStartedSince({ events }: Scope, node: string, kinds: RegExp, time: number): boolean {
  // A fault of several nodes has them only in its facts.
  const nodesIn = ({ node: own, facts }: TimelineEvent): string[] => String(own ?? facts['nodes']).split(' ');
  const last = events.findLast((event) => {
    const { kind, at, severity } = event;
    if (at > time || severity === 'late') return false;
    return kindInfo(kind).startsLab || ((kind === 'node.ready' || kinds.test(kind)) && nodesIn(event).includes(node));
  });
  return kinds.test(last?.kind ?? '');
}
