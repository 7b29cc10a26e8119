import type { Actor, NodeName, NodeState } from '#broker/cluster/lab/model/node.ts';
import type { Advisory } from '#broker/cluster/raft/model/advisory.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { noListener, type ActionListener } from '#features/event/service/with-timeline.ts';

/** Receives the lab's events for the timeline. Its methods are called at once and in order, and are not awaited. */
export interface LabListener extends ActionListener {
  onLab(
    change: 'started' | 'ready' | 'unhealthy' | 'stopping' | 'stopped' | 'failed',
    by: Actor | null,
    words: string,
  ): void;
  onNodeState(node: NodeName, state: NodeState, previous: NodeState, by: Actor | null): void;
  /**
   * Called when the servers report that a Raft group has elected a leader. `before` is the group's state before the
   * election; `null` if it was unknown.
   */
  onElected(advisory: Advisory, before: RaftGroup | null): void;
  onAdvisory(advisory: Advisory): void;
  /** Called with the current state of the Raft groups: terms, leaders, quorum. */
  onGroups(groups: readonly RaftGroup[]): void;
}

export const NO_LISTENER: LabListener = {
  ...noListener,
  onLab: () => {},
  onNodeState: () => {},
  onElected: () => {},
  onAdvisory: () => {},
  onGroups: () => {},
};
