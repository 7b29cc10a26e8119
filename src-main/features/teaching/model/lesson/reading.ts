import { z } from 'zod';
import { SiteName } from '#broker/cluster/lab/model/lab-shape.ts';
import {
  BoxName,
  BoxRef,
  GroupRef,
  LabBucket,
  LabConsumer,
  LabKey,
  LabStream,
  LabSubject,
  NodeRef,
  ValueName,
} from './names.ts';
import { SampleName } from './samples.ts';

const ofNode = { node: NodeRef };
const ofGroup = { group: GroupRef };
const ofStream = { stream: LabStream };
const ofConsumer = { stream: LabStream, consumer: LabConsumer };
const ofSubject = { subject: LabSubject };
const ofQueue = { subject: LabSubject, group: z.string().regex(/^[a-z][a-z0-9-]{0,31}$/) };
const ofBucket = { bucket: LabBucket };
/**
 * `since` names a measured `clock` value to count from. By default, the reading counts from the beginning of the step.
 */
const sinceMoment = { since: ValueName.optional() };
const ofProgram = { program: SampleName };
const ofReader = { service: BoxName, through: z.enum(['core', 'consumer']) };
const ofKey = { bucket: LabBucket, key: LabKey };

/**
 * All values that a lesson can read from the lab, each with its parameters (`of`) and its unit. A reading is a current
 * value, unless its comment says that it counts from the beginning of the step or the lesson.
 */
