import { z } from 'zod';
import { SiteName } from '../../lab/model/lab-shape.ts';
import { Actor, NodeName } from '../../lab/model/node.ts';
import { ServerVersion } from '../../server/model/server-version.ts';
import { Trip } from './trip.ts';

/**
 * Selects the node that a fault hits. A role such as `leader` is resolved to a node once, when the fault begins; the
 * fault stays on that node if the role moves. `group` is a Raft group's id: `meta`, `stream/ORDERS`,
 * `consumer/ORDERS/billing`. `follower` is the first up-to-date follower by name. `load-client` is the node that
 * Jetlab's load generator is connected to.
 */
export const NodeAim = z.discriminatedUnion('by', [
  z.object({ by: z.literal('node'), node: NodeName }),
  z.object({ by: z.literal('leader'), group: z.string().min(1) }),
  z.object({ by: z.literal('follower'), group: z.string().min(1) }),
  z.object({ by: z.literal('meta-leader') }),
  z.object({ by: z.literal('load-client') }),
]);
export type NodeAim = z.infer<typeof NodeAim>;

/**
 * Selects the connections that a fault hits. Each form also defines which direction is `forward`:
 *
 * - `from`, `to`: between two nodes; forward is from `from` to `to`.
 * - `client`: between applications and a node; forward is towards the node.
 * - `around`: all routes of a node; forward is away from the node.
 * - `site`: between a site and all other sites; forward is away from the site.
 * - `from`, `site`: between a node and another site; forward is away from the node.
 */
export const LinkAim = z.union([
  z.strictObject({ from: NodeAim, to: NodeAim }),
  z.strictObject({ client: NodeAim }),
  z.strictObject({ around: NodeAim }),
  z.strictObject({ site: SiteName }),
  z.strictObject({ from: NodeAim, site: SiteName }),
]);
export type LinkAim = z.infer<typeof LinkAim>;

export const FaultDirection = z.enum(['both', 'forward', 'backward']);
export type FaultDirection = z.infer<typeof FaultDirection>;

const seed = z.number().int().min(0).max(0xffff_ffff);
const aim = NodeAim;
const link = LinkAim;
const direction = FaultDirection.default('both');
const aims = z.array(NodeAim).min(1).max(9);
/** If set, the nodes restart with this nats-server version, and keep it until the lab stops. */
const version = ServerVersion.optional();

/**
 * The faults that break the lab's nodes, links and disks. Fields ending in `Ms` are milliseconds; a delay on a link
 * applies to one direction, not to the round trip. Fields ending in `Bytes` are bytes.
 */
export const LabFault = z.discriminatedUnion('kind', [
  /** SIGKILL. */
  z.object({ kind: z.literal('node.kill'), aim }),
  /** A graceful stop: the server first transfers its Raft leaderships to other nodes. Not available on Windows. */
  z.object({ kind: z.literal('node.stop'), aim }),
  /** SIGSTOP: the process keeps its sockets and does nothing. Not on Windows. */
  z.object({ kind: z.literal('node.pause'), aim }),
  /**
   * Lame duck mode: the server moves its clients and Raft leaderships to other nodes, then exits. Not available on
   * Windows.
   */
  z.object({ kind: z.literal('node.lame-duck'), aim }),
  z.object({ kind: z.literal('node.restart'), aim, version }),
  /** SIGKILL of every node at once. */
  z.object({ kind: z.literal('cluster.kill-all') }),
  /** Restarts the nodes one by one, each when the previous node is ready. */
  z.object({ kind: z.literal('cluster.rolling-restart'), version }),

  /** Resets all open connections of the link, and every new one. */
  z.object({ kind: z.literal('link.cut'), link }),
  /** Connections stay open but no data passes, and new ones get no answer. */
  z.object({ kind: z.literal('link.black-hole'), link }),
  /**
   * Holds back the data that flows in one direction. The other direction still works, until the connection closes after
   * a while.
   */
  z.object({ kind: z.literal('link.hold'), link, direction: z.enum(['forward', 'backward']) }),
  z.object({
    kind: z.literal('link.latency'),
    link,
    direction,
    ms: z.number().min(1).max(10_000),
    /**
     * Each chunk of data is delayed by between ms - jitterMs and ms + jitterMs. The order of the chunks never changes.
     */
    jitterMs: z.number().min(0).max(10_000).default(0),
    seed: seed.default(1),
  }),
  z.object({
    kind: z.literal('link.bandwidth'),
    link,
    direction,
    bytesPerSecond: z.number().int().min(1_000).max(1_000_000_000),
  }),
  /** When one side closes a connection, the other side sees the close only after `delayMs`. */
  z.object({ kind: z.literal('link.slow-close'), link, delayMs: z.number().int().min(1).max(60_000) }),
  /** Bytes pass in pieces of at most `maxBytes`, one every `delayMs`. */
  z.object({
    kind: z.literal('link.slice'),
    link,
    direction,
    maxBytes: z.number().int().min(1).max(65_536),
    delayMs: z.number().int().min(1).max(1_000),
  }),

  /**
   * Splits the cluster into groups of nodes, so that no group can reach another. The nodes that are not listed form one
   * more group, so `[[n1]]` isolates n1.
   */
  z.object({
    kind: z.literal('split'),
    groups: z.array(aims).min(1).max(9),
    how: z.enum(['cut', 'black-hole']).default('cut'),
  }),
  /** Every node can reach only the node `hub`. The links between all other pairs of nodes are broken. */
  z.object({ kind: z.literal('split.hub'), hub: aim, how: z.enum(['cut', 'black-hole']).default('cut') }),

  /**
   * Deletes all stored data of the node. Like every fault that changes stored data, it is allowed only while the node
   * has no process.
   */
  z.object({ kind: z.literal('storage.wipe'), aim }),
  /**
   * Restarts the node with a small max_file. This is a limit of the server, not a full disk. The end of the fault
   * restarts the node without the limit.
   */
  z.object({ kind: z.literal('storage.limit'), aim, maxFileBytes: z.number().int().min(1_000_000) }),
  /**
   * Damages one block file of the stream. The seed decides the file and, for `flip` and `truncate`, the offset. Jetlab
   * reports what it chose.
   */
  z.object({
    kind: z.literal('storage.damage'),
    aim,
    stream: z.string().min(1),
    how: z.enum(['flip', 'truncate', 'delete']),
    seed: seed.default(1),
  }),
  /**
   * Copies the disks of several nodes at the same moment, for a later `storage.roll-back`. Pauses running nodes during
   * the copy.
   */
  z.object({ kind: z.literal('storage.copy'), aims }),
  /**
   * Restores the copy that `storage.copy` made, to simulate a power loss. Everything written after the copy is lost.
   */
  z.object({ kind: z.literal('storage.roll-back'), aims }),

  /** Asks the leader of a group to step down, in favour of `preferred` if given. */
  z.object({ kind: z.literal('leader.step-down'), group: z.string().min(1), preferred: NodeName.optional() }),
]);
export type LabFault = z.infer<typeof LabFault>;

