import { subjectMatches } from '#basics/subject/subject.ts';
import type { LoadStatus } from '#broker/cluster/load/model/load.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { isOfVersion } from '#broker/cluster/server/model/server-version.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import type { Facts, ManualAnswer, ManualDelivery, KeyFacts, ManyPublishes, WriteResult } from './facts.ts';
import { groupId, meantNode } from './names.ts';
import type { Reading, ReadingName, Value } from './reading.ts';

type Reader<K extends ReadingName> = (reading: Extract<Reading, { see: K }>, facts: Facts) => Value;

/**
 * Returns the current value of a reading, one of the values that a lesson can read from the lab (`READINGS`); `null` if
 * it is unknown.
 */
export function readFact(reading: Reading, facts: Facts): Value {
  const reader = READERS[reading.see] as (reading: Reading, facts: Facts) => Value;
  return reader(reading, facts);
}

/**
 * Resolves a lesson's reference to a node, such as a name or the meta leader, to a node's name; `null` if there is
 * none.
 */
export function nodeMeant(ref: string, facts: Pick<Facts, 'lab' | 'groups' | 'values'>): string | null {
  const meant = meantNode(ref);
  if (meant.by === 'name') return meant.node;
  if (meant.by === 'meta-leader') return facts.lab?.meta.leader ?? null;
  if (meant.by === 'newest') return facts.lab?.nodes.at(-1)?.name ?? null;
  if (meant.by === 'value') {
    const value = facts.values.get(meant.value);
    return typeof value === 'string' ? value : null;
  }
  const group = facts.groups.find(({ id }) => id === meant.group);
  if (group === undefined || group.leader === null) return null;
  if (meant.by === 'leader') return group.leader;
  const followers = group.members
    .filter(({ node, role }) => node !== group.leader && role !== 'offline')
    .map(({ node }) => node);
  return (meant.by === 'follower' ? followers[0] : followers.at(-1)) ?? null;
}

