import type { JetlabError } from '#basics/errors/errors.ts';
import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { partitionCounts } from '#basics/subject/transform/partition.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { nanos, parseDuration } from '#basics/text/duration.ts';
import type { PlannedMapping } from '#broker/cluster/access/model/roles.ts';
import {
  consumerFilters,
  consumerName,
  KEEP_LABELS,
  streamSubjects,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
  type PlannedSubject,
} from '../document.ts';
import { changeBetween, type Change } from '../edit/change.ts';
import { designError } from '../errors.ts';
import { distinctOf, sampleValue } from '../placeholder.ts';
import { toPattern } from '../tokens.ts';
import { keyedSubjects, keysOf, partitionedSubject, patternsFor, type KeyedPattern } from './keyed-subjects.ts';
import { PRIORITY_GROUP } from './priority.ts';
import { TRIAL_LIMITS, type TrialInput } from './trial.ts';

/**
 * Where `partition()` is applied. `mapping`: the account maps the subjects when they are published. `source`: a new
 * stream copies them from the streams that store them now.
 */
export const PARTITION_METHODS = ['mapping', 'source'] as const;
export type PartitionMethod = (typeof PARTITION_METHODS)[number];

export const MAX_PARTITIONS = 256;
export const MAX_WORKERS = 64;
export const MAX_WORK_MS = 600_000;
export const USUAL_WORKERS = 3;
export const USUAL_WORK_MS = 20;

/** The user's choices for a partition plan. Jetlab picks a value for each choice that is missing. */
export interface PartitionChoices {
  /** The partition key: the name of a placeholder, with or without braces. */
  key?: string | undefined;
  workers?: number | undefined;
  /** How long a worker needs for one message. */
  workMs?: number | undefined;
  partitions?: number | undefined;
  way?: PartitionMethod | undefined;
}

/**
 * A plan to partition subjects by one key token: the `partition()` rules that assign each message to a partition, the
 * stream that stores the partitions, and one consumer for each.
 */
export interface PartitionPlan {
  key: string;
  way: PartitionMethod;
  /** The partition methods that this design allows. */
  ways: PartitionMethod[];
  workers: number;
  partitions: number;
  subjects: string[];
  rules: { from: string; to: string }[];
  mappings: PlannedMapping[];
  stream: PlannedStream;
  /** Consumer `n` is named `<prefix>-n`. */
  consumerPrefix: string;
  consumers: PlannedConsumer[];
  /** The planned messages per second; `null` if the design has no rates. */
  perSecond: number | null;
  mostPerSecond: number;
  /** Problems that the plan will cause, and its effects on other clients. */
  warnings: string[];
}

/** The assumed time from a worker's ack until it receives the partition's next message. */
const ROUND_TRIP_MS = 2;
/**
 * The share of the time that a partition's worker may be busy at the planned rate. The rest is headroom, because keys
 * never spread evenly and a partition must catch up after a pause.
 */
const BUSY_SHARE = 0.5;
const ACK_WAIT_MS = 10_000;

/**
 * Proposes partitions for the subjects that have the key.
 *
 * @throws JetlabError `partitions-refused`
 */
