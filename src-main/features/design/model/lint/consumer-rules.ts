import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { canMatch, storedSubjects } from '#basics/subject/stored-subjects.ts';
import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import {
  consumerFilters,
  consumerName,
  streamSubjects,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
} from '../document.ts';
import { addItem, updateItem } from '../edit/items.ts';
import type { PlannedIndex } from '../match/planned-index.ts';
import { storedName } from '../system/routes.ts';
import { NAME_REFUSED, partialWildcards } from './names.ts';
import type { Fix, RuleResult, ViolationTarget } from './violation.ts';

interface Known {
  stream: PlannedStream | undefined;
  /** The revision of the planned subjects for which these results were computed. */
  revision: number;
  results: readonly RuleResult[];
  /**
   * The violations for filters that begin with a placeholder. They are kept apart from `results`, so that a filter that
   * several consumers share is reported only once.
   */
  firsts: readonly { filter: string; result: RuleResult }[];
}

/**
 * Checks consumers against their streams and the planned subjects. Caches a consumer's violations until its stream or
 * the subjects change.
 */
export class ConsumerLint {
  #known = new WeakMap<PlannedConsumer, Known>();
  #around = '';

  /** @param revision changes whenever the subjects of `planned` change */
  check(design: Design, planned: PlannedIndex, revision: number): RuleResult[] {
    const streams = new Map(design.streams.map((stream) => [stream.name, stream]));
    const deadLetters = design.streams.flatMap(streamSubjects).filter((subject) => /^(?:\$JS|\*|>)/.test(subject));
    const mapped = design.mappings.flatMap(({ to }) =>
      to.map(({ subject }) => subject.replaceAll(/\{\{.*?\}\}/g, '*')),
    );
    const around = JSON.stringify([deadLetters, mapped]);
    if (around !== this.#around) {
      this.#around = around;
      this.#known = new WeakMap();
    }
    const reported: RuleResult[] = [];
    const firsts = new Map<string, RuleResult>();
    for (const consumer of design.consumers) {
      const stream = streams.get(consumer.stream);
      let known = this.#known.get(consumer);
      if (known === undefined || known.stream !== stream || known.revision !== revision) {
        known = { stream, revision, ...checkConsumer(consumer, stream, { deadLetters, mapped }, planned) };
        this.#known.set(consumer, known);
      }
      reported.push(...known.results);
      for (const first of known.firsts) firsts.set(first.filter, first.result);
    }
    return [...reported, ...firsts.values(), ...checkWorkQueues(design, streams)];
  }
}

function checkConsumer(
  consumer: PlannedConsumer,
  stream: PlannedStream | undefined,
  { deadLetters, mapped }: { deadLetters: readonly string[]; mapped: readonly string[] },
  planned: PlannedIndex,
): Pick<Known, 'results' | 'firsts'> {
  const reported: RuleResult[] = [];
  const name = consumerName(consumer);
  const target: ViolationTarget = { is: 'consumer', stream: consumer.stream, consumer: name };
  if (NAME_REFUSED.test(name)) {
    reported.push({
      rule: 'name-refused',
      target,
      text: `${name}: the name of a consumer cannot contain spaces or . * > / \\`,
    });
  }
  if (stream === undefined) {
    reported.push({
      rule: 'unknown-stream',
      target,
      text: `Consumer ${name} needs the stream ${consumer.stream}, which is not in the design.`,
    });
    return { results: reported, firsts: [] };
  }
  const filters = consumerFilters(consumer);
  reported.push(...partialWildcards(filters, target, `Consumer ${name}`));
  for (const filter of filters) reported.push(...checkFilter(consumer, filter, stream, planned, mapped));
  const deleted = whyDeletedSoon(consumer, stream);
  if (deleted !== null)
    reported.push({ rule: 'consumer-not-durable', target, text: deleted, fixes: [makeDurable(stream.name, name)] });
  const max = Number(consumer['max_deliver'] ?? -1);
  const advisory = `$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.${stream.name}.${name}`;
  if (max > 0 && !deadLetters.some((subject) => isSubset(advisory, subject))) {
    const text = `After ${max} deliveries the server stops delivering a message to ${name}, and no stream keeps the advisory about it.`;
    reported.push({ rule: 'no-dead-letters', target, text, fixes: [keepAdvisories] });
  }
  return { results: reported, firsts: filters.flatMap((filter) => placeholderFirst(filter, name, target)) };
}

/**
 * Returns a warning for a consumer that has a name but is not durable, unless it or its stream's `consumer_limits` sets
 * `inactive_threshold`; otherwise `null`.
 */
export function whyDeletedSoon(consumer: PlannedConsumer, stream: PlannedStream | undefined): string | null {
  const limits = stream?.['consumer_limits'] as { inactive_threshold?: unknown } | null | undefined;
  if (!consumer.name || consumer.durable_name || consumer['inactive_threshold'] || limits?.inactive_threshold)
    return null;
  return `Consumer ${consumer.name} has no durable_name, so the server deletes it after 5 s without a reader.`;
}

