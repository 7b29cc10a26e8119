import { z } from 'zod';
import { parseDuration, toMillis } from '#basics/text/duration.ts';
import { LONGEST_BOUND_MS } from '#broker/cluster/fault/model/fault-bound.ts';
import { LabFault, NodeAim } from '#broker/cluster/fault/model/fault.ts';
import { Trip } from '#broker/cluster/fault/model/trip.ts';
import { SiteName } from '#broker/cluster/lab/model/lab-shape.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { ServerVersion } from '#broker/cluster/server/model/server-version.ts';
import { SITUATION_IDS } from '#broker/observe/verdict/model/situations.ts';
import { VerdictWord } from './experiment-verdict.ts';

/** A duration as people write it, such as `500ms` or `2m`. Parsed to milliseconds. */
const Duration = z
  .string()
  .regex(/^\d+(\.\d+)?(ms|s|m|h)$/, 'write a duration with its unit, such as 500ms, 10s or 2m')
  .transform((text) => toMillis(parseDuration(text)))
  .describe('a length of time with its unit: 500ms, 10s, 2m');

const Name = z
  .string()
  .regex(/^[A-Za-z][A-Za-z0-9_-]{0,31}$/, 'write a name of letters, digits, - and _ that begins with a letter');

const Subject = z.string().min(1).max(200);

/**
 * The stream of the experiment. Jetlab creates it for the run and deletes it afterwards. Field names are those of
 * StreamConfig.
 */
const StreamSpec = z.strictObject({
  name: Name,
  subjects: z.array(Subject).min(1).max(16),
  num_replicas: z.number().int().min(1).max(5),
  storage: z.enum(['file', 'memory']).default('file'),
  /** The region of the stream, in a lab of several regions. */
  region: SiteName.optional(),
  duplicate_window: Duration.default(120_000),
  /**
   * When `max_msgs` or `max_bytes` is reached, the stream refuses new messages (`discard: new`). So these limits never
   * delete acked messages.
   */
  max_msgs: z.number().int().min(1).optional(),
  max_bytes: z.number().int().min(1_000).optional(),
});

const Permission = z.strictObject({
  allow: z.array(Subject).min(1).max(32).optional(),
  deny: z.array(Subject).min(1).max(32).optional(),
});

/** The permissions of a user. If a list is left out, the user may publish or subscribe to every subject. */
const Permissions = z.strictObject({ publish: Permission.optional(), subscribe: Permission.optional() });

/** A temporary user that exists only while the experiment runs. Jetlab chooses how it logs in. */
const UserSpec = z.strictObject({ name: Name, ...Permissions.shape });
export type UserSpec = z.infer<typeof UserSpec>;

export const PublisherSpec = z.strictObject({
  name: Name,
  /** The user that the client logs in as, one of `users`. If left out, the client has all permissions. */
  user: Name.optional(),
  /** The node that the client first connects to; any node by default. */
  node: NodeAim.optional(),
  /** `true`: the client reconnects only to `node`, even while that node is down. */
  stays: z.boolean().default(false),
  /** The subjects to publish to, in rotation. They have no wildcards. */
  subjects: z.array(Subject).min(1).max(16),
  /** Messages per second, as long as fewer than `window` messages wait for their ack. */
  rate: z.number().int().min(1).max(20_000),
  /** Payload bytes. */
  size: z.number().int().min(48).max(100_000).default(128),
  /** How many messages may wait for their ack. 1 is a synchronous publisher. */
  window: z.number().int().min(1).max(10_000).default(100),
  /** `own` gives each message a Nats-Msg-Id of its own. `none` sends no such header. */
  ids: z.enum(['own', 'none']).default('own'),
  retries: z.enum(['until-acked', 'never']).default('until-acked'),
  /** How long one publish attempt waits for the server's reply. */
  attempt: Duration.default(1_000),
  /** How long to retry a message. After that, it counts as indeterminate: it may or may not be stored. */
  patience: Duration.default(30_000),
  /** The longest time that this publisher may go without an ack. Overrides `limits.publishGap`. */
  publishGap: Duration.optional(),
});
export type PublisherSpec = z.infer<typeof PublisherSpec>;

/**
 * A durable pull consumer with one client. Field names are those of ConsumerConfig. The client uses explicit acks and
 * waits for their confirmation.
 */
