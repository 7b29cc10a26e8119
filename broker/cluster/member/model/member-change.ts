import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { NodeName } from '../../lab/model/node.ts';

const since = z.number().describe('milliseconds since the epoch');

/** A change that adds or removes nodes of the cluster, or moves replicas or leaders between them. */
export const MemberChange = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('add') }),
  z.object({ kind: z.literal('evacuate'), node: NodeName }),
  z.object({ kind: z.literal('remove'), node: NodeName }),
  z.object({ kind: z.literal('replace'), node: NodeName }),
  /** Moves one replica of a stream with its consumers. Without `to`, the servers choose the node. */
  z.object({ kind: z.literal('move'), stream: z.string().min(1), from: NodeName, to: NodeName.optional() }),
  z.object({ kind: z.literal('balance') }),
]);
export type MemberChange = z.infer<typeof MemberChange>;

/** Names a stream or a consumer in any account. */
export const GroupName = z.object({
  /** The id in `raft.groups`: `stream/ORDERS`. A group of another account has a prefix: `SHOP:stream/ORDERS`. */
  id: z.string(),
  kind: z.enum(['stream', 'consumer']),
  label: z.string(),
  /** The id of the account; `null` for the lab's account for applications. */
  account: z.string().nullable(),
  stream: z.string(),
  consumer: z.string().nullable(),
});
export type GroupName = z.infer<typeof GroupName>;

/**
 * What a change will do to a stream or consumer. `from` and `candidates` are fields of `PlannedGroup`.
 *
 * - `moves`: the replica on `from` moves to one of the `candidates`.
 * - `fills`: the group has too few members, and gets a replica on the new node.
 * - `leads`: the only candidate becomes the leader in place of `from`.
 * - `too-few`: no node can take the replica, so the group is left with fewer members than it is configured for.
 * - `stays`: no node can take the replica, and it stays on `from`.
 * - `at-risk`: so many other members are down or empty that acked messages may exist only on `from`.
 * - `lost`: `from` has the only copy. A stream is recreated empty, and a consumer loses its progress.
 */
export const GroupOutcome = z.enum(['moves', 'fills', 'leads', 'too-few', 'stays', 'at-risk', 'lost']);
export type GroupOutcome = z.infer<typeof GroupOutcome>;

export const PlannedGroup = GroupName.extend({
  outcome: GroupOutcome,
  /** The configured number of replicas. */
  replicas: z.number().int(),
  /** The members before the change. */
  members: z.array(NodeName),
  from: NodeName.nullable(),
  /** The nodes that can get the replica or the leadership. If there are several, the servers choose. */
  candidates: z.array(NodeName),
  /**
   * The group's future members, as the servers have chosen them. Set only if the servers are already moving the group
   * off `from`.
   */
  chosen: z.array(NodeName).exactOptional(),
  /** The number of messages in the stream; `null` for a consumer, or if no running node knows it. */
  messages: z.number().nullable(),
  bytes: z.number().nullable(),
});
export type PlannedGroup = z.infer<typeof PlannedGroup>;

/** A request to the JetStream API, as an operator would send it. */
export const MemberRequest = z.object({
  subject: z.string(),
  body: z.record(z.string(), z.unknown()),
  /** `system`: only the system account may send it. `stream`: the account of the stream sends it. */
  account: z.enum(['system', 'stream']),
});
export type MemberRequest = z.infer<typeof MemberRequest>;

export const PlannedStep = z.object({
  /** Unique within one change. */
  id: z.string(),
  kind: z.enum(['start', 'exclude', 'evacuate', 'move', 'catch-up', 'step-down', 'remove', 'stop']),
  title: z.string(),
  request: MemberRequest.nullable(),
  /** The shell command that performs this step on a cluster that Jetlab does not run. */
  command: z.string().nullable(),
});
export type PlannedStep = z.infer<typeof PlannedStep>;

/** The preview of a change. */
export const MemberPlan = z.object({
  change: MemberChange,
  /** The node that joins in an `add` or a `replace`. */
  newNode: NodeName.nullable(),
  /** Whether the node that gives up its replicas is down, paused or cut off, so that nothing can be copied from it. */
  isGone: z.boolean(),
  nodesAfter: z.array(NodeName),
  /** Only the groups that the change affects. */
  groups: z.array(PlannedGroup),
  steps: z.array(PlannedStep),
  /** Sentences on what else the user should know, such as what an old server does differently. */
  notes: z.array(z.string()),
  /** The node name that the user must type to confirm a change that may lose data; `null` if no data is at risk. */
  confirm: z.string().nullable(),
  /** Why the change is not possible now; `null` if it is possible. If set, `groups` and `steps` are empty. */
  refusal: ErrorValue.nullable(),
});
export type MemberPlan = z.infer<typeof MemberPlan>;

