import { z } from 'zod';
import { NodeState } from '#broker/cluster/lab/model/node.ts';
import { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import { Varz } from '#broker/cluster/monitor/model/varz.ts';
import { RaftGroup, RaftMember } from '#broker/cluster/raft/model/raft.ts';
import { StreamActivity } from '#broker/observe/call/model/activity.ts';
import { LogOverview } from '#broker/observe/call/model/call-log.ts';
import { UnusedChunks } from '#features/object/model/unused-chunks.ts';
import { HealthFinding } from './report.ts';

/** A Raft group whose nodes can have any name, as servers outside the lab do. */
const Group = RaftGroup.extend({
  leader: z.string().nullable(),
  /** The group's account, if the system account has reported it. */
  account: z.string().nullable().optional(),
  /** Set for a stream of the lab whose last replica was on a removed node. */
  isStranded: z.literal(true).optional(),
  members: z.array(RaftMember.extend({ node: z.string() })),
});

/** A client connection that is, or was, too slow. */
const SlowClient = z.object({
  cid: z.number(),
  name: z.string().nullable(),
  /** Bytes that wait to be sent to the client; `null` if its server has closed the connection. */
  pending: z.number().nullable(),
  /** When the server closed the connection, in milliseconds since the epoch. */
  closedAt: z.number().nullable(),
});

const NodeSnapshot = z.object({
  name: z.string(),
  /** The node's `/varz`; `null` if it did not respond, or Jetlab may not query it. */
  varz: Varz.nullable(),
  jsz: Jsz.nullable(),
  /**
   * Whether this entry is not a server. For a remote login without the system account, one such entry combines the
   * reports of all the account's stream leaders in its `jsz`.
   */
  isOfLeaders: z.boolean(),
  /** The answer of `/healthz`. `reason` is the server's own text. */
  health: z.object({ ok: z.boolean(), reason: z.string().nullable() }).nullable(),
  /** The servers to which this node has a route. */
  routes: z.array(z.string()).nullable(),
  slow: z.array(SlowClient).nullable(),
  /**
   * `leafs` has the names of the node's leaf nodes, and `gateways` the names of the clusters behind its gateways. Each
   * is `null` if it was not requested.
   */
  leafs: z.array(z.string()).nullable(),
  gateways: z.array(z.string()).nullable(),
  /** The state of the node's process; `null` unless Jetlab runs the node. */
  process: NodeState.nullable(),
  /** The member that this node of the lab was started to replace, until that member is removed. */
  replacing: z.string().optional(),
  /** The address of the lab's network listener, while it is open. */
  openOn: z.string().optional(),
});
export type NodeSnapshot = z.infer<typeof NodeSnapshot>;

/** A few counters from an earlier snapshot, for checks that look at changes. */
export const Earlier = z.object({
  at: z.number(),
  /** `slow_consumers` by node. */
  slow: z.record(z.string(), z.number()),
  /** `num_pending` by the id of the consumer's group. */
  pending: z.record(z.string(), z.number()),
  /**
   * For each work queue: its `first_seq`, and when its leader reported it. Missing in snapshot files from older
   * versions.
   */
  oldest: z.record(z.string(), z.object({ seq: z.number(), at: z.number() })).optional(),
});
export type Earlier = z.infer<typeof Earlier>;

/** A condition that a check has detected. It becomes a finding when it has lasted long enough. */
export const Standing = HealthFinding.extend({ seenAt: z.number() });
export type Standing = z.infer<typeof Standing>;

/**
 * What the servers of a cluster reported at one moment. The health checks read nothing else, so a saved snapshot can be
 * checked anywhere.
 */
export const ClusterSnapshot = z.object({
  /** When the snapshot was taken, in milliseconds since the epoch. */
  at: z.number(),
  nodes: z.array(NodeSnapshot),
  groups: z.array(Group),
  /** The usage and limits of the account; `null` if they were not requested. */
  account: z.array(z.object({ of: z.string(), used: z.number(), most: z.number().nullable() })).nullable(),
  /**
   * Present only if the nodes are remote servers that were read with the system account. It names the account whose
   * streams Jetlab's login can manage, and is `null` if there is none.
   */
  ownAccount: z.string().nullable().optional(),
  /** The version of the servers, if it is known. */
  version: z.string().optional(),
  /**
   * The chunks that belong to no object, for each object store in which they were counted. The key is the name of the
   * store's stream.
   */
  unusedChunks: z.record(z.string(), UnusedChunks).optional(),
  /** The programs in the call log, and their mistakes. Only the lab has one. */
  calls: LogOverview.pick({ isOn: true, programs: true, mistakes: true }).optional(),
  /** What the call log has seen of the consumers with unfinished messages. */
  activity: z.array(StreamActivity).optional(),
  earlier: Earlier.nullable(),
  /** The poll interval in milliseconds. Remote servers are polled less often. */
  apartMs: z.number().optional(),
  standing: z.array(Standing),
});
export type ClusterSnapshot = z.infer<typeof ClusterSnapshot>;
export type Group = ClusterSnapshot['groups'][number];