export const ConsumerSpec = z.strictObject({
  name: Name,
  user: Name.optional(),
  node: NodeAim.optional(),
  stays: z.boolean().default(false),
  ack_wait: Duration.default(5_000),
  max_deliver: z.number().int().min(-1).max(100).default(-1),
  max_ack_pending: z.number().int().min(1).max(10_000).default(200),
  num_replicas: z.number().int().min(1).max(5).optional(),
});
export type ConsumerSpec = z.infer<typeof ConsumerSpec>;

/** A deliberate misbehaviour of one of the experiment's clients. It lasts until it is cleared. */
export const ClientFault = z.discriminatedUnion('kind', [
  /** The client fetches messages and never acks or naks them. */
  z.strictObject({ kind: z.literal('consumer.silent'), consumer: Name }),
  /** Naks every message. */
  z.strictObject({ kind: z.literal('consumer.nak'), consumer: Name }),
  /** The client loses its connection once it has `holding` unacked messages. Another client replaces it. */
  z.strictObject({ kind: z.literal('consumer.crash'), consumer: Name, holding: z.number().int().min(1).max(1_000) }),
  /** The client works on each message for the duration `work` before it acks. */
  z.strictObject({ kind: z.literal('consumer.slow'), consumer: Name, work: Duration }),
  /** The client always fails on one message: the next one that arrives after the fault begins. */
  z.strictObject({ kind: z.literal('consumer.poison'), consumer: Name }),
  /** Publishes new messages that reuse the Nats-Msg-Id of the first acked messages. */
  z.strictObject({ kind: z.literal('publisher.repeat'), publisher: Name, count: z.number().int().min(1).max(1_000) }),
]);
export type ClientFault = z.infer<typeof ClientFault>;

/** A change to the servers' login settings while the clients are running. It lasts until it is cleared. */
export const LoginChange = z.discriminatedUnion('kind', [
  /** Changes this user's password on the servers. The user's clients keep the old password. */
  z.strictObject({ kind: z.literal('login.password'), user: Name }),
  /** Replaces the user's permissions with the ones given here. */
  z.strictObject({ kind: z.literal('login.permissions'), user: Name, ...Permissions.shape }),
  /** The servers get a certificate of an authority that no client trusts. */
  z.strictObject({ kind: z.literal('login.certificate') }),
]);
export type LoginChange = z.infer<typeof LoginChange>;

/**
 * The conditions that a step of an experiment can wait for or assert.
 *
 * - `steady`: for 2 s every publisher has had acks without interruption, and every replica is up to date.
 * - `publishing`: every publisher has had an ack for a message since the step began.
 * - `silent`: no publisher has had an ack for 2 s.
 * - `leader`, `no-leader`: the stream's nodes report a leader, or none.
 * - `new-leader`: the stream's leader has changed since the load became steady.
 * - `whole`: every replica has the messages that the leader had a moment ago, according to the replica's own node.
 */
export const Condition = z.union(
  [
    z.enum(['steady', 'publishing', 'silent', 'leader', 'new-leader', 'no-leader', 'whole']),
    z.strictObject({ publisher: Name, is: z.enum(['publishing', 'silent']) }),
    /**
     * `idle`: no message waits for delivery or for an ack. `gave-up`: the server reported a message that reached
     * max_deliver.
     */
    z.strictObject({ consumer: Name, is: z.enum(['idle', 'gave-up', 'consuming']) }),
    z.strictObject({ consumer: Name, redeliveries: z.number().int().min(1) }),
    z.strictObject({ node: NodeAim, is: z.enum(['ready', 'down']) }),
    /** Whether this node is the leader of the stream. */
    z.strictObject({ leader: NodeName, is: z.enum(['leading', 'not-leading']) }),
    /**
     * Waits for a fault. `fault` is the id of the step that injected it. `proved`: it took effect. `over`: it has ended
     * by itself.
     */
    z.strictObject({ fault: Name, is: z.enum(['proved', 'over']) }),
  ],
  'a condition: steady, publishing, silent, leader, new-leader, no-leader, whole, or one of a publisher, consumer or node',
);
export type Condition = z.infer<typeof Condition>;

const bound = Duration.refine((ms) => ms >= 1_000 && ms <= LONGEST_BOUND_MS, 'from 1s to 10m');

/** A fault that a step can inject. For a trip, `program` names one of the experiment's publishers or consumers. */
export const StepFault = z.discriminatedUnion('kind', [...LabFault.options, ...Trip.options]);
export type StepFault = z.infer<typeof StepFault>;

