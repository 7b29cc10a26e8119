import { labError } from './errors.ts';
import type { NodeState } from './node.ts';

/**
 * The texts and rules of one action on a node, such as kill or pause. The window, the host and the command line all
 * read them from `NODE_OPERATIONS`.
 */
export interface NodeOperation {
  /** Name of the host's command and of the event on the timeline. */
  kind: NodeOperationKind;
  /** States in which the action is allowed. */
  allowedIn: readonly NodeState['at'][];
  /** The action as an imperative: "Kill n1". */
  order: (node: string) => string;
  /** The words after "n1 cannot": "be killed". */
  infinitive: string;
  /** The words after the node's name in a title: "killed". */
  title: string;
  /** The words after the node's name in a sentence: "was killed". */
  did: string;
  /** Like `did`, with the signal: "was killed with SIGKILL". */
  didHow: string;
  /** The help text of the action's command on the command line. */
  help: string;
  /** The state of the node after the action; `null` if it does not change. */
  after: 'starting' | 'up' | 'paused' | 'lame-duck' | 'down' | null;
  /** Whether the action makes the node stop taking part in its Raft groups. */
  leavesGroups: boolean;
  /** Whether the action counts as a fault: it breaks something, even if only for a while. */
  isFault: boolean;
}

export const NODE_OPERATIONS = {
  start: {
    kind: 'node.start',
    allowedIn: ['stopped', 'crashed'],
    order: (node) => `Start ${node}`,
    infinitive: 'start',
    title: 'started',
    did: 'was started',
    didHow: 'was started',
    help: 'start a node that is not running',
    after: 'starting',
    leavesGroups: false,
    isFault: false,
  },
  stop: {
    kind: 'node.stop',
    allowedIn: ['starting', 'joining', 'ready', 'paused', 'lame-duck', 'crashed'],
    order: (node) => `Stop ${node}`,
    infinitive: 'stop',
    title: 'stopped',
    did: 'was stopped',
    didHow: 'was asked to stop (SIGTERM)',
    help: 'stop a node gracefully (SIGTERM)',
    after: 'down',
    leavesGroups: true,
    isFault: true,
  },
  kill: {
    kind: 'node.kill',
    allowedIn: ['starting', 'joining', 'ready', 'paused', 'lame-duck', 'stopping'],
    order: (node) => `Kill ${node}`,
    infinitive: 'be killed',
    title: 'killed',
    did: 'was killed',
    didHow: 'was killed with SIGKILL',
    help: 'kill a node (SIGKILL)',
    after: 'down',
    leavesGroups: true,
    isFault: true,
  },
  pause: {
    kind: 'node.pause',
    allowedIn: ['joining', 'ready'],
    order: (node) => `Pause ${node}`,
    infinitive: 'be paused',
    title: 'paused',
    did: 'was paused',
    didHow: 'was paused (SIGSTOP)',
    help: 'pause a node (SIGSTOP) for at most 60 s; not on Windows',
    after: 'paused',
    leavesGroups: true,
    isFault: true,
  },
  resume: {
    kind: 'node.resume',
    allowedIn: ['paused'],
    order: (node) => `Resume ${node}`,
    infinitive: 'be resumed',
    title: 'resumed',
    did: 'was resumed',
    didHow: 'was resumed (SIGCONT)',
    help: 'resume a paused node (SIGCONT)',
    after: 'up',
    leavesGroups: false,
    isFault: false,
  },
  'lame-duck': {
    kind: 'node.lameDuck',
    allowedIn: ['joining', 'ready'],
    order: (node) => `Put ${node} into lame duck mode`,
    infinitive: 'enter lame duck mode',
    title: 'lame duck',
    did: 'entered lame duck mode',
    didHow: 'was put into lame duck mode',
    help: 'put a node into lame duck mode: it moves its clients and leaders away, then stops',
    after: 'lame-duck',
    leavesGroups: true,
    isFault: true,
  },
  restart: {
    kind: 'node.restart',
    allowedIn: ['starting', 'joining', 'ready', 'paused', 'lame-duck', 'crashed'],
    order: (node) => `Restart ${node}`,
    infinitive: 'restart',
    title: 'restarted',
    did: 'was restarted',
    didHow: 'was restarted',
    help: 'stop a node gracefully and start it again',
    after: 'starting',
    leavesGroups: true,
    isFault: true,
  },
  wipe: {
    kind: 'node.wipe',
    allowedIn: ['stopped', 'crashed'],
    order: (node) => `Wipe the storage of ${node}`,
    infinitive: 'be wiped',
    title: 'wiped',
    did: 'was wiped',
    didHow: 'was wiped of its stored data',
    help: 'delete the stored data of a stopped node; shows what you lose and what other nodes still have',
    after: null,
    // A node has no process while it is wiped, so it has already left its Raft groups.
    leavesGroups: false,
    isFault: true,
  },
} as const satisfies Record<string, NodeOperation>;

export type NodeAction = keyof typeof NODE_OPERATIONS;
/** The name of a node action, as used for the timeline event and for the host's command. */
export type NodeOperationKind =
  `node.${'start' | 'stop' | 'kill' | 'pause' | 'resume' | 'lameDuck' | 'restart' | 'wipe'}`;

const BY_EVENT = new Map(
  Object.entries(NODE_OPERATIONS).flatMap(([action, act]): [string, NodeOperation][] => [
    [act.kind, act],
    // Replays of experiments name their events after the fault, such as `fault.node.lame-duck`, so map that name too.
    [`fault.node.${action}`, act],
  ]),
);

/** The action that an event of the timeline is about; `null` if it is about something else. */
export function operationOfEvent(eventKind: NodeOperationKind): NodeOperation;
export function operationOfEvent(eventKind: string): NodeOperation | null;
export function operationOfEvent(eventKind: string): NodeOperation | null {
  return BY_EVENT.get(eventKind) ?? null;
}

/** Whether the state allows the action. You cannot wipe a crashed node that is about to restart. */
export function isAllowed(action: NodeAction, state: NodeState): boolean {
  if (action === 'wipe' && state.at === 'crashed' && state.retryAt !== null) return false;
  const allowedIn: readonly NodeState['at'][] = NODE_OPERATIONS[action].allowedIn;
  return allowedIn.includes(state.at);
}

/** @throws JetlabError `node-wrong-state` */
export function requireAllowed(node: string, action: NodeAction, state: NodeState): void {
  if (isAllowed(action, state)) return;
  throw labError('node-wrong-state', { node, action: NODE_OPERATIONS[action].infinitive, state: state.at });
}