const READERS: { [K in ReadingName]: Reader<K> } = {
  'node.state': ({ node }, facts) => {
    const at = stateOf(node, facts)?.at;
    if (at === undefined) return null;
    if (at === 'ready' || at === 'paused') return at;
    return at === 'stopped' || at === 'crashed' ? 'down' : 'coming';
  },
  'node.ended': ({ node }, facts) => {
    const state = stateOf(node, facts);
    if (state?.at === 'crashed') return 'crashed';
    return state?.at === 'stopped' ? state.how : '';
  },
  'nodes.ready': (_, { lab }) => lab?.nodes.filter(({ state }) => state.at === 'ready').length ?? null,
  'nodes.restarted': (_, { lab, stepAt }) =>
    lab?.nodes.filter(({ state, vitals }) => state.at === 'ready' && vitals !== null && vitals.startedAt >= stepAt)
      .length ?? null,
  'nodes.version': ({ version }, { lab }) =>
    lab?.nodes.filter(({ state, vitals }) => state.at === 'ready' && isOfVersion(vitals?.version ?? '', version))
      .length ?? null,
  node: ({ node }, facts) => nodeMeant(node, facts),
  'node.wiped': ({ node }, facts) => {
    const name = nodeMeant(node, facts);
    if (name === null) return null;
    return facts.events.some(({ kind, node: of, at }) => kind === 'node.wipe' && of === name && at >= facts.lessonAt);
  },
  leader: ({ group }, facts) => groupOf(group, facts)?.leader ?? null,
  term: ({ group }, facts) => groupOf(group, facts)?.term ?? null,
  quorum: ({ group }, facts) => groupOf(group, facts)?.quorum.held ?? null,
  elections: ({ group }, facts) => electionsOf(group, facts).length,
  'election.took': ({ group }, facts) => {
    const took = electionsOf(group, facts).at(-1)?.facts['withoutLeaderMs'];
    return typeof took === 'number' ? took : null;
  },
  members: ({ group }, facts) => groupOf(group, facts)?.members.length ?? null,
  member: ({ group, node }, facts) => {
    const name = nodeMeant(node, facts);
    return name === null ? null : (groupOf(group, facts)?.members.some((member) => member.node === name) ?? null);
  },
  'node.replicas': ({ node }, facts) => {
    const name = nodeMeant(node, facts);
    if (name === null) return null;
    return facts.groups.filter(({ kind, members }) => kind !== 'meta' && members.some((member) => member.node === name))
      .length;
  },
  'change.done': ({ change }, { operation, stepAt }) =>
    operation?.plan.change.kind === change && operation.startedAt >= stepAt && operation.state === 'done',
  'site.joined': ({ site }, { lab }) => {
    const join = lab?.joins?.find(({ from }) => from === site);
    return join === undefined || join.route === 'unknown' ? null : join.route === 'connected';
  },
  'copy.state': ({ copy }, { copies }) => copies.find((candidate) => candidate.copy === copy)?.at ?? '',
  'copy.missing': ({ copy }, { copies }) => copies.find((candidate) => candidate.copy === copy)?.missing ?? null,
  'replicas.whole': ({ stream }, facts) => {
    const group = groupOf(stream, facts);
    if (!group) return null;
    if (group.replicas === 1) return group.leader === null ? 0 : 1;
    return group.members.filter(({ role, behind }) => role === 'leader' || (role === 'follower' && behind === 0))
      .length;
  },
  'replica.behind': ({ stream, node }, facts) => {
    const name = nodeMeant(node, facts);
    return groupOf(stream, facts)?.members.find((member) => member.node === name)?.behind ?? null;
  },

  'stream.there': ({ stream }, facts) => streamOf(stream, facts) !== undefined,
  'stream.messages': ({ stream }, facts) => streamOf(stream, facts)?.messages ?? null,
  'stream.first': ({ stream }, facts) => streamOf(stream, facts)?.first_seq ?? null,
  'stream.last': ({ stream }, facts) => streamOf(stream, facts)?.last_seq ?? null,
  'stream.consumers': ({ stream }, facts) => streamOf(stream, facts)?.consumers ?? null,
  'stream.replicas': ({ stream }, facts) => streamOf(stream, facts)?.num_replicas ?? null,
  'stream.storage': ({ stream }, facts) => streamOf(stream, facts)?.storage ?? null,
  'stream.retention': ({ stream }, facts) => streamOf(stream, facts)?.retention ?? null,
  'consumer.there': (context, facts) => consumerOf(context, facts) !== undefined,
  'consumer.durable': (context, facts) => consumerOf(context, facts)?.durable ?? null,
  'consumer.paused': (context, facts) => figuresOf(context, facts)?.paused ?? null,
  'consumer.pending': (context, facts) => figuresOf(context, facts)?.num_pending ?? null,
  'consumer.inFlight': (context, facts) => figuresOf(context, facts)?.num_ack_pending ?? null,
  'consumer.redelivered': (context, facts) => figuresOf(context, facts)?.num_redelivered ?? null,
  'consumer.delivered': (context, facts) => figuresOf(context, facts)?.delivered.stream_seq ?? null,
  'consumer.deliveries': (context, facts) => figuresOf(context, facts)?.delivered.consumer_seq ?? null,
  'consumer.ackFloor': (context, facts) => figuresOf(context, facts)?.ack_floor.stream_seq ?? null,
  'consumer.gaveUp': (context, facts) => advisories('max-deliveries', context, facts),
  'consumer.termed': (context, facts) => advisories('message-terminated', context, facts),
  'delivery.sequence': (context, facts) => byHand(context, facts).at(-1)?.sequence ?? null,
  'delivery.attempt': (context, facts) => byHand(context, facts).at(-1)?.attempt ?? null,
  'delivery.age': (context, facts) => {
    const last = byHand(context, facts).at(-1);
    return last ? facts.now - last.at : null;
  },
  'delivery.again': (context, facts) => {
    const all = byHand(context, facts);
    const last = all.at(-1);
    const before = all.slice(0, -1).findLast(({ sequence }) => sequence === last?.sequence);
    return last && before ? last.at - before.at : null;
  },
  'delivery.answered': ({ answer, ...of }, facts) =>
    answersTo(of, facts).filter(({ how, at }) => how === answer && at >= facts.stepAt).length,
  'delivery.afterNak': (context, facts) => {
    const nak = answersTo(context, facts).findLast(({ how }) => how === 'nak');
    if (nak === undefined) return null;
    const next = byHand(context, facts).find(
      (delivery) => delivery.sequence === nak.sequence && delivery.attempt > nak.attempt,
    );
    // Clamp a negative time to 0. A waiting client can get the redelivery before Jetlab has recorded the nak.
    return next ? Math.max(0, next.at - nak.at) : null;
  },

  listeners: ({ subject }, facts) => listenersOn(subject, facts).length,
  heard: ({ subject }, facts) => listenersOn(subject, facts).reduce((sum, item) => sum + item.received, 0),
  'queue.members': (context, facts) => shares(context, facts).length,
  'queue.received': (context, facts) => shares(context, facts).reduce((sum, item) => sum + item, 0),
  'queue.least': (context, facts) => minOf(shares(context, facts)),
  'queue.most': (context, facts) => (shares(context, facts).length === 0 ? null : Math.max(...shares(context, facts))),

  published: ({ subject }, facts) =>
    publishes(subject, facts).length + inRuns(subject, facts, (run) => run.acked + run.refused + run.indeterminate),
  'published.acked': ({ subject }, facts) =>
    countOf(subject, facts, ({ is }) => is === 'acked') + inRuns(subject, facts, (run) => run.acked),
  'published.duplicates': ({ subject }, facts) =>
    countOf(subject, facts, (result) => result.is === 'acked' && result.isDuplicate) +
    inRuns(subject, facts, (run) => run.duplicates),
  'published.refused': ({ subject }, facts) =>
    countOf(subject, facts, ({ is }) => is === 'refused') + inRuns(subject, facts, (run) => run.refused),
  'published.unknown': ({ subject }, facts) =>
    countOf(subject, facts, ({ is }) => is === 'unknown') + inRuns(subject, facts, (run) => run.indeterminate),
  'published.answered': ({ subject }, facts) => countOf(subject, facts, ({ is }) => is === 'replied'),
  'published.sequence': ({ subject }, facts) => {
    const last = publishes(subject, facts).at(-1)?.result;
    return last?.is === 'acked' ? last.sequence : (runsOn(subject, facts).at(-1)?.lastSequence ?? null);
  },
  'published.took': ({ subject }, facts) => {
    const last = publishes(subject, facts).at(-1)?.result;
    return last && 'tookMs' in last ? last.tookMs : null;
  },
  'refused.code': ({ code }, facts) =>
    sinceStep(facts).filter(({ result }) => result.is === 'refused' && result.code === code).length,

  'load.running': (_, { load }) => load.at === 'running',
  'load.acked': (_, { load }) => (load.at === 'idle' ? 0 : load.figures.acked),
  'load.failed': (_, { load }) => (load.at === 'idle' ? 0 : load.figures.failed),
  'load.unknown': (_, { load }) => (load.at === 'idle' ? 0 : load.figures.indeterminate),
  'load.perSecond': (_, { load }) => (load.at === 'running' ? load.figures.ackedPerSecond : 0),
  'load.gap': ({ since }, facts) => {
    const from = momentOf(since, facts);
    if (from === null) return null;
    const gaps = gapsOf(facts.load).filter(({ endedAt }) => endedAt === null || endedAt >= from);
    return Math.max(0, ...gaps.map(({ lengthMs }) => lengthMs));
  },
  'load.gapNow': (_, { load }) => gapsOf(load).find(({ endedAt }) => endedAt === null)?.lengthMs ?? 0,
  'load.node': (_, { load }) => (load.at === 'idle' ? null : load.figures.node),
  'load.missing': ({ stream }, facts) => {
    const { load } = facts;
    const held = streamOf(stream, facts);
    if (load.at !== 'ended' || load.plan.stream !== stream || held === undefined) return null;
    return Math.max(0, load.figures.acked + storedByHand(held, load.startedAt, facts) - held.messages);
  },

  'faults.set': (_, { injections }) => injections.filter(({ endedAt }) => endedAt === null).length,
  'fault.proved': ({ kind }, { injections, lessonAt }) =>
    injections.some(
      (injection) =>
        injection.recipe.kind === kind &&
        injection.proof.state === 'proved' &&
        (injection.endedAt === null || injection.startedAt >= lessonAt),
    ),
  'experiment.verdict': ({ experiment }, { experiment: status, experiments, lessonAt }) => {
    if (status.at !== 'run' || status.run.name !== experiments.get(experiment)) return null;
    if (status.run.startedAt < lessonAt) return null;
    return status.run.verdict?.word ?? null;
  },
  clock: (_, { now }) => now,
  elapsed: ({ since }, facts) => {
    const from = momentOf(since, facts);
    return from === null ? null : facts.now - from;
  },

  'bucket.there': ({ bucket }, { buckets }) => buckets.some((candidate) => candidate.config.bucket === bucket),
  'key.value': (context, facts) => keyOf(context, facts)?.value ?? null,
  'key.revision': (context, facts) => keyOf(context, facts)?.revision ?? null,
  'design.line': ({ from, to }, { drawing }) =>
    drawing?.lines.some((line) => line.from === from && line.to === to) ?? null,
  'design.critical': ({ subject }, { drawing }) => drawing?.critical.includes(subject) ?? null,
  'service.running': ({ service }, { play }) =>
    play?.services.find(({ name }) => name === service)?.knobs.isRunning ?? null,
  'balance.handled': (reading, facts) => balanceOf('handled', reading, facts),
  'balance.waiting': (reading, facts) => balanceOf('waiting', reading, facts),
  'balance.lost': (reading, facts) => balanceOf('lost', reading, facts),
  'play.leader': ({ of }, { play }) => play?.streams.find(({ name }) => name === of)?.leader ?? null,
  'program.running': ({ program }, { programs }) =>
    programs.some(({ name, nodes }) => name === program && nodes.length > 0),
  'program.acked': ({ program }, { programs }) => programs.find(({ name }) => name === program)?.total.acked ?? null,
  'program.lost': ({ program }, { verdicts }) => verdicts.get(program)?.lost ?? null,
  'program.sentAgain': ({ program }, { verdicts }) => verdicts.get(program)?.troubled.sentAgain ?? null,
  'program.storedTwice': ({ program }, { verdicts }) => verdicts.get(program)?.storedTwice ?? null,
  'program.pause': ({ program }, { verdicts }) => verdicts.get(program)?.longestPauseMs ?? null,
  'key.revisions': (context, facts) => keyOf(context, facts)?.revisions ?? null,
  'bucket.conflicts': ({ bucket }, facts) =>
    sinceStep(facts).filter(
      ({ what, result }) => what.kind === 'key' && what.bucket === bucket && result.is === 'conflict',
    ).length,
};

