import { groupId } from './names.ts';
import type { Reading, ReadingName } from './reading.ts';

type Words<K extends ReadingName> = (reading: Extract<Reading, { see: K }>) => string;

/** Describes what a reading measures, as the beginning of a sentence: "Messages in LAB_ORDERS". */
export function formatReading(reading: Reading): string {
  return (WORDS[reading.see] as (reading: Reading) => string)(reading);
}

const of = (consumer: { stream: string; consumer: string }): string => `${consumer.stream} / ${consumer.consumer}`;

/** `LAB_X/worker` -> "LAB_X / worker", `meta` -> "the meta group". */
export function formatGroup(ref: string): string {
  return groupId(ref) === 'meta' ? 'the meta group' : ref.replace('/', ' / ');
}

/** Formats a node reference: `leader of LAB_X` -> "the leader of LAB_X", `value victim` -> "the node “victim”". */
export function formatNode(ref: string): string {
  if (/^n\d+$/.test(ref)) return ref;
  if (ref.startsWith('value ')) return `the node “${ref.slice('value '.length)}”`;
  if (ref.startsWith('follower')) return `a ${ref}`;
  return `the ${ref}`;
}

const ANSWERED = { ack: 'Ack', nak: 'Nak', progress: 'In progress', term: 'Term' };

const THROUGH = { core: 'over core NATS', consumer: 'through a consumer' };