export function proposePartitions(design: Design, choices: PartitionChoices): PartitionPlan {
  const { workers = USUAL_WORKERS, workMs = USUAL_WORK_MS } = choices;
  const key = keyFor(design, choices.key);
  const subjects = keyedSubjects(design, key);
  const { name, prefix } = namesFor(subjects, key);
  const others = design.streams.filter((stream) => stream.name !== name);
  const originOf = (pattern: string) =>
    others.find((other) => streamSubjects(other).some((of) => isSubset(pattern, of)));
  // Source only from a stream with limits retention. On a work queue, the source's consumer would take messages away
  // from the other consumers.
  const canCopy = (pattern: string) => {
    const origin = originOf(pattern);
    return origin !== undefined && (origin['retention'] ?? 'limits') === 'limits';
  };
  const isCopied = subjects.every(({ subject }) => canCopy(toPattern(subject)));
  const isMapped = design.mappings.some((mapping) => isOf(mapping, prefix));
  const method = choices.way ?? (isCopied && !isMapped ? 'source' : 'mapping');
  if (method === 'source' && !isCopied) {
    throw refused(`No stream with the retention “limits” stores all subjects with {${key}}, so they cannot be copied.`);
  }
  const patterns = patternsFor(design, subjects, key, method === 'source' ? canCopy : () => true);
  requireSound(design, patterns, method, prefix);

  const perSecond = subjects.some(({ rate }) => rate !== undefined)
    ? subjects.reduce((sum, { rate = 0 }) => sum + rate, 0)
    : null;
  const eachPerSecond = 1_000 / (workMs + ROUND_TRIP_MS);
  const needed = Math.ceil((perSecond ?? 0) / (eachPerSecond * BUSY_SHARE) / workers);
  // At least two partitions per worker, so that several workers share the load of one that dies.
  const proposed = Math.min(MAX_PARTITIONS, Math.max(2, needed) * workers);
  // If the design already has these partitions, keep their number. A different number would move keys between
  // partitions, and the workers' code must match the existing consumers.
  const present = design.consumers.filter((consumer) => isConsumerOf(consumer, name, prefix)).length;
  const partitions = choices.partitions ?? (present || proposed);
  const rules = patterns.map((pattern) => ({
    from: pattern.pattern,
    to: partitionedSubject(pattern, prefix, partitions),
  }));
  const origins = others.filter((other) => rules.some(({ from }) => collides(streamSubjects(other), from)));
  const sources = origins
    .map((origin) => ({
      name: origin.name,
      subject_transforms: rules
        .filter(({ from }) => originOf(from) === origin)
        .map(({ from, to }) => ({ src: from, dest: to })),
    }))
    .filter((item) => item.subject_transforms.length > 0);
  const plan: PartitionPlan = {
    key,
    way: method,
    workers,
    partitions,
    rules,
    perSecond,
    consumerPrefix: prefix,
    ways: isCopied ? [...PARTITION_METHODS] : ['mapping'],
    subjects: subjects.map(({ subject }) => subject),
    mappings: method === 'mapping' ? rules.map(({ from, to }) => ({ subject: from, to: [{ subject: to }] })) : [],
    stream: {
      name,
      ...(method === 'mapping' ? { subjects: [`${prefix}.>`] } : { sources }),
      num_replicas: origins[0]?.['num_replicas'] ?? 3,
      ...ageFor(subjects, origins),
    },
    consumers: Array.from({ length: partitions }, (_, partition) => ({
      stream: name,
      durable_name: `${prefix}-${partition}`,
      filter_subject: `${prefix}.${partition}.>`,
      ack_policy: 'explicit',
      ack_wait: nanos({ seconds: Math.ceil(Math.max(ACK_WAIT_MS, 3 * workMs) / 1_000) }),
      // This keeps the order: the server delivers no further message of a partition until the pending one is acked.
      max_ack_pending: 1,
      priority_groups: [PRIORITY_GROUP],
      priority_policy: 'prioritized',
    })),
    mostPerSecond: Math.floor(partitions * eachPerSecond),
    warnings: [],
  };
  return { ...plan, warnings: [...sizeWarnings(design, plan), ...methodWarnings(design, plan, origins)] };
}

/** Writes the plan into the design, in place of an earlier plan for the same key. */
export function acceptPartitions(design: Design, plan: PartitionPlan): Change {
  const { stream, consumerPrefix: prefix } = plan;
  const isThere = design.streams.some(({ name }) => name === stream.name);
  const after: Design = {
    ...design,
    streams: isThere
      ? design.streams.map((item) => (item.name === stream.name ? keepingOwn(item, stream) : item))
      : [...design.streams, stream],
    consumers: [
      ...design.consumers.filter((consumer) => !isConsumerOf(consumer, stream.name, prefix)),
      ...plan.consumers,
    ],
    mappings: [...design.mappings.filter((mapping) => !isOf(mapping, prefix)), ...plan.mappings],
  };
  return changeBetween(design, after, `Add ${formatCountOf(plan.partitions, 'partition')} by {${plan.key}}`);
}

