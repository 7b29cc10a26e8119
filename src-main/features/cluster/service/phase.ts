import type { LabPhase } from '#broker/cluster/lab/model/lab.ts';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import { hasQuorum } from '#broker/cluster/lab/model/topology.ts';

/**
 * The state that the lab was last asked to be in. `phaseOf` combines it with the states of the nodes into the phase
 * that the user sees.
 */
export type Intent = 'off' | 'starting' | 'running' | 'stopping' | 'failed';

/** Whether the node counts as running. A paused process does not, because it keeps its sockets but does not answer. */
export function isUp(state: NodeState): boolean {
  return state.at === 'joining' || state.at === 'ready' || state.at === 'lame-duck';
}

/**
 * Computes the phase of the lab. `ready`: every node is current, and there is a meta leader. `degraded`: a majority is
 * running, so some work is possible. `no-quorum`: a majority is down.
 */
export function phaseOf(lab: {
  intent: Intent;
  /** The states of the nodes that share a meta group. */
  states: readonly NodeState[];
  edges?: readonly NodeState[];
  hasMetaLeader: boolean;
}): LabPhase {
  if (lab.intent !== 'running') return lab.intent;
  if (!hasQuorum(lab.states.filter(isUp).length, lab.states.length)) return 'no-quorum';
  const allReady = [...lab.states, ...(lab.edges ?? [])].every((state) => state.at === 'ready');
  // A single server has no meta group, so it needs no meta leader.
  const isLed = lab.hasMetaLeader || lab.states.length === 1;
  return allReady && isLed ? 'ready' : 'degraded';
}