const WORDS: { [K in ReadingName]: Words<K> } = {
  'node.state': ({ node }) => `State of ${formatNode(node)}`,
  'node.ended': ({ node }) => `How ${formatNode(node)} ended`,
  'nodes.ready': () => 'Nodes that are ready',
  'nodes.restarted': () => 'Nodes restarted in this step',
  'nodes.version': ({ version }) => `Nodes with nats-server ${version}`,
  node: ({ node }) => `Name of ${formatNode(node)}`,
  'node.wiped': ({ node }) => `Storage of ${formatNode(node)} was wiped`,
  leader: ({ group }) => `Leader of ${formatGroup(group)}`,
  term: ({ group }) => `Term of ${formatGroup(group)}`,
  quorum: ({ group }) => `Quorum of ${formatGroup(group)}`,
  elections: ({ group }) => `Elections of ${formatGroup(group)}`,
  'election.took': ({ group }) => `Time without a leader of ${formatGroup(group)}`,
  members: ({ group }) => `Members of ${formatGroup(group)}`,
  member: ({ group, node }) => `Members of ${formatGroup(group)} include ${formatNode(node)}`,
  'node.replicas': ({ node }) => `Replicas on ${formatNode(node)}`,
  'change.done': ({ change }) => `The change “${change}” is finished`,
  'site.joined': ({ site }) => `${site} is connected`,
  'copy.state': ({ copy }) => `State of ${copy}`,
  'copy.missing': ({ copy }) => `Messages that ${copy} lacks`,
  'replicas.whole': ({ stream }) => `Replicas of ${stream} that are up to date`,
  'replica.behind': ({ stream, node }) => `Messages of ${stream} that ${formatNode(node)} does not have yet`,
  'stream.there': ({ stream }) => `Stream ${stream} exists`,
  'stream.messages': ({ stream }) => `Messages in ${stream}`,
  'stream.first': ({ stream }) => `First sequence of ${stream}`,
  'stream.last': ({ stream }) => `Last sequence of ${stream}`,
  'stream.consumers': ({ stream }) => `Consumers of ${stream}`,
  'stream.replicas': ({ stream }) => `Replicas of ${stream}`,
  'stream.storage': ({ stream }) => `Storage of ${stream}`,
  'stream.retention': ({ stream }) => `Retention of ${stream}`,
  'consumer.there': (reading) => `Consumer ${of(reading)} exists`,
  'consumer.durable': (reading) => `Consumer ${of(reading)} is durable`,
  'consumer.paused': (reading) => `Consumer ${of(reading)} is paused`,
  'consumer.pending': (reading) => `Not yet delivered to ${of(reading)}`,
  'consumer.inFlight': (reading) => `Delivered to ${of(reading)} and waiting for an ack`,
  'consumer.redelivered': (reading) => `Redelivered to ${of(reading)}`,
  'consumer.delivered': (reading) => `Last sequence delivered to ${of(reading)}`,
  'consumer.deliveries': (reading) => `Deliveries to ${of(reading)}`,
  'consumer.ackFloor': (reading) => `Ack floor of ${of(reading)}`,
  'consumer.gaveUp': (reading) => `Messages of ${of(reading)} that reached max_deliver`,
  'consumer.termed': (reading) => `Terminated by a client of ${of(reading)}`,
  'delivery.sequence': (reading) => `Sequence of your last delivery from ${of(reading)}`,
  'delivery.attempt': (reading) => `Attempt number of your last delivery from ${of(reading)}`,
  'delivery.age': (reading) => `Time since your last delivery from ${of(reading)}`,
  'delivery.again': (reading) => `Time until ${of(reading)} delivered the message again`,
  'delivery.answered': ({ answer, ...one }) => `${ANSWERED[answer]} answered to ${of(one)}`,
  'delivery.afterNak': (reading) => `From nak to the next delivery of ${of(reading)}`,
  listeners: ({ subject }) => `Subscribers on ${subject}`,
  heard: ({ subject }) => `Messages received on ${subject}`,
  'queue.members': ({ group }) => `Members of the queue group ${group}`,
  'queue.received': ({ group }) => `Received by the queue group ${group}`,
  'queue.least': ({ group }) => `Fewest that a member of ${group} received`,
  'queue.most': ({ group }) => `Most that a member of ${group} received`,
  published: ({ subject }) => `Published to ${subject}`,
  'published.acked': ({ subject }) => `Acked publishes to ${subject}`,
  'published.duplicates': ({ subject }) => `Acked as duplicates on ${subject}`,
  'published.refused': ({ subject }) => `Refused publishes to ${subject}`,
  'published.unknown': ({ subject }) => `Publishes to ${subject} without an answer`,
  'published.answered': ({ subject }) => `Answered requests to ${subject}`,
  'published.sequence': ({ subject }) => `Sequence that the last publish to ${subject} got`,
  'published.took': ({ subject }) => `Time of the last publish to ${subject}`,
  'refused.code': ({ code }) => `Refused with code ${code}`,
  'load.running': () => 'A load is running',
  'load.acked': () => 'Acked publishes of the load',
  'load.failed': () => 'Refused publishes of the load',
  'load.unknown': () => 'Publishes of the load without an answer',
  'load.perSecond': () => 'Acks per second',
  'load.gap': () => 'Longest time without an ack',
  'load.gapNow': () => 'Present wait for an ack',
  'load.node': () => 'Node that the load is connected to',
  'load.missing': ({ stream }) => `Acked messages that are missing in ${stream}`,
  'faults.set': () => 'Active faults',
  'fault.proved': ({ kind }) => `Fault ${kind} proved`,
  'experiment.verdict': ({ experiment }) => `Verdict of the experiment ${experiment}`,
  clock: () => 'Time',
  elapsed: ({ since }) => (since === undefined ? 'Time since the step began' : `Time since the moment “${since}”`),
  'bucket.there': ({ bucket }) => `Bucket ${bucket} exists`,
  'key.value': ({ bucket, key }) => `Value of ${bucket} ${key}`,
  'key.revision': ({ bucket, key }) => `Revision of ${bucket} ${key}`,
  'design.line': ({ from, to }) => `A line from ${from} to ${to}`,
  'design.critical': ({ subject }) => `${subject} is loss-critical`,
  'service.running': ({ service }) => `${service} is running`,
  'balance.handled': ({ service, through }) => `Handled by ${service} ${THROUGH[through]}`,
  'balance.waiting': ({ service, through }) => `Waiting for ${service} ${THROUGH[through]}`,
  'balance.lost': ({ service, through }) => `Lost for ${service} ${THROUGH[through]}`,
  'play.leader': ({ of: stream }) => `Leader of ${stream}`,
  'program.running': ({ program }) => `${program} is running`,
  'program.acked': ({ program }) => `Acks of ${program}`,
  'program.lost': ({ program }) => `Lost by ${program}`,
  'program.sentAgain': ({ program }) => `Sent again by ${program}`,
  'program.storedTwice': ({ program }) => `Stored twice by ${program}`,
  'program.pause': ({ program }) => `Longest pause of ${program}`,
  'key.revisions': ({ bucket, key }) => `Revisions kept of ${bucket} ${key}`,
  'bucket.conflicts': ({ bucket }) => `Writes to ${bucket} refused by revision`,
};