/**
 * Selects a node by its name or role, or as the node that an earlier fault hit. `fault` is the id of the step that
 * injected that fault.
 */
const MemberAim = z.union([NodeAim, z.strictObject({ fault: Name })]);
export type MemberAim = z.infer<typeof MemberAim>;

/**
 * A step that adds, removes or replaces nodes, or moves replicas or leaders, like `jetlab node`. The step waits until
 * the change is complete. It is refused if a stream other than the experiment's would lose data or replicas.
 */
const MemberStep = z.discriminatedUnion('do', [
  z.strictObject({ do: z.enum(['node.add', 'leaders.balance']) }),
  z.strictObject({ do: z.enum(['node.evacuate', 'node.remove', 'node.replace']), node: MemberAim }),
  /** Moves one replica of the experiment's stream. */
  z.strictObject({ do: z.literal('replica.move'), from: MemberAim, to: MemberAim.optional() }),
]);
export type MemberStep = z.infer<typeof MemberStep>;

export const ExperimentStep = z.discriminatedUnion('do', [
  z.strictObject({ do: z.literal('wait'), for: Condition, within: Duration }),
  /** Waits for a fixed time, or for a random time between `from` and `to` that the experiment's seed determines. */
  z.strictObject({
    do: z.literal('pause'),
    for: z.union([Duration, z.strictObject({ from: Duration, to: Duration })]),
  }),
  /** `id` names this fault for later steps. */
  z.strictObject({ do: z.literal('inject'), id: Name, fault: StepFault, bound: bound.optional() }),
  /**
   * Puts a publisher or consumer through one of the situations of `jetlab try`. The situation must consist of a single
   * fault. A situation with a duration ends by itself.
   */
  z.strictObject({
    do: z.literal('situation'),
    id: Name,
    situation: z
      .enum(SITUATION_IDS)
      .exclude(['steady', 'crash', 'two-instances', 'holder-stalled', 'node-killed', 'jetstream-gone']),
    client: Name,
  }),
  z.strictObject({ do: z.literal('misbehave'), id: Name, client: ClientFault }),
  z.strictObject({ do: z.literal('change'), id: Name, login: LoginChange }),
  ...MemberStep.options,
  z.strictObject({ do: z.literal('heal'), id: Name }),
  z.strictObject({ do: z.literal('assert'), that: Condition }),
]);
export type ExperimentStep = z.infer<typeof ExperimentStep>;

/** Whether a step changes the members of the lab. */
export function isMemberStep(step: { do: string }): step is MemberStep {
  return /^(?:node|replica|leaders)\./.test(step.do);
}

/** The YAML file of an experiment. */
export const ExperimentFile = z.strictObject({
  name: z.string().min(1).max(80),
  hypothesis: z.string().min(1),
  explanation: z.string().default(''),
  /** Seeds the experiment's random choices, such as the length of a pause, so that a run can be repeated. */
  seed: z.number().int().min(0).max(0xffff_ffff).default(1),
  /** The verdict that this experiment is known to produce. It does not affect how a run is judged. */
  expect: z
    .strictObject({ verdict: VerdictWord, violated: z.array(z.string()).default([]) })
    .default({ verdict: 'pass', violated: [] }),
  /**
   * The kind of lab that the experiment needs, as an argument of `jetlab resize`. By default, any lab with enough
   * nodes.
   */
  lab: z.enum(['regions', 'edge']).optional(),
  /**
   * The nats-server version for this run. The nodes restart with it before the stream is created, and return to their
   * own version after the run.
   */
  servers: ServerVersion.optional(),
  /** Users that exist only for the run, in addition to the users of the lab. */
  users: z.array(UserSpec).max(8).default([]),
  stream: StreamSpec,
  publishers: z.array(PublisherSpec).min(1).max(16),
  consumers: z.array(ConsumerSpec).max(8).default([]),
  steps: z.array(ExperimentStep).min(1).max(60),
  /**
   * The longest acceptable durations, such as the time without an ack. A duration that has no limit here does not
   * affect the verdict.
   */
  limits: z
    .strictObject({ publishGap: Duration.optional(), recovery: Duration.optional(), whole: Duration.optional() })
    .default({}),
});
export type ExperimentFile = z.infer<typeof ExperimentFile>;
