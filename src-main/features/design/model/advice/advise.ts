import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { isSubset } from '#basics/subject/subject.ts';
import {
  streamSubjects,
  type Design,
  type Placeholder,
  type PlannedConsumer,
  type PlannedStream,
} from '../document.ts';
import { changeBetween, type Change } from '../edit/change.ts';
import { keepReaders } from '../edit/service-uses.ts';
import { withFlows } from '../flow/with-flows.ts';
import { sourceOf } from '../lint/fixes.ts';
import { coveringWildcards } from '../match/covering-wildcards.ts';
import { placeholdersByName } from '../placeholder.ts';
import { toPattern } from '../tokens.ts';
import { isInBranch } from '../tree/token-tree.ts';
import { allSubjects, captureOf, type Capture } from './capture.ts';
import { costOf, diskOf, replicasOf, type Disk, type PlanCost } from './cost.ts';
import { ageOf, groupsOf, type Approach, type Group } from './groups.ts';
import { needsOf, type Need, type Needs, type RetentionKind } from './needs.ts';
import { ordersOf, type KeptOrder } from './orders.ts';
import { consumersFor } from './readers.ts';
import { reasonsOf } from './reasons.ts';
import { namesOf } from './stream-names.ts';

/** Two or three proposals of streams for a branch of a design, based on the needs of its subjects. */
export interface Advice {
  /** Path of the branch; empty for the whole design. */
  branch: string;
  /** Number of subjects that a stream should store. */
  stored: number;
  /** Number of subjects that need no stream. */
  core: number;
  /** Sentences that state what Jetlab assumed where the design declares nothing. */
  assumed: string[];
  /** Subjects that no stream can store, because they begin with a wildcard. */
  impossible: string[];
  /** The cost of the streams that the design has for this branch now; `null` if it has none. */
  now: PlanCost | null;
  /** The proposal that suits most designs comes first. Empty if no subject needs a stream. */
  proposals: Proposal[];
}

export interface Proposal {
  id: Approach;
  title: string;
  /** When to choose this proposal. */
  about: string;
  streams: ProposedStream[];
  /** All consumers of the proposed streams, including those that the design already has. */
  consumers: PlannedConsumer[];
  /** Streams of the design that the proposal replaces. */
  removes: string[];
  cost: PlanCost;
  orders: KeptOrder[];
  /** Whether the design already has the proposed streams and consumers. */
  isDone: boolean;
}

export interface ProposedStream {
  config: PlannedStream;
  /** The stream's retention kind. The field is named `way` because `design advise --json` prints that name. */
  way: RetentionKind;
  /** The number of planned subjects that the stream stores. */
  subjects: number;
  /** Planned messages per second. `null` if no subject has a rate. */
  perSecond: number | null;
  disk: Disk;
  reasons: string[];
}

const APPROACHES: readonly Pick<Proposal, 'id' | 'title' | 'about'>[] = [
  {
    id: 'balanced',
    title: 'Balanced',
    about:
      'A stream for each domain. Domains of one owner with the same needs share one. Choose this unless you have a reason not to.',
  },
  {
    id: 'fewest',
    title: 'Fewest streams',
    about:
      'One stream for each retention: least to operate. All teams share its limits, and one leader writes all its messages.',
  },
  {
    id: 'separate',
    title: 'All domains apart',
    about: 'Each domain has its own limits, and you can move or restore it alone. More Raft groups.',
  },
];

/**
 * Proposes streams and consumers for a branch of a design.
 *
 * @param branch the path of the branch; empty for the whole design
 * @param changes `new` keeps the design's streams as they are, and proposes streams only for the other subjects
 */
export function adviseDesign(written: Design, branch = '', changes: 'all' | 'new' = 'all'): Advice {
  const whole = withFlows(written);
  const others = coveringWildcards(whole.subjects);
  const design = { ...whole, subjects: whole.subjects.filter((subject) => !others.has(subject)) };
  const needs = needsOf(design, branch);
  const before =
    changes === 'all'
      ? streamsBefore(design, branch, needs.stored)
      : { own: [], fixed: design.streams.flatMap(streamSubjects) };
  const fixed = new PatternIndex<string>();
  for (const subject of before.fixed) fixed.add(subject, subject);
  const isFixed = (pattern: string): boolean => [...fixed.colliding(pattern)].some((by) => isSubset(pattern, by));
  const stored = needs.stored.filter((need) => !need.patterns.every(isFixed));
  const placeholders = placeholdersByName(design.placeholders);
  const proposals: Proposal[] = [];
  if (stored.length > 0) {
    const kept = { subjects: needs.stored.length - stored.length, streams: design.streams.length };
    const groups = groupsOf(stored, changes === 'new' ? kept : undefined);
    for (const approach of APPROACHES) {
      const proposal = propose(approach, groups(approach.id), { design, before, placeholders });
      const isNew = proposals.every((other) => !sameJson(streamsOf(other), streamsOf(proposal)));
      if (isNew) proposals.push(proposal);
    }
  }
  return { branch, ...describe(needs), now: costBefore(design, before, stored, placeholders), proposals };
}

