import { consumerGroupId, streamGroupId } from '#domain/lab/raft-view.ts';
import type { Change } from '#features/history/model/change.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { TimelineEvent } from '#features/timeline/model/timeline.ts';

/** The stream or consumer whose recent changes are wanted. */
export interface Asked {
  stream: string;
  consumer?: string | undefined;
  /** Set for an ephemeral consumer, whose predecessors had other names. */
  isEphemeral?: boolean;
  detail?: StreamDetail;
  /**
   * Set for a consumer with its state in memory: its node, and when the consumer was created. A start of that node
   * after this time counts as a change, because the state was lost.
   */
  inMemory?: { node: string | null; since: number } | undefined;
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

/** The nodes that have a replica of the stream. */
export function streamNodes({ detail }: Scope): string[] {
  return detail ? [detail.cluster.leader ?? [], detail.cluster.replicas.map(({ node }) => node)].flat() : [];
}