export const READINGS = {
  // Nodes and groups
  /** The node's state: `ready`, `paused` or `down`. It is `coming` while the node starts or stops. */
  'node.state': { of: ofNode, unit: 'word' },
  /** Why a node is down: `killed`, `stopped`, `lame-duck`, `crashed`; empty while it is running. */
  'node.ended': { of: ofNode, unit: 'word' },
  'nodes.ready': { of: {}, unit: 'nodes' },
  /** Nodes that are ready and have been restarted since the step began. */
  'nodes.restarted': { of: {}, unit: 'nodes' },
  /** The number of nodes that are ready and run this minor version of nats-server, such as `'2.10'`. */
  'nodes.version': { of: { version: z.string().regex(/^\d+\.\d+$/) }, unit: 'nodes' },
  /** The name of the node that a reference such as `meta leader` resolves to now. */
  node: { of: ofNode, unit: 'word' },
  /** Since the lesson began: whether the stored data of the node was deleted. */
  'node.wiped': { of: ofNode, unit: 'yes-no' },
  /** The leader; empty if there is none. */
  leader: { of: ofGroup, unit: 'word' },
  term: { of: ofGroup, unit: '' },
  quorum: { of: ofGroup, unit: 'yes-no' },
  /** How many times a leader was elected since the step began. */
  elections: { of: ofGroup, unit: 'times' },
  /**
   * The time from the exit of the old leader's process until the new leader was elected. Uses the latest election since
   * the step began.
   */
  'election.took': { of: ofGroup, unit: 'ms' },
  /** The number of members of a group, including those that are down. */
  members: { of: ofGroup, unit: 'members' },
  /** Whether the node is a member of the group. */
  member: { of: { ...ofGroup, ...ofNode }, unit: 'yes-no' },
  /** The number of streams and consumers of the lab that have a replica on this node. */
  'node.replicas': { of: ofNode, unit: 'replicas' },
  /** Whether a membership change of this kind, such as `evacuate`, began during the step and has finished. */
  'change.done': {
    of: { change: z.enum(['add', 'evacuate', 'remove', 'replace', 'move', 'balance']) },
    unit: 'yes-no',
  },
  /** Whether the servers report connections between this site and the first region. */
  'site.joined': { of: { site: SiteName }, unit: 'yes-no' },
  /**
   * The state of a stream's copy: `following`, or `in-use` after it has taken over. Empty if the stream is not a copy.
   */
  'copy.state': { of: { copy: LabStream }, unit: 'word' },
  /** How many messages only the original stream has, and not its copy. */
  'copy.missing': { of: { copy: LabStream }, unit: 'messages' },
  /** Number of replicas that are up to date. */
  'replicas.whole': { of: ofStream, unit: 'replicas' },
  /** Number of messages that the replica on this node does not have yet. */
  'replica.behind': { of: { ...ofStream, ...ofNode }, unit: 'messages' },

  // Streams and consumers
  'stream.there': { of: ofStream, unit: 'yes-no' },
  'stream.messages': { of: ofStream, unit: 'messages' },
  'stream.first': { of: ofStream, unit: 'sequence' },
  'stream.last': { of: ofStream, unit: 'sequence' },
  'stream.consumers': { of: ofStream, unit: 'consumers' },
  'stream.replicas': { of: ofStream, unit: 'replicas' },
  'stream.storage': { of: ofStream, unit: 'word' },
  'stream.retention': { of: ofStream, unit: 'word' },
  'consumer.there': { of: ofConsumer, unit: 'yes-no' },
  'consumer.durable': { of: ofConsumer, unit: 'yes-no' },
  'consumer.paused': { of: ofConsumer, unit: 'yes-no' },
  /** Messages that the consumer has not delivered yet. */
  'consumer.pending': { of: ofConsumer, unit: 'messages' },
  /** Messages that are delivered but neither acked nor given up. */
  'consumer.inFlight': { of: ofConsumer, unit: 'messages' },
  'consumer.redelivered': { of: ofConsumer, unit: 'messages' },
  /** Sequence of the newest delivered message. */
  'consumer.delivered': { of: ofConsumer, unit: 'sequence' },
  /** All deliveries, including redeliveries. */
  'consumer.deliveries': { of: ofConsumer, unit: 'deliveries' },
  'consumer.ackFloor': { of: ofConsumer, unit: 'sequence' },
  /** Since the lesson began: messages that reached max_deliver, from the server's advisories. */
  'consumer.gaveUp': { of: ofConsumer, unit: 'messages' },
  /** Since the lesson began: messages that a client terminated. */
  'consumer.termed': { of: ofConsumer, unit: 'messages' },
  /**
   * `delivery.sequence` is the sequence of the last message that the user received, and `delivery.attempt` the delivery
   * count of that message.
   */
  'delivery.sequence': { of: ofConsumer, unit: 'sequence' },
  'delivery.attempt': { of: ofConsumer, unit: '' },
  /** Time since the user received the last message. */
  'delivery.age': { of: ofConsumer, unit: 'ms' },
  /** Time between the last two deliveries of the same message to the user. */
  'delivery.again': { of: ofConsumer, unit: 'ms' },
  /** How many times the user gave this reply (ack, nak, …) since the step began. */
  'delivery.answered': { of: { ...ofConsumer, answer: z.enum(['ack', 'nak', 'progress', 'term']) }, unit: 'times' },
  /** The time between the user's last nak and the redelivery of that message; `null` until the redelivery. */
  'delivery.afterNak': { of: ofConsumer, unit: 'ms' },

  // Core NATS
  /** The number of Jetlab's subscriptions to exactly this subject that are in no queue group. */
  listeners: { of: ofSubject, unit: 'listeners' },
  /**
   * The number of messages received by the subscriptions that the reading `listeners` counts. A message counts once for
   * each subscription.
   */
  heard: { of: ofSubject, unit: 'messages' },
  'queue.members': { of: ofQueue, unit: 'members' },
  'queue.received': { of: ofQueue, unit: 'messages' },
  'queue.least': { of: ofQueue, unit: 'messages' },
  'queue.most': { of: ofQueue, unit: 'messages' },

  // Readings about the messages published through Jetlab since the step began, grouped by the server's response
  published: { of: ofSubject, unit: 'messages' },
  'published.acked': { of: ofSubject, unit: 'messages' },
  'published.duplicates': { of: ofSubject, unit: 'messages' },
  'published.refused': { of: ofSubject, unit: 'messages' },
  /** Publishes that got no response, so their messages may be stored or not. */
  'published.unknown': { of: ofSubject, unit: 'messages' },
  /** Requests that a service has answered. */
  'published.answered': { of: ofSubject, unit: 'messages' },
  'published.sequence': { of: ofSubject, unit: 'sequence' },
  'published.took': { of: ofSubject, unit: 'ms' },
  /** Publishes, creations and writes that the server refused with this code. */
  'refused.code': { of: { code: z.number().int().min(10_000).max(10_999) }, unit: 'times' },

  // The load
  'load.running': { of: {}, unit: 'yes-no' },
  'load.acked': { of: {}, unit: 'messages' },
  'load.failed': { of: {}, unit: 'messages' },
  'load.unknown': { of: {}, unit: 'messages' },
  'load.perSecond': { of: {}, unit: 'per second' },
  /**
   * The longest time between two acks since the step began, or since the `clock` value that `since` names; 0 if none
   * was longer than 250 ms.
   */
  'load.gap': { of: sinceMoment, unit: 'ms' },
  /** How long the load has now been without an ack; 0 while acks arrive. */
  'load.gapNow': { of: {}, unit: 'ms' },
  'load.node': { of: {}, unit: 'word' },
  /**
   * How many acked messages are missing after the load has ended: the acked messages of the load and of the user, minus
   * the messages in the stream. Exact if `load.unknown` is 0. Otherwise it is a minimum, because a message without a
   * response may be stored.
   */
  'load.missing': { of: ofStream, unit: 'messages' },

  // Readings about sample programs, since the lesson began. `program.lost`, `program.sentAgain` and
  // `program.storedTwice` count a message only once it is 4 s old
  'program.running': { of: ofProgram, unit: 'yes-no' },
  'program.acked': { of: ofProgram, unit: 'messages' },
  'program.lost': { of: ofProgram, unit: 'messages' },
  'program.sentAgain': { of: ofProgram, unit: 'messages' },
  'program.storedTwice': { of: ofProgram, unit: 'messages' },
  /** The longest time in which the program got no ack. */
  'program.pause': { of: ofProgram, unit: 'ms' },

  // The lesson's design as it is saved, and while it plays
  'design.line': { of: { from: BoxRef, to: BoxRef }, unit: 'yes-no' },
  'design.critical': { of: { subject: BoxName }, unit: 'yes-no' },
  'service.running': { of: { service: BoxName }, unit: 'yes-no' },
  /**
   * How many messages a service in the played design has handled, has waiting, or has lost, summed over its core
   * subscriptions or its consumers (`through`). `null` if the service has none of that kind.
   */
  'balance.handled': { of: ofReader, unit: 'messages' },
  'balance.waiting': { of: ofReader, unit: 'messages' },
  'balance.lost': { of: ofReader, unit: 'messages' },
  /** The leader of a stream of the design; empty if there is none. */
  'play.leader': { of: { of: BoxName }, unit: 'word' },

  // Faults and experiments
  'faults.set': { of: {}, unit: 'faults' },
  /** Since the lesson began: whether a fault of this kind was proved. */
  'fault.proved': { of: { kind: z.string().regex(/^[a-z][a-z.-]{0,30}$/) }, unit: 'yes-no' },
  /**
   * The verdict of an experiment, given by its file name, that ran since the lesson began: `pass`, `fail`, `invalid` or
   * `inconclusive`. Empty before the experiment has ended.
   */
  'experiment.verdict': { of: { experiment: z.string().regex(/^[a-z0-9-]{1,60}$/) }, unit: 'word' },

  /** Time of this machine, in milliseconds since the epoch, for later comparison. */
  clock: { of: {}, unit: 'time' },
  /** Time since the step began, or since the `clock` value that `since` names. */
  elapsed: { of: sinceMoment, unit: 'ms' },

  // Key-value
  'bucket.there': { of: ofBucket, unit: 'yes-no' },
  'key.value': { of: ofKey, unit: 'word' },
  'key.revision': { of: ofKey, unit: 'revision' },
  'key.revisions': { of: ofKey, unit: 'revisions' },
  /** Writes to the bucket since the step began that were refused because the key had a newer revision. */
  'bucket.conflicts': { of: ofBucket, unit: 'times' },
} as const;

export type ReadingName = keyof typeof READINGS;
/** The unit of a number; `word` and `yes-no` are not numbers. */
export type Unit = (typeof READINGS)[ReadingName]['unit'];

type FieldsOf<K extends ReadingName> = {
  [F in Exclude<keyof (typeof READINGS)[K]['of'], 'since'>]: z.infer<(typeof READINGS)[K]['of'][F]>;
} & ('since' extends keyof (typeof READINGS)[K]['of'] ? { since?: string | undefined } : unknown);
export type Reading = { [K in ReadingName]: { see: K } & FieldsOf<K> }[ReadingName];

/** Builds a schema that accepts any reading, as a strict object that also has the fields in `more`. */
export function readingWith<More extends z.ZodRawShape>(more: More): z.ZodType<Reading & z.infer<z.ZodObject<More>>> {
  const [first, ...rest] = Object.entries(READINGS).map(([name, { of }]) =>
    z.strictObject({ see: z.literal(name), ...of, ...more }),
  );
  return z.discriminatedUnion('see', [first!, ...rest]) as never;
}

/** A number, a text (a node, a state), or yes or no; `null` if it is unknown now. */
export type Value = number | string | boolean | null;