/** Returns the edit that puts the streams and consumers of a proposal into the design. */
export function acceptProposal(design: Design, proposal: Proposal): Change {
  const next = keepReaders(design, withProposal(design, proposal));
  const count = proposal.streams.length;
  return changeBetween(design, next, `Form ${count === 1 ? 'one stream' : `${count} streams`}`);
}

function describe({
  stored,
  core,
  assumed,
  impossible,
}: Needs): Pick<Advice, 'stored' | 'core' | 'assumed' | 'impossible'> {
  return { stored: stored.length, core, assumed, impossible };
}

interface Before {
  /**
   * The streams that a proposal may change. Each stores subjects of this branch that need a stream, and no planned
   * subject of another branch.
   */
  own: readonly PlannedStream[];
  /** The subjects of the streams that are not in `own`. A proposal must leave those streams unchanged. */
  fixed: readonly string[];
}

function streamsBefore(design: Design, branch: string, needs: readonly Need[]): Before {
  const index = new PatternIndex<boolean>();
  const stored = new Set(needs.map((need) => need.planned));
  for (const planned of design.subjects) {
    if (stored.has(planned)) index.add(toPattern(planned.subject), true);
    else if (branch !== '' && !isInBranch(planned.subject, branch)) index.add(toPattern(planned.subject), false);
  }
  const own = design.streams.filter((stream) => {
    // A proposal must not change a stream that has a mirror or sources. The exception is a stream that has sources and
    // keeps only the last message per subject, because proposals themselves create streams of that kind.
    const isCopy = stream['sources'] != null && stream['max_msgs_per_subject'] !== 1;
    if (stream['mirror'] != null || isCopy) return false;
    const subjects = allSubjects(stream);
    const met = new Set(subjects.flatMap((subject) => [...index.colliding(subject)]));
    return met.has(true) && !met.has(false) && subjects.every((subject) => !subject.startsWith('$'));
  });
  const fixed = design.streams.filter((stream) => !own.includes(stream)).flatMap(streamSubjects);
  return { own, fixed };
}

interface Scope {
  design: Design;
  before: Before;
  placeholders: ReadonlyMap<string, Placeholder>;
}

function propose(
  approach: (typeof APPROACHES)[number],
  groups: readonly Group[],
  { design, before, placeholders }: Scope,
): Proposal {
  const captures = captureOf(groups, design.subjects, before.fixed);
  const reused = reusedStreams(groups, captures, before.own);
  const made = namesOf(groups, new Set(design.streams.map((stream) => stream.name)));
  const names = groups.map((_, at) => reused[at]?.name ?? made[at] ?? '');
  const streams = groups.map((group, at) => {
    const { subjects, copies } = captures[at] ?? { subjects: [], copies: [] };
    const sources = copies.map(({ from, subjects: copied }) => sourceOf(names[from] ?? '', copied));
    return { ...group, config: configOf(group, reused[at], { name: names[at] ?? '', subjects, sources }) };
  });
  const consumers = consumersFor(
    streams.map(({ config, retention, needs }) => ({
      name: config.name,
      subjects: allSubjects(config),
      retention,
      needs,
    })),
    design.consumers.filter((consumer) => before.own.some((stream) => stream.name === consumer.stream)),
    new Map(before.own.map((stream) => [stream.name, allSubjects(stream)])),
  );
  const proposal: Proposal = {
    ...approach,
    streams: streams.map((stream) => {
      const disk = diskOf(stream, placeholders);
      const hasRate = stream.needs.some((need) => need.planned.rate !== undefined);
      return {
        config: stream.config,
        way: stream.retention,
        subjects: stream.needs.length,
        perSecond: hasRate ? Math.round(stream.rate * 100) / 100 : null,
        disk,
        reasons: reasonsOf(stream, disk),
      };
    }),
    consumers,
    removes: before.own.map((item) => item.name).filter((name) => !names.includes(name)),
    cost: costOf(streams, consumers, placeholders),
    orders: ordersOf(streams),
    isDone: false,
  };
  return { ...proposal, isDone: acceptProposal(design, proposal).steps.length === 0 };
}

/**
 * Picks, for each group, the existing stream that stores most of the group's subjects. Reusing that stream lets a live
 * stream keep its messages.
 */
