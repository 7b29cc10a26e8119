import type { NodeName } from '../../lab/model/node.ts';
import type { PlannedGroup, PlannedStep } from './member-change.ts';
import { evacuateServer, moveReplica, ON_YOUR_CLUSTER, removeServer, stepDownMeta, stepDownTo } from './requests.ts';

/** Builders for the steps of a change's plan. */
export const steps = {
  start: (node: NodeName): PlannedStep => ({
    ...plain('start', `Start ${node} with routes to the others, and wait until the meta leader lists it`),
    command: `nats-server -c ${node}.conf`,
  }),

  /**
   * Kills a node that is paused or cut off, so that it cannot come back while its replicas are given to other nodes.
   */
  fence: (node: NodeName): PlannedStep => ({
    ...plain('stop', `Kill ${node}, so that it cannot come back in the middle`),
    id: 'fence',
  }),

  /** Without this step, a stream that a client creates on the node just before its removal would lose its messages. */
  exclude: (node: NodeName): PlannedStep => ({
    ...plain('exclude', `Add !jetstream to the server_tags of ${node}, so that it gets no new streams`),
    command: 'nats-server --signal reload',
  }),

  evacuate: (node: NodeName): PlannedStep => ({
    ...plain('evacuate', `Ask the meta leader to move the replicas off ${node}`),
    ...evacuateServer(node),
  }),

  /** @param account the id of the lab's account for applications */
  move: (group: PlannedGroup, account: string, from: NodeName, to?: NodeName): PlannedStep => ({
    ...plain('move', `Ask the meta leader to move ${group.label} off ${from}`),
    id: `move ${group.id}`,
    ...moveReplica(group.account ?? account, group.stream, from, to),
  }),

  catchUp: (): PlannedStep => ({
    ...plain('catch-up', 'Wait until the new replicas have caught up'),
    command: `nats stream report ${ON_YOUR_CLUSTER}`,
  }),

  /**
   * Makes the node step down if it is the meta leader. This comes before its removal, because a meta leader that
   * removes itself never answers the request.
   */
  handOver: (node: NodeName): PlannedStep => ({
    ...plain('step-down', `If ${node} is the meta leader, ask it to step down`),
    ...stepDownMeta(),
  }),

  lead: (group: PlannedGroup, to: NodeName): PlannedStep => ({
    ...plain('step-down', `Make ${to} the leader of ${group.label}`),
    id: group.id,
    ...stepDownTo(group, to),
  }),

  remove: (node: NodeName): PlannedStep => ({
    ...plain('remove', `Take ${node} out of the meta group`),
    ...removeServer(node),
  }),

  retire: (node: NodeName): PlannedStep => plain('stop', `Stop ${node} for good, and pass its address on`),
};

function plain(kind: PlannedStep['kind'], title: string): PlannedStep {
  return { id: kind, kind, title, request: null, command: null };
}