function makeDurable(stream: string, name: string): Fix {
  return {
    title: 'Make it durable',
    safe: false,
    change(design) {
      const at = design.consumers.findIndex((consumer) => consumer.stream === stream && consumer.name === name);
      return updateItem(design, 'consumers', at, { durable_name: name });
    },
  };
}

function placeholderFirst(filter: string, name: string, target: ViolationTarget): Known['firsts'] {
  const tokens = filter.split('.');
  const lastLiteral = tokens.findLastIndex((token) => token !== '*' && token !== '>');
  if (tokens[0] !== '*' || lastLiteral < 0) return [];
  const text = `The filter ${filter} of consumer ${name} starts with a wildcard. Put ${tokens[lastLiteral] ?? ''} before it.`;
  return [{ filter, result: { rule: 'placeholder-first', target, text } }];
}

function checkFilter(
  consumer: PlannedConsumer,
  filter: string,
  stream: PlannedStream,
  planned: PlannedIndex,
  mapped: readonly string[],
): RuleResult[] {
  const name = consumerName(consumer);
  const target = { is: 'consumer' as const, stream: consumer.stream, consumer: name };
  const own = streamSubjects(stream);
  const config = StreamConfig.safeParse({ ...stream, subjects: own }).data;
  const inStream = config === undefined || canMatch([filter], storedSubjects(config, new Map())) !== false;
  // If a transform or a mapping renames subjects, do not report a filter for matching no planned subject. The design
  // lists subjects as they are published, but the filter may use the renamed subjects.
  const isRenamed =
    config?.subject_transform ||
    config?.sources?.some((source) => source.subject_transforms?.length) ||
    mapped.some((subject) => subjectsCollide(subject, filter));
  if (inStream && (planned.size === 0 || isRenamed || planned.hasColliding(filter))) return [];
  const published = planned.closest(filter, own);
  const stored = published === null ? null : storedName(stream, published);
  const closest = stored === filter ? null : stored;
  const why = inStream
    ? closest === null
      ? 'It matches no subject of the design.'
      : `The closest subject has ${closest.split('.').length} tokens: ${closest}.`
    : `${stream.name} has no subject that matches.`;
  const fixes: Fix[] =
    closest === null
      ? []
      : [{ title: `Use ${closest}`, safe: false, change: (now) => withFilter(now, target, filter, closest) }];
  return [
    {
      rule: 'filter-matches-nothing',
      target,
      text: `The filter ${filter} of consumer ${name} matches nothing. ${why}`,
      fixes,
    },
  ];
}

function withFilter(design: Design, target: { stream: string; consumer: string }, from: string, to: string) {
  const at = design.consumers.findIndex(
    (consumer) =>
      consumer.stream === target.stream &&
      consumerName(consumer) === target.consumer &&
      consumerFilters(consumer).includes(from),
  );
  const list = design.consumers[at]?.filter_subjects;
  if (list !== undefined && list.length > 0) {
    return updateItem(design, 'consumers', at, { filter_subjects: list.map((item) => (item === from ? to : item)) });
  }
  return updateItem(design, 'consumers', at, { filter_subject: to });
}

function* checkWorkQueues(design: Design, streams: ReadonlyMap<string, PlannedStream>): Generator<RuleResult> {
  const seen = new Map<string, PatternIndex<{ order: number; consumer: PlannedConsumer }>>();
  for (const [order, consumer] of design.consumers.entries()) {
    if (streams.get(consumer.stream)?.['retention'] !== 'workqueue') continue;
    const index = seen.get(consumer.stream) ?? new PatternIndex();
    seen.set(consumer.stream, index);
    const filters = consumerFilters(consumer);
    const mine = filters.length > 0 ? filters : ['>'];
    const met = mine.flatMap((filter) => [...index.colliding(filter)]).toSorted((a, b) => a.order - b.order);
    for (const filter of mine) index.add(filter, { order, consumer });
    const other = met[0]?.consumer;
    if (other === undefined) continue;
    const code = filters.length === 0 && consumerFilters(other).length === 0 ? 10099 : 10100;
    const name = consumerName(consumer);
    yield {
      rule: 'work-queue-filters',
      target: { is: 'consumer', stream: consumer.stream, consumer: name },
      also: [{ is: 'consumer', stream: other.stream, consumer: consumerName(other) }],
      text: `${name} and ${consumerName(other)} get the same messages of the work queue ${consumer.stream}. The server refuses this (${code}).`,
    };
  }
}

const keepAdvisories: Fix = {
  title: 'Add stream DEAD_LETTERS',
  safe: true,
  change: (design) =>
    addItem(design, 'streams', {
      name: 'DEAD_LETTERS',
      description: 'Advisories about messages that reached max_deliver, with their stream and sequence',
      subjects: ['$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>'],
      num_replicas: 3,
    }),
};