/**
 * Returns the time that the lesson has measured under the name `since`, or the beginning of the step if no name is
 * given.
 */
function momentOf(since: string | undefined, { stepAt, values }: Facts): number | null {
  const at = since === undefined ? stepAt : values.get(since);
  return typeof at === 'number' ? at : null;
}

function stateOf(ref: string, facts: Facts) {
  const name = nodeMeant(ref, facts);
  return facts.lab?.nodes.find((node) => node.name === name)?.state;
}

function groupOf(ref: string, { groups }: Facts): RaftGroup | undefined {
  const id = groupId(ref);
  return groups.find((group) => group.id === id);
}

function streamOf(name: string, { streams }: Facts): StreamSummary | undefined {
  return streams.find((stream) => stream.name === name);
}

function consumerOf(context: { stream: string; consumer: string }, { consumers }: Facts): ConsumerSummary | undefined {
  return consumers.find((consumer) => consumer.stream === context.stream && consumer.name === context.consumer);
}

/**
 * Returns the figures of a consumer. Only its leader has current ones, so those of another replica count as unknown.
 */
function figuresOf(context: { stream: string; consumer: string }, facts: Facts): ConsumerSummary['figures'] | null {
  const consumer = consumerOf(context, facts);
  return consumer === undefined || consumer.stale ? null : consumer.figures;
}