/** Whether the design already has these partitions. Limits that the user has changed are ignored. */
export function hasPartitions(design: Design, { stream, rules, consumers }: PartitionPlan): boolean {
  const there = design.streams.find(({ name }) => name === stream.name);
  if (there === undefined || 'sources' in there !== 'sources' in stream) return false;
  const written = JSON.stringify([there['sources'], design.mappings]);
  const names = new Set(design.consumers.filter((consumer) => consumer.stream === stream.name).map(consumerName));
  return (
    rules.every(({ to }) => written.includes(JSON.stringify(to))) &&
    consumers.every((consumer) => names.has(consumerName(consumer)))
  );
}

/** Returns the input for trying the plan in the lab, with three times as many sample keys as partitions. */
export function trialOf(design: Design, plan: PartitionPlan, maxAckPending: number): TrialInput {
  const { key, way, partitions, workers: members } = plan;
  const placeholder = design.placeholders.find(({ name }) => name === key) ?? { name: key, type: 'string' as const };
  const length = Math.min(TRIAL_LIMITS.keys, 3 * partitions);
  const keys = [...new Set(Array.from({ length }, (_, seed) => sampleValue(placeholder, seed)))];
  return { way, partitions, members, keys, maxAckPending };
}

function keyFor(design: Design, wanted: string | undefined): string {
  const keys = keysOf(design);
  const key = wanted?.replace(/^\{(.*)\}$/, '$1') ?? keys[0];
  if (key !== undefined && keys.includes(key)) return key;
  if (keys.length === 0) throw refused('No subject that a stream stores has a placeholder, such as {orderId}.');
  throw refused(`No subject that a stream stores has {${key}}. These can be the key: ${keys.join(', ')}.`);
}

