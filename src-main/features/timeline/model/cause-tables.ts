import { kindInfo } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';

export function leaves(event: TimelineEvent): boolean {
  return kindInfo(event.kind).election === 'leaves';
}

/**
 * Whether the event is a partition between servers. Partitions of client links do not count, because they do not affect
 * the Raft groups.
 */
export function parts(event: TimelineEvent): boolean {
  return isPartition(event) && !isOfClients(event);
}

/** Whether the event is a network partition between clients and a node, and not between nodes. */
export function partsClients(event: TimelineEvent): boolean {
  return isPartition(event) && isOfClients(event);
}

/**
 * Whether the event is a time in which Jetlab did not run, such as a sleep of the computer. Jetlab has seen nothing of
 * that time, and requests in flight may have got no response.
 */
export function stopsAll(event: TimelineEvent): boolean {
  return event.kind === 'computer.slept' || event.kind === 'host.standstill';
}

export function stepsDown(event: TimelineEvent): boolean {
  return kindInfo(event.kind).election === 'steps-down';
}

/**
 * Whether a step-down event concerns this Raft group. Balancing the leaders concerns several, listed in `facts.groups`.
 */
export function isAbout(event: TimelineEvent, group: string | null): boolean {
  const { groups } = event.facts;
  return group !== null && (event.group === group || (typeof groups === 'string' && groups.split(' ').includes(group)));
}

/**
 * Whether the event is a change of the cluster's members. Such an event can cause others for as long as it lasts, not
 * only when it begins.
 */
export function isMemberChange(event: TimelineEvent): boolean {
  return event.kind.startsWith('member.');
}

/** Returns the nodes that an event affects. For a fault of a link, these are the nodes at both ends. */
export function nodesOf(event: TimelineEvent): string[] {
  const { nodes } = event.facts;
  if (typeof nodes === 'string') return nodes.split(' ');
  return event.node === null ? [] : [event.node];
}

/**
 * The times at which the event can cause another one: its start and, for a partition or a sleep of the computer, also
 * its end.
 */
export function momentsOf(event: TimelineEvent): number[] {
  return (isPartition(event) || stopsAll(event)) && event.endedAt !== null ? [event.at, event.endedAt] : [event.at];
}

/**
 * Returns the last time at which an event can be a cause: its start, or its end for a rolling restart and a change of
 * members.
 */
export function lastsUntil(event: TimelineEvent): number {
  if (event.kind !== 'fault.cluster.rolling-restart' && !isMemberChange(event)) return event.at;
  return event.endedAt ?? Infinity;
}

function isPartition(event: TimelineEvent): boolean {
  return kindInfo(event.kind).election === 'partitions';
}

function isOfClients(event: TimelineEvent): boolean {
  const { resolved } = event.facts;
  return typeof resolved === 'string' && resolved.startsWith('client-');
}
