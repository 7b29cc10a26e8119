import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { consumerFilters, consumerName, type PlannedConsumer } from '../document.ts';
import { withoutOverlap } from '../match/without-overlap.ts';
import type { Need, RetentionKind } from './needs.ts';
import { streamPatterns } from './stream-patterns.ts';

/** The parts of a proposed stream that are needed to plan its consumers. */
export interface Source {
  name: string;
  subjects: readonly string[];
  retention: RetentionKind;
  needs: readonly Need[];
}

/** If a consumer would have more filters than this, they are combined into wildcards. */
const MAX_FILTERS = 10;

/**
 * Plans the consumers of some streams. Each existing consumer moves to the stream that now stores its subjects, and
 * every other service that reads a stream gets a new consumer.
 *
 * @param subjectsBefore maps the name of each consumer's current stream to that stream's subjects
 */
export function consumersFor(
  streams: readonly Source[],
  existing: readonly PlannedConsumer[],
  subjectsBefore: ReadonlyMap<string, readonly string[]>,
): PlannedConsumer[] {
  const index = new PatternIndex<Stored>();
  for (const stream of streams) for (const subject of stream.subjects) index.add(subject, { stream, subject });
  const names = new Set(streams.map((stream) => stream.name));
  const moved = existing
    .flatMap((consumer) => follow(consumer, index, subjectsBefore.get(consumer.stream) ?? []))
    // Drop the consumers whose subjects no stream stores any more.
    .filter((consumer) => names.has(consumer.stream));
  const byStream = Map.groupBy(moved, (item) => item.stream);
  const added = streams.flatMap((stream) => {
    const own = byStream.get(stream.name) ?? [];
    // A work queue allows only one consumer per subject, so add none if it already has consumers.
    if (stream.retention === 'queue' && own.length > 0) return [];
    return readersOf(stream).filter((item) => !own.some((other) => consumerName(other) === consumerName(item)));
  });
  return [...moved, ...added];
}

interface Stored {
  stream: Source;
  subject: string;
}

function follow(consumer: PlannedConsumer, index: PatternIndex<Stored>, before: readonly string[]): PlannedConsumer[] {
  const filters = consumerFilters(consumer);
  const reads = filters.length > 0 ? filters : before;
  const parts = new Map<Source, string[]>();
  let isSame = true;
  for (const filter of reads) {
    const met = [...index.colliding(filter)];
    isSame &&= met.some(({ stream }) => stream.name === consumer.stream);
    for (const { stream, subject } of met) {
      const own = parts.get(stream) ?? [];
      parts.set(stream, own);
      own.push(subjectIntersection(filter, subject) ?? filter);
    }
  }
  if (isSame || parts.size === 0) return [consumer];
  return [...parts].map(([stream, own]) => ({
    ...withoutFilter(consumer),
    stream: stream.name,
    ...filterFields(own, stream.subjects),
  }));
}

function readersOf(stream: Source): PlannedConsumer[] {
  const readers = new Map<string, Set<Need>>();
  for (const need of stream.needs) {
    for (const reader of need.readers) readers.set(reader, (readers.get(reader) ?? new Set()).add(need));
  }
  return [...readers].map(([reader, needs]) => {
    const read = [...needs].flatMap((need) => need.patterns);
    const filters = read.length <= MAX_FILTERS ? read : shortened(stream, needs);
    return {
      stream: stream.name,
      durable_name: reader.replaceAll(/[^A-Za-z0-9_-]+/g, '-'),
      ...filterFields(needs.size === stream.needs.length ? stream.subjects : filters, stream.subjects),
      ack_policy: 'explicit',
    };
  });
}

/** Shortens the filters with wildcards that match no other subject of the stream. */
function shortened({ needs }: Source, read: ReadonlySet<Need>): string[] {
  const owned = needs.flatMap((need) => need.patterns.map((pattern) => ({ pattern, group: read.has(need) ? 0 : -1 })));
  return streamPatterns(owned).get(0) ?? [];
}

/** Returns the filter fields of a consumer; none if the consumer reads all subjects of the stream. */
function filterFields(filters: readonly string[], subjects: readonly string[]): Partial<PlannedConsumer> {
  const own = withoutOverlap(filters);
  if (own.length === subjects.length && own.every((item) => subjects.includes(item))) return {};
  return own.length === 1 ? { filter_subject: own[0] } : { filter_subjects: own };
}

function withoutFilter({ filter_subject: _one, filter_subjects: _several, ...rest }: PlannedConsumer): PlannedConsumer {
  return rest as PlannedConsumer;
}