/** Derives the stream name and the prefix, such as `ORDERS_BY_ORDER_ID` and `by-order-id`. */
function namesFor(subjects: readonly PlannedSubject[], key: string): { name: string; prefix: string } {
  const words = (text: string) =>
    text
      .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
      .split(/[^\p{L}\p{N}]+/u)
      .filter(Boolean);
  const firsts = new Set(subjects.map(({ subject }) => subject.split('.').find((token) => !/^[{*>]/.test(token))));
  const [first = ''] = firsts.size === 1 ? firsts : [];
  return {
    name: [...words(first), 'by', ...words(key)].join('_').toUpperCase(),
    prefix: ['by', ...words(key)].join('-').toLowerCase(),
  };
}

function requireSound(
  design: Design,
  patterns: readonly KeyedPattern[],
  method: PartitionMethod,
  prefix: string,
): void {
  for (const [at, { pattern }] of patterns.entries()) {
    const other = patterns.slice(at + 1).find((keyedPattern) => subjectsCollide(keyedPattern.pattern, pattern));
    if (other) throw refused(`${pattern} and ${other.pattern} overlap, so a message could be in two partitions.`);
    if (method === 'source') continue;
    if (/^\*(?:\.[*>]|$)/.test(pattern)) {
      throw refused(`A mapping of ${pattern} would also take the replies and requests of JetStream.`);
    }
    const taken = design.mappings.find(
      (mapping) => !isOf(mapping, prefix) && subjectsCollide(mapping.subject, pattern),
    );
    if (taken) throw refused(`The design already maps ${taken.subject}, and the server maps a message only once.`);
  }
}

/** The `max_age` that the subjects or their streams require; otherwise a week. */
function ageFor(subjects: readonly PlannedSubject[], origins: readonly PlannedStream[]): { max_age?: number } {
  const ages = [
    ...subjects.flatMap(({ keep }) => {
      if (keep === 'forever') return 0;
      return keep === undefined || KEEP_LABELS.some((word) => word === keep) ? [] : parseDuration(keep);
    }),
    ...origins.map((origin) => Number(origin['max_age'] ?? 0)),
  ];
  if (ages.includes(0)) return {};
  return { max_age: ages.length === 0 ? nanos({ days: 7 }) : Math.max(...ages) };
}

function sizeWarnings(design: Design, plan: PartitionPlan): string[] {
  const { key, partitions, workers, perSecond, mostPerSecond } = plan;
  const warnings: string[] = [];
  const placeholder = design.placeholders.find(({ name }) => name === key);
  const values = placeholder === undefined ? null : distinctOf(placeholder);
  const known = placeholder?.type === 'enum' ? placeholder.values : undefined;
  const used = known ? partitionCounts(known, partitions).filter((count) => count > 0).length : (values ?? partitions);
  if (used < partitions) {
    warnings.push(
      `{${key}} has ${formatCountOf(values ?? used, 'value')}, so ${known ? 'only' : 'at most'} ${used} of ${partitions} partitions get messages. A key with more values spreads the work better.`,
    );
  }
  if (partitions < workers) {
    warnings.push(`There are fewer partitions than workers, so ${workers - partitions} of them can only stand by.`);
  }
  const max = Math.floor((mostPerSecond * Math.min(used, partitions)) / partitions);
  if (perSecond !== null && perSecond > max) {
    warnings.push(
      `The workers will fall behind: ${formatCount(Math.round(perSecond))} msg/s arrive, and they can do ${formatCount(max)}.`,
    );
  }
  return warnings;
}

function methodWarnings(design: Design, plan: PartitionPlan, origins: readonly PlannedStream[]): string[] {
  const { way, rules, key, consumerPrefix: prefix } = plan;
  const names = origins.map(({ name }) => name);
  if (way === 'source') {
    return names.length < 2
      ? []
      : [
          `The messages come from ${names.join(' and ')}. Two of one {${key}} keep their order only if they come from the same stream. With a mapping, all do.`,
        ];
  }
  const isMeant = (filters: readonly string[]) => rules.some(({ from }) => collides(filters, from));
  const readers = design.consumers
    .filter(
      (consumer) =>
        names.includes(consumer.stream) &&
        (consumerFilters(consumer).length === 0 || isMeant(consumerFilters(consumer))),
    )
    .map(consumerName);
  const past = design.mappings.filter(
    (mapping) =>
      !isOf(mapping, prefix) && isMeant(mapping.to.map(({ subject }) => subject.replaceAll(/\{\{.*?\}\}/g, '*'))),
  );
  return [
    ...(names.length === 0
      ? []
      : [
          `These messages will no longer reach ${names.join(' and ')}${readers.length === 0 ? '' : `, or the consumers ${readers.join(', ')}`}.`,
        ]),
    ...past.map(
      ({ subject }) =>
        `Messages that are mapped from ${subject} get no partition: the server maps a message only once.`,
    ),
  ];
}

/**
 * Merges a new stream plan with the stream that the design already has. Subjects and sources come from the new plan.
 * For all other settings the existing stream wins, because the user may have changed its replicas or limits.
 */
function keepingOwn({ subjects: _subjects, sources: _sources, ...own }: PlannedStream, next: PlannedStream) {
  return { ...next, ...own };
}

function isConsumerOf(consumer: PlannedConsumer, stream: string, prefix: string): boolean {
  return consumer.stream === stream && consumerName(consumer).replace(/\d+$/, '') === `${prefix}-`;
}

function isOf(mapping: PlannedMapping, prefix: string): boolean {
  return mapping.to.some(({ subject }) => subject.startsWith(`${prefix}.{{partition(`));
}

function collides(patterns: readonly string[], pattern: string): boolean {
  return patterns.some((candidate) => subjectsCollide(candidate, pattern));
}

function refused(reason: string): JetlabError {
  return designError('partitions-refused', { reason });
}