function electionsOf(ref: string, { events, stepAt }: Facts) {
  const id = groupId(ref);
  return events.filter((event) => event.kind === 'leader.elected' && event.group === id && event.at >= stepAt);
}

function advisories(kind: string, context: { stream: string; consumer: string }, { events }: Facts): number {
  const reported = events.filter(
    ({ facts }) =>
      facts['advisory'] === kind && facts['stream'] === context.stream && facts['consumer'] === context.consumer,
  );
  return reported.reduce((sum, { facts }) => sum + (typeof facts['count'] === 'number' ? facts['count'] : 1), 0);
}

function byHand(context: { stream: string; consumer: string }, { deliveries }: Facts): ManualDelivery[] {
  return deliveries.filter((delivery) => delivery.stream === context.stream && delivery.consumer === context.consumer);
}

function answersTo(context: { stream: string; consumer: string }, { answers }: Facts): ManualAnswer[] {
  return answers.filter((answer) => answer.stream === context.stream && answer.consumer === context.consumer);
}

function listenersOn(subject: string, { listening }: Facts) {
  return listening.filter(
    ({ source }) => source.kind === 'core' && source.queue === null && source.subject === subject,
  );
}

/** Returns how many messages each member of the queue group has received. */
function shares(context: { subject: string; group: string }, { listening }: Facts): number[] {
  return listening
    .filter(
      ({ source }) =>
        source.kind === 'core' && source.subject === context.subject && source.queue?.group === context.group,
    )
    .flatMap(({ members }) => members);
}

