import { operationOfEvent, NODE_OPERATIONS } from '#broker/cluster/lab/model/node-operations.ts';
import type { EventKind } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { endOf } from './plot.ts';

/**
 * The state of a node at a past moment, derived from timeline events. It is `unknown` if no event about the node
 * precedes that moment.
 */
export interface PastNode {
  at: 'up' | 'starting' | 'paused' | 'lame-duck' | 'down' | 'unknown';
  /** The time at which the node entered this state. */
  since: number | null;
  /** How the node went down, for the text on its card. */
  how: 'stopped' | 'killed' | 'crashed' | 'lame-duck' | null;
  by: TimelineEvent['actor'];
}

export interface PastCluster {
  nodes: Record<string, PastNode>;
  /**
   * The leader of each Raft group, by group id. `node` is `null` if the group had no leader. Groups that no event
   * mentions are left out.
   */
  leaders: Record<string, { node: string | null; since: number; term: number | null }>;
  /** Groups without quorum at that moment. */
  withoutQuorum: ReadonlySet<string>;
}

const UNKNOWN: PastNode = { at: 'unknown', since: null, how: null, by: null };

/** Maps the node events that are not user actions to the state in which they leave the node's process. */
const STATE_AFTER: Partial<Record<EventKind, Pick<PastNode, 'at' | 'how'>>> = {
  'node.starting': { at: 'starting', how: null },
  'node.ready': { at: 'up', how: null },
  'node.stopped': { at: 'down', how: 'stopped' },
  'node.crashed': { at: 'down', how: 'crashed' },
};

/** The state of a node's process after an event, or during it if the event has a duration. */
function stateAfter(kind: EventKind): Pick<PastNode, 'at' | 'how'> | null {
  const operation = operationOfEvent(kind);
  if (operation === null) return STATE_AFTER[kind] ?? null;
  if (operation.after === null) return null;
  return {
    at: operation.after,
    how: operation.after === 'down' ? (operation === NODE_OPERATIONS.kill ? 'killed' : 'stopped') : null,
  };
}

/**
 * How cluster-wide events, such as `lab.start`, change the nodes' states. A node in one of the `from` states gets the
 * `to` state.
 */
const CLUSTER_TRANSITIONS: Partial<
  Record<EventKind, { from: readonly PastNode['at'][]; to: Pick<PastNode, 'at' | 'how'> }>
> = {
  'lab.start': { from: ['unknown', 'down'], to: { at: 'starting', how: null } },
  'lab.ready': { from: ['unknown', 'starting'], to: { at: 'up', how: null } },
  'lab.stop': { from: ['unknown', 'up', 'starting', 'paused', 'lame-duck'], to: { at: 'down', how: 'stopped' } },
  'lab.reset': { from: ['unknown', 'up', 'starting', 'paused', 'lame-duck'], to: { at: 'down', how: 'stopped' } },
};

/**
 * Reconstructs the nodes' states and the Raft groups' leaders at a past moment, using only timeline events. The state
 * before the first event is unknown.
 */
export function clusterAt(events: readonly TimelineEvent[], time: number, nodes: readonly string[]): PastCluster {
  const states: Record<string, PastNode> = Object.fromEntries(nodes.map((n) => [n, UNKNOWN]));
  const leaders: PastCluster['leaders'] = {};
  const withoutQuorum = new Set<string>();
  for (const event of events) {
    if (event.at > time) break;
    for (const node of nodesOf(event, nodes)) states[node] = nodeAfter(event, states[node] ?? UNKNOWN, time);
    if (event.group === null) continue;
    if (event.kind === 'leader.elected') {
      leaders[event.group] = { node: leaderOf(event), since: event.at, term: termOf(event) };
      withoutQuorum.delete(event.group);
    } else if (event.kind === 'quorum.lost') {
      leaders[event.group] = { node: null, since: event.at, term: leaders[event.group]?.term ?? null };
      withoutQuorum.add(event.group);
    } else if (event.kind === 'quorum.regained') {
      withoutQuorum.delete(event.group);
    }
  }
  dropDeadLeaders(leaders, states);
  return { nodes: states, leaders, withoutQuorum };
}

function nodesOf(event: TimelineEvent, all: readonly string[]): readonly string[] {
  if (event.kind in CLUSTER_TRANSITIONS) return all;
  return event.node !== null && stateAfter(event.kind) !== null && all.includes(event.node) ? [event.node] : [];
}

function nodeAfter(event: TimelineEvent, before: PastNode, time: number): PastNode {
  const ofAll = CLUSTER_TRANSITIONS[event.kind];
  if (ofAll) return ofAll.from.includes(before.at) ? { ...ofAll.to, since: event.at, by: event.actor } : before;
  const nextState = stateAfter(event.kind);
  if (!nextState) return before;
  const over = nextState.at === 'paused' && !event.open && event.endedAt !== null && endOf(event, time) < time;
  if (over) return { at: 'up', since: event.endedAt, how: null, by: null };
  return { ...nextState, since: event.at, by: event.actor };
}

/**
 * Marks a group as having no leader if its leader's node went down after being elected. The group has none until its
 * next election event.
 */
function dropDeadLeaders(leaders: PastCluster['leaders'], states: PastCluster['nodes']): void {
  for (const leader of Object.values(leaders)) {
    const state = leader.node === null ? undefined : states[leader.node];
    if (state?.at === 'down' && (state.since ?? 0) >= leader.since) {
      leader.node = null;
      leader.since = state.since ?? leader.since;
    }
  }
}

function leaderOf(event: TimelineEvent): string | null {
  const fact = event.facts['leader'];
  return typeof fact === 'string' ? fact : event.node;
}

function termOf(event: TimelineEvent): number | null {
  const fact = event.facts['term'];
  return typeof fact === 'number' ? fact : null;
}