function reusedStreams(
  groups: readonly Group[],
  captures: readonly Capture[],
  own: readonly PlannedStream[],
): (PlannedStream | undefined)[] {
  const stores = storedNeeds(own);
  const before = new Map(own.map((stream) => [allSubjects(stream).toSorted().join(' '), stream]));
  const fits = groups.flatMap((group, at) => {
    const { subjects = [], copies = [] } = captures[at] ?? {};
    const same = before.get([...subjects, ...copies.flatMap((copy) => copy.subjects)].toSorted().join(' '));
    return [...stores(group.needs)].flatMap(([stream, needs]) => {
      if (retentionOf(group.retention) !== (stream['retention'] ?? 'limits')) return [];
      if (stream === same) return [{ at, stream, common: Infinity }];
      // A group of more than two domains reuses a stream only if the stream stores at least half of the group's
      // subjects. Without this rule, the group could get a stream that is named after just one of its domains.
      const isAlike = group.domains.length <= 2 || needs.length * 2 >= group.needs.length;
      return isAlike ? [{ at, stream, common: needs.length }] : [];
    });
  });
  const found: (PlannedStream | undefined)[] = groups.map(() => undefined);
  const used = new Set<PlannedStream>();
  for (const { at, stream } of fits.toSorted((a, b) => b.common - a.common)) {
    if (found[at] !== undefined || used.has(stream)) continue;
    found[at] = stream;
    used.add(stream);
  }
  return found;
}

/** Returns a function that groups needs by the streams that currently store their subjects. */
function storedNeeds(streams: readonly PlannedStream[]): (needs: readonly Need[]) => Map<PlannedStream, Need[]> {
  const index = new PatternIndex<PlannedStream>();
  for (const stream of streams) for (const subject of allSubjects(stream)) index.add(subject, stream);
  return (needs) => {
    const found = new Map<PlannedStream, Need[]>();
    for (const need of needs) {
      for (const stream of new Set(need.patterns.flatMap((pattern) => [...index.colliding(pattern)]))) {
        const own = found.get(stream);
        if (own === undefined) found.set(stream, [need]);
        else own.push(need);
      }
    }
    return found;
  };
}

function retentionOf(retentionKind: RetentionKind): string {
  return retentionKind === 'queue' ? 'workqueue' : retentionKind === 'interest' ? 'interest' : 'limits';
}

/** Builds the stream configuration for a group. If the design already has the stream, its other fields are kept. */
function configOf(
  { retention, replicas, needs }: Group,
  existing: PlannedStream | undefined,
  { name, subjects, sources }: { name: string; subjects: string[]; sources: object[] },
): PlannedStream {
  const before = existing === undefined ? [] : streamSubjects(existing);
  const isSame = before.length === subjects.length && subjects.every((subject) => before.includes(subject));
  const config: PlannedStream = { ...existing, name };
  if (!isSame) config.subjects = subjects;
  if (subjects.length === 0) delete config.subjects;
  if (sources.length > 0) config['sources'] = sources;
  if (existing === undefined || replicasOf(existing) < replicas) config['num_replicas'] = replicas;
  if (retention === 'queue' || retention === 'interest') config['retention'] = retentionOf(retention);
  if (retention === 'last')
    Object.assign(config, { max_msgs_per_subject: 1, allow_direct: existing?.['allow_direct'] ?? true });
  const maxAge = ageOf(needs, (need) => need.stays);
  if (retention === 'log' && maxAge > 0) config['max_age'] = maxAge;
  if (retention === 'log' && maxAge === 0) delete config['max_age'];
  return config;
}

/** Returns the design with a proposal applied. Unchanged streams and consumers keep their identity and position. */
function withProposal(design: Design, proposal: Proposal): Design {
  const next = new Map(proposal.streams.map(({ config }) => [config.name, config]));
  const gone = new Set(proposal.removes);
  const isOurs = (name: string): boolean => gone.has(name) || next.has(name);
  const streams = design.streams.flatMap((stream) =>
    gone.has(stream.name) ? [] : [same(stream, next.get(stream.name))],
  );
  const known = new Set(streams.map((stream) => stream.name));
  const wanted = new Set(proposal.consumers.map((consumer) => JSON.stringify(consumer)));
  const consumers = design.consumers.filter(
    (consumer) => !isOurs(consumer.stream) || wanted.has(JSON.stringify(consumer)),
  );
  const there = new Set(consumers.map((consumer) => JSON.stringify(consumer)));
  return {
    ...design,
    streams: [...streams, ...[...next.values()].filter((item) => !known.has(item.name))],
    consumers: [...consumers, ...proposal.consumers.filter((consumer) => !there.has(JSON.stringify(consumer)))],
  };
}

function same(before: PlannedStream, after: PlannedStream | undefined): PlannedStream {
  return after === undefined || sameJson(before, after) ? before : after;
}

function costBefore(
  design: Design,
  { own }: Before,
  stored: readonly Need[],
  placeholders: ReadonlyMap<string, Placeholder>,
): PlanCost | null {
  if (own.length === 0) return null;
  const needs = storedNeeds(own)(stored);
  const streams = own.map((config) => ({ config, needs: needs.get(config) ?? [], retention: retentionKindOf(config) }));
  return costOf(streams, design.consumers, placeholders);
}

function retentionKindOf(config: PlannedStream): RetentionKind {
  if (config['retention'] === 'workqueue') return 'queue';
  if (config['retention'] === 'interest') return 'interest';
  return config['max_msgs_per_subject'] === 1 ? 'last' : 'log';
}

function streamsOf(proposal: Proposal): unknown {
  return proposal.streams.map((stream) => [...(stream.config.subjects ?? [])].toSorted().join(' ')).toSorted();
}

function sameJson(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
