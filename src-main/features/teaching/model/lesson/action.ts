import { z } from 'zod';
import { parseDuration, toMillis } from '#basics/text/duration.ts';
import { SiteName } from '#broker/cluster/lab/model/lab-shape.ts';
import { ServerVersion } from '#broker/cluster/server/model/server-version.ts';
import { Condition } from './condition.ts';
import {
  BoxName,
  BoxRef,
  GroupRef,
  LabBucket,
  LabConsumer,
  LabKey,
  LabLiteral,
  LabStream,
  LabSubject,
  LabTarget,
  NodeRef,
  ValueName,
} from './names.ts';
import { SampleName } from './samples.ts';

/** A duration with its unit, of at most two minutes. It is parsed to milliseconds. */
const Duration = z
  .string()
  .regex(/^\d+(\.\d+)?(ms|s|m)$/, 'write a duration with its unit, such as 500ms, 10s or 2m')
  .transform((text) => toMillis(parseDuration(text)))
  .refine((ms) => ms <= 120_000, 'two minutes at most')
  .describe('a length of time with its unit: 500ms, 10s, 2m');

const stream = LabStream;
const consumer = LabConsumer;
const replicas = z.number().int().min(1).max(3).default(3);
const text = z.string().max(2_000);
const queue = z.string().regex(/^[a-z][a-z0-9-]{0,31}$/, 'a queue group: small letters, digits and -');
const node = NodeRef;

/** The settings of a load: messages that Jetlab publishes to a stream at a constant rate. */
export const LessonLoad = z.strictObject({
  stream,
  subjects: z.array(LabLiteral).min(1).max(8),
  rate: z.number().int().min(1).max(500).default(100),
  size: z.number().int().min(0).max(10_000).default(128),
  node: node.optional(),
});

/** An editing gesture on the designer's canvas that a lesson can perform, such as adding a box. */
const Gesture = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('add'), box: z.enum(['service', 'reader', 'subject', 'stream']), name: BoxName }),
  z.strictObject({ kind: z.literal('connect'), from: BoxRef, to: BoxRef }),
  z.strictObject({ kind: z.literal('declare-critical'), subject: BoxName }),
  z.strictObject({ kind: z.literal('read-through-consumer'), subject: BoxName, service: BoxName }),
]);

/** How a lesson replies to a delivered message: a kind of ack, or `none` for no reply. */
const Answer = z.enum(['ack', 'double-ack', 'nak', 'progress', 'term', 'none']);

/**
 * Every action that a lesson can perform on the lab, in its preparation or when the learner chooses "do it for me". The
 * streams, buckets and subjects in an action must have the prefixes reserved for lessons (see names.ts). An action that
 * creates something leaves it unchanged if it already exists, so the action can be repeated.
 */
