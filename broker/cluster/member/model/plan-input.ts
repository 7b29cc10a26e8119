import type { LabShape } from '../../lab/model/lab-shape.ts';
import type { NodeName, NodeState } from '../../lab/model/node.ts';
import type { MemberChange, MemberPlan } from './member-change.ts';
import type { Survey } from './survey.ts';

/** Everything that a plan depends on. */
export interface PlanInput {
  shape: LabShape;
  states: Readonly<Record<NodeName, NodeState>>;
  /**
   * Where all streams and consumers are. Includes those that exist only on an unresponsive node, as far as Jetlab knows
   * them.
   */
  survey: Survey;
  /** The oldest nats-server version among the running nodes. */
  version: string;
  /** The id of the lab's account for applications. */
  account: string;
}

/** The parts of a plan that depend on the kind of change. */
export type Draft = Pick<MemberPlan, 'groups' | 'steps'> &
  Partial<Pick<MemberPlan, 'newNode' | 'nodesAfter' | 'notes'>>;

/** The node that gives up replicas in a change. */
export function nodeOfChange(change: MemberChange): NodeName | null {
  return change.kind === 'move' ? change.from : 'node' in change ? change.node : null;
}