/** Name of a stream or consumer: a single token, so that it cannot change the subject of a request. */
const assetName = z
  .string()
  .max(255)
  .regex(/^[^\s.*>/\\]+$/, 'a name without blanks, dots, wildcards and slashes');
/** The consumer that the fault acts on. It must exist: the fault does not create it. */
const consumer = { stream: assetName, consumer: assetName };

/**
 * A fault that adds a misbehaving client to an existing consumer. When the fault ends, the client naks its unacked
 * messages, so that other clients get them.
 */
export const ConsumerFault = z.discriminatedUnion('kind', [
  /** The added client fetches messages and never acks or naks them. */
  z.object({ kind: z.literal('consumer.silent'), ...consumer }),
  /** Naks every message. */
  z.object({ kind: z.literal('consumer.nak'), ...consumer }),
  /**
   * The added client fetches a batch, and then Jetlab kills its process. Other clients get those messages after
   * ack_wait.
   */
  z.object({
    kind: z.literal('consumer.crash'),
    ...consumer,
    holding: z.number().int().min(1).max(1_000).default(10),
  }),
  /** Acks each message after `workMs`. That is longer than ack_wait, so the server redelivers it first. */
  z.object({
    kind: z.literal('consumer.slow'),
    ...consumer,
    /** How long the client works on each message. By default, 1.5 times ack_wait. */
    workMs: z.number().int().min(1).max(3_600_000).optional(),
  }),
  /**
   * Publishes one message that is marked as poison. The added client always naks that message and acks all others.
   * Jetlab deletes the message when the fault ends.
   */
  z.object({
    kind: z.literal('consumer.poison'),
    ...consumer,
    /** The subject of the marked message, without wildcards. By default, a subject that the consumer receives. */
    subject: z.string().min(1).max(255).optional(),
  }),
]);
export type ConsumerFault = z.infer<typeof ConsumerFault>;

export const FaultRecipe = z.discriminatedUnion('kind', [
  ...LabFault.options,
  ...ConsumerFault.options,
  ...Trip.options,
]);
export type FaultRecipe = z.infer<typeof FaultRecipe>;
export type FaultKind = FaultRecipe['kind'];

/**
 * Whether a fault took effect. It is `proved` only if the servers, the operating system or a measurement confirm it.
 * `evidence` says what Jetlab observed.
 */
export const FaultProof = z.object({
  state: z.enum(['pending', 'proved', 'unproved']),
  evidence: z.string(),
  at: z.number().nullable(),
  /** Time from the start of the fault to the proof. */
  tookMs: z.number().nullable(),
});
export type FaultProof = z.infer<typeof FaultProof>;

/** A fault that was injected: what it hit, when it began and ended, and whether it took effect. */
export const Injection = z.object({
  id: z.string(),
  recipe: FaultRecipe,
  /** A few words: "n1-n2 cut", "n3 paused". */
  title: z.string(),
  /** The names of the nodes, links or consumers that the fault hit: `n1`, `n1-n2`, `client-n3`, `ORDERS/billing`. */
  resolved: z.array(z.string()),
  /** Every affected node: both ends of a link, none for a consumer. */
  nodes: z.array(NodeName),
  by: Actor,
  startedAt: z.number(),
  /** The fault ends by itself this many milliseconds after its start; `null` for a fault that cannot be cleared. */
  boundMs: z.number().nullable(),
  proof: FaultProof,
  /** When the fault ended; `null` while it is active. */
  endedAt: z.number().nullable(),
  /**
   * What ended the fault. `bound`: `boundMs` has elapsed. `lab`: the affected node is running again, or the lab has
   * stopped.
   */
  endedBy: z.enum(['you', 'bound', 'clear-all', 'replaced', 'lab']).nullable(),
  /**
   * The proof that the lab has recovered from the fault, based on what servers and links report. `null` while the fault
   * is active, or if there is nothing to recover from. Jetlab keeps checking for the recovery while other faults are
   * active, because those faults can delay it.
   */
  healed: FaultProof.nullable().default(null),
  /**
   * `heals`: the user can clear the fault. `one-way`: the fault cannot be cleared, and ends when the nodes are running
   * again.
   */
  undo: z.enum(['heals', 'one-way']),
  /** Details, such as the damaged file, the offset and the bytes. */
  facts: z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()])),
});
export type Injection = z.infer<typeof Injection>;