export const LessonAction = z.discriminatedUnion('do', [
  z.strictObject({
    do: z.literal('stream.create'),
    stream,
    subjects: z.array(LabSubject).min(1).max(8),
    replicas,
    /** The stream's region, in a lab of several regions. */
    region: SiteName.optional(),
    storage: z.enum(['file', 'memory']).default('file'),
    retention: z.enum(['limits', 'interest', 'workqueue']).default('limits'),
    discard: z.enum(['old', 'new']).default('old'),
    max_msgs: z.number().int().min(1).max(100_000).optional(),
    max_msgs_per_subject: z.number().int().min(1).max(100_000).optional(),
    max_age: Duration.optional(),
    duplicate_window: Duration.optional(),
  }),
  /** Changes the number of replicas of a stream. */
  z.strictObject({ do: z.literal('stream.scale'), stream, replicas: z.number().int().min(1).max(3) }),
  z.strictObject({ do: z.literal('stream.remove'), stream }),
  z.strictObject({ do: z.literal('stream.purge'), stream }),
  z.strictObject({
    do: z.literal('consumer.create'),
    stream,
    consumer,
    /** `false`: the server deletes the consumer when no client uses it for `inactive_threshold`. */
    durable: z.boolean().default(true),
    inactive_threshold: Duration.default(5_000),
    filter: LabSubject.optional(),
    ack: z.enum(['explicit', 'all', 'none']).default('explicit'),
    ack_wait: Duration.default(30_000),
    max_deliver: z.number().int().min(-1).max(100).default(-1),
    max_ack_pending: z.number().int().min(1).max(10_000).optional(),
    deliver: z.enum(['all', 'new', 'last', 'from-sequence', 'from-time']).default('all'),
    /** The start sequence, for the deliver policy `from-sequence`. */
    sequence: z.number().int().min(1).optional(),
    /** The start time, for the deliver policy `from-time`: the name of a measured `clock` value. */
    time: ValueName.optional(),
  }),
  z.strictObject({ do: z.literal('consumer.remove'), stream, consumer }),
  /** Pauses the consumer for an hour, which is longer than a lesson. */
  z.strictObject({ do: z.literal('consumer.pause'), stream, consumer }),
  z.strictObject({ do: z.literal('consumer.resume'), stream, consumer }),
  /** Pulls messages from a consumer, and replies to each with an ack, a nak or the like. */
  z.strictObject({
    do: z.literal('pull'),
    stream,
    consumer,
    count: z.number().int().min(1).max(50).default(1),
    answer: Answer.default('ack'),
    delay: Duration.optional(),
    /** Whether to continue if there are fewer messages than requested. */
    fewer: z.boolean().default(false),
  }),
  /** Replies with an ack, a nak or the like to the pulled messages that have no reply yet. */
  z.strictObject({ do: z.literal('answer'), stream, consumer, answer: Answer, delay: Duration.optional() }),
  z.strictObject({
    do: z.literal('publish'),
    subject: LabLiteral,
    /** `{{n}}` is the number of the message, from 1. */
    body: text.default('message {{n}}'),
    count: z.number().int().min(1).max(500).default(1),
    /** `core` does not wait for an ack. `request` waits for the answer of a service. */
    how: z.enum(['jetstream', 'core', 'request']).default('jetstream'),
    id: z.string().max(64).optional(),
    /** Whether the lesson expects the server to refuse the publish. */
    refused: z.boolean().default(false),
    /** How long to wait for the ack of each message. */
    timeout: Duration.default(5_000),
  }),
  /** Subscribes to a subject, with several plain subscribers or with several members of a queue group. */
  z.strictObject({
    do: z.literal('listen'),
    subject: LabSubject,
    members: z.number().int().min(1).max(8).default(1),
    queue: queue.optional(),
    /** Answers each request with this text, as a service does. */
    answers: text.min(1).optional(),
  }),
  /** Ends all subscriptions of the lesson. */
  z.strictObject({ do: z.literal('silence') }),
  /** Adds a subject mapping to the account. The weights are percentages. */
  z.strictObject({
    do: z.literal('subject.map'),
    subject: LabSubject,
    to: z
      .array(z.strictObject({ subject: LabTarget, weight: z.number().int().min(1).max(100).optional() }))
      .min(1)
      .max(8),
  }),
  z.strictObject({ do: z.literal('load.start'), ...LessonLoad.shape }),
  z.strictObject({ do: z.literal('load.stop') }),
  z.strictObject({
    do: z.literal('bucket.create'),
    bucket: LabBucket,
    history: z.number().int().min(1).max(64).default(5),
    /** The time after which the server removes a value from the bucket. */
    ttl: Duration.optional(),
    replicas,
  }),
  z.strictObject({
    do: z.literal('key.put'),
    bucket: LabBucket,
    key: LabKey,
    value: text,
    /**
     * A condition for the write. `absent`: the key must not exist. `{ revision: NAME }`: the key must still have the
     * revision that the lesson has measured as NAME.
     */
    only: z.union([z.literal('absent'), z.strictObject({ revision: ValueName })]).optional(),
    /** Whether the lesson expects the server to refuse the write. */
    refused: z.boolean().default(false),
  }),
  z.strictObject({ do: z.literal('key.delete'), bucket: LabBucket, key: LabKey }),
  z.strictObject({
    do: z.enum(['node.kill', 'node.stop', 'node.start', 'node.pause', 'node.resume']),
    node,
  }),
  /** Restarts a node. With `version`, the node runs that nats-server until the lesson ends. */
  z.strictObject({ do: z.literal('node.restart'), node, version: ServerVersion.optional() }),
  /**
   * Deletes all stored data of a stopped node. Refused if the node has the only copy of a stream that does not belong
   * to the lesson.
   */
  z.strictObject({ do: z.literal('node.wipe'), node }),
  /** Adds a node. With `upTo`, only if the lab has fewer nodes, so that the action can be repeated. */
  z.strictObject({ do: z.literal('node.add'), upTo: z.number().int().min(3).max(6).optional() }),
  /**
   * Evacuates, removes or replaces a node, as `jetlab node` does. Refused if a stream outside the lesson would lose
   * data or replicas. After the lesson the lab has as many nodes as before.
   */
  z.strictObject({ do: z.enum(['node.evacuate', 'node.remove', 'node.replace']), node }),
  z.strictObject({ do: z.literal('replica.move'), stream, from: node, to: node.optional() }),
  /**
   * Moves an R1 stream to a node that the lesson can safely destroy, because all of the user's data on that node also
   * has a replica elsewhere. With `before: evacuation`, any node qualifies to which none of the user's streams is
   * pinned. Refused if there is no such node.
   */
  z.strictObject({ do: z.literal('replica.setApart'), stream, before: z.literal('evacuation').optional() }),
  z.strictObject({ do: z.literal('leaders.balance') }),
  /** Starts every node that is down, and waits until all are ready. */
  z.strictObject({ do: z.literal('nodes.start') }),
  z.strictObject({ do: z.literal('leader.stepDown'), group: GroupRef, to: node.optional() }),
  /** Cuts a node off from the others and, with `clients`, from applications. */
  z.strictObject({ do: z.literal('isolate'), node, clients: z.boolean().default(false) }),
  z.strictObject({ do: z.literal('delay'), node, ms: z.number().int().min(1).max(2_000) }),
  /** Cuts a region or an edge off from the other sites. */
  z.strictObject({ do: z.literal('site.cut'), site: SiteName }),
  /** Creates a copy of the stream in another region, which keeps receiving the stream's messages. */
  z.strictObject({ do: z.literal('copy.create'), stream, region: SiteName, copy: LabStream }),
  /**
   * `copy.takeOver` makes the copy replace the original stream. `copy.bringOver` then adds the messages that only the
   * original has.
   */
  z.strictObject({ do: z.enum(['copy.takeOver', 'copy.bringOver']), copy: LabStream }),
  z.strictObject({ do: z.literal('rolling-restart'), version: ServerVersion.optional() }),
  z.strictObject({ do: z.literal('faults.clear') }),
  /**
   * Starts a sample program that comes with Jetlab. It uses the streams LAB_ORDERS and LAB_INVOICES, and the consumer
   * `billing`. The programs `holder-a` and `holder-b` use the buckets LAB_locks and LAB_prices.
   */
  z.strictObject({ do: z.literal('program.start'), program: SampleName }),
  z.strictObject({ do: z.literal('program.kill'), program: SampleName }),
  /** Lets the program `holder-a` continue. It freezes itself while it handles a message on `lab.price.slow`. */
  z.strictObject({ do: z.literal('program.resume'), program: z.literal('holder-a') }),
  /**
   * Injects a fault, such as a lost ack, for one message of a sample program, as `jetlab try` does. The lesson
   * continues once the fault has hit a message.
   */
  z.strictObject({
    do: z.literal('situation'),
    situation: z.enum(['publish-lost', 'ack-lost', 'ack-late', 'delivery-lost', 'redelivery', 'cut', 'crash']),
    program: SampleName,
    /** Publishes one message on this subject once the fault is armed, so that a worker has something to do. */
    publish: LabLiteral.optional(),
  }),
  /**
   * Runs a built-in experiment, given by its file name: `leader-kill`. The lesson continues when there is a verdict.
   */
  z.strictObject({ do: z.literal('experiment.run'), experiment: z.string().regex(/^[a-z0-9-]{1,60}$/) }),
  /** Creates the lesson's design, with an empty canvas. */
  z.strictObject({ do: z.literal('design.create') }),
  /**
   * Edits the lesson's design on the canvas. If the design is being played, the edit takes effect in the running play.
   */
  z.strictObject({ do: z.literal('design.draw'), gestures: z.array(Gesture).min(1).max(20) }),
  z.strictObject({ do: z.literal('play.start') }),
  /** Stops or starts the stand-in of a service. */
  z.strictObject({ do: z.enum(['service.stop', 'service.start']), service: BoxName }),
  /** Waits, for example until a duplicate window has ended. */
  z.strictObject({ do: z.literal('pause'), for: Duration.refine((ms) => ms <= 10_000, '10s at most') }),
  /** Continues when the condition is true. */
  z.strictObject({ do: z.literal('wait'), until: Condition, within: Duration.default(20_000) }),
]);
export type LessonAction = z.output<typeof LessonAction>;

/** The action with this name. */
export type ActionOf<K extends LessonAction['do']> = Extract<LessonAction, { do: K }>;