function minOf(of: readonly number[]): number | null {
  return of.length === 0 ? null : Math.min(...of);
}

function sinceStep({ outcomes, stepAt }: Facts): WriteResult[] {
  return outcomes.filter(({ at }) => at >= stepAt);
}

function publishes(subject: string, facts: Facts): WriteResult[] {
  return sinceStep(facts).filter(({ what }) => what.kind === 'publish' && subjectMatches(what.subject, subject));
}

function countOf(subject: string, facts: Facts, fits: (result: WriteResult['result']) => boolean): number {
  return publishes(subject, facts).filter(({ result }) => fits(result)).length;
}

function runsOn(subject: string, { publishRuns, stepAt }: Facts): ManyPublishes[] {
  return publishRuns.filter((run) => run.startedAt >= stepAt && subjectMatches(run.subject, subject));
}

function inRuns(subject: string, facts: Facts, count: (run: ManyPublishes) => number): number {
  return runsOn(subject, facts).reduce((sum, run) => sum + count(run), 0);
}

/** Counts the user's own publishes to the stream since `from` that were acked, without duplicates. */
function storedByHand({ subjects }: StreamSummary, from: number, { outcomes }: Facts): number {
  return outcomes.filter(
    ({ at, what, result }) =>
      at >= from &&
      what.kind === 'publish' &&
      result.is === 'acked' &&
      !result.isDuplicate &&
      subjects.some((pattern) => subjectMatches(what.subject, pattern)),
  ).length;
}

function gapsOf(load: LoadStatus) {
  return load.at === 'idle' ? [] : load.gaps;
}

function keyOf(context: { bucket: string; key: string }, { keys }: Facts): KeyFacts | undefined {
  return keys.find((key) => key.bucket === context.bucket && key.key === context.key);
}

function balanceOf(
  figure: 'handled' | 'waiting' | 'lost',
  { service, through }: { service: string; through: 'core' | 'consumer' },
  { play }: Facts,
): number | null {
  const kind = through === 'core' ? 'core' : 'stream';
  const counts = (play?.balance ?? [])
    .filter((row) => row.readers.includes(service) && row.through.kind === kind)
    .map((row) => row[figure]);
  return counts.length > 0 && counts.every((count) => count !== null) ? counts.reduce((a, b) => a + b) : null;
}