export const MemberStep = PlannedStep.extend({
  /** `skipped`: the step turned out to be unnecessary, or an earlier one failed. */
  state: z.enum(['waiting', 'running', 'done', 'skipped', 'failed']),
  startedAt: since.nullable(),
  endedAt: since.nullable(),
  /** What Jetlab observed: "the meta group has n1, n2, n3, n4". */
  evidence: z.string(),
});
export type MemberStep = z.infer<typeof MemberStep>;

/** The stage of a replica move, as nats-server 2.15 and later report it in `cluster.desired.status`. */
export const ServerStatus = z.object({ type: z.string(), description: z.string() });
export type ServerStatus = z.infer<typeof ServerStatus>;

/** A replica that is being moved to another node. */
export const ReplicaMove = GroupName.extend({
  /** The node that gives up the replica; `null` if the group gains a member and loses none. */
  from: NodeName.nullable(),
  /** The node that gets the replica; `null` until the servers have chosen one, or if no node takes the replica. */
  to: NodeName.nullable(),
  state: z.enum(['waiting', 'moving', 'done']),
  status: ServerStatus.nullable(),
  /**
   * Every status of this move that Jetlab has seen, oldest first. Jetlab polls, so it can miss a short-lived status.
   */
  statuses: z.array(ServerStatus.extend({ at: since })),
  /** The progress of a stream's move: `messages` is the count on the node `to`, and `of` the count on the leader. */
  copied: z.object({ messages: z.number(), of: z.number() }).nullable(),
});
export type ReplicaMove = z.infer<typeof ReplicaMove>;

/** The members that are down, paused or cut off. This field is missing in old recordings. */
const absent = z.array(NodeName).exactOptional();

/** A group after the change, as its leader reports it. */
export const ResultGroup = GroupName.extend({
  replicas: z.number().int(),
  /** Empty if no running node has the group. */
  members: z.array(NodeName),
  absent,
  leader: NodeName.nullable(),
  /** For a stream: its last sequence before and after the change; `null` if no running node knew it. */
  lastSequence: z.object({ before: z.number().nullable(), after: z.number().nullable() }).nullable(),
  /** Whether the only copy was on a removed node, or the stream's last sequence went back. */
  isLost: z.boolean(),
  /**
   * Set if the change may have lost data of the group, and the servers' reports neither confirm nor rule out a loss.
   */
  isUnchecked: z.literal(true).exactOptional(),
});
export type ResultGroup = z.infer<typeof ResultGroup>;

/** What the servers report after a change, whether it was finished or not. */
export const MemberResult = z.object({
  /** The members that the meta leader lists; none if there is no meta leader. */
  meta: z.object({ leader: NodeName.nullable(), members: z.array(NodeName), absent }),
  groups: z.array(ResultGroup),
});
export type MemberResult = z.infer<typeof MemberResult>;

/** What happened to the messages that the load generator published during a change. */
export const LoadVerdict = z.object({
  stream: z.string(),
  /**
   * How many acked messages the verdict covers: all messages for which the load generator got an ack, except those
   * counted in `unchecked`.
   */
  acked: z.number().int(),
  /** How many of the `acked` messages are not in the stream at their sequence; `null` if Jetlab could not check. */
  missing: z.number().int().nullable(),
  /**
   * How many older acked messages were not checked, because a limit or a purge may have deleted them, because the
   * stream had lost them before the change, or because there were too many to read. Missing in old
   * recordings, whose verdict covers the newest 10,000 messages.
   */
  unchecked: z.number().int().exactOptional(),
  /**
   * The length, in milliseconds, of the longest period without an ack that overlaps the change. A period counts in full
   * even if it began before the change. 0 if no period was longer than 250 ms.
   */
  longestGapMs: z.number(),
  /**
   * Whether the load generator was still waiting for an ack when this verdict was made. If so, the real gap may be
   * longer than `longestGapMs`.
   */
  isWaiting: z.boolean().exactOptional(),
});
export type LoadVerdict = z.infer<typeof LoadVerdict>;

/** The state of a change of nodes or replicas that is in progress or has ended. */
export const MemberOperation = z.object({
  id: z.string(),
  plan: MemberPlan,
  state: z.enum(['running', 'done', 'failed']),
  startedAt: since,
  endedAt: since.nullable(),
  /** All steps of the plan, including those that have not begun. */
  steps: z.array(MemberStep),
  moves: z.array(ReplicaMove),
  /** `null` while the change runs. */
  result: MemberResult.nullable(),
  /** `null` while the change is in progress, or if the load generator was not running. */
  load: LoadVerdict.nullable(),
  error: ErrorValue.nullable(),
});
export type MemberOperation = z.infer<typeof MemberOperation>;
