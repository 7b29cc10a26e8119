import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import {
  consumerFilters,
  consumerName,
  streamSubjects,
  subscriberName,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
  type PlannedSubject,
} from '#features/design/model/document.ts';
import { Coverage, type Capture } from '#features/design/model/match/coverage.ts';
import { consumerReaders } from '#features/design/model/system/consumer-readers.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { Lane, RowFacts, Take } from '../map/map-facts.ts';

/** The parts of a design that are needed to compute which streams and consumers cover a subject. */
export interface CoverSource {
  streams: readonly PlannedStream[];
  consumers: readonly PlannedConsumer[];
  services: Design['services'];
  coverage: Coverage;
  /** The index of each stream's column on the subject map. */
  laneOf: ReadonlyMap<string, number>;
}

export function coverSource(design: Pick<Design, 'streams' | 'consumers' | 'services' | 'placeholders'>): CoverSource {
  return {
    streams: design.streams,
    consumers: design.consumers,
    services: design.services,
    coverage: new Coverage(design),
    laneOf: new Map(design.streams.map((stream, i) => [stream.name, i])),
  };
}

/**
 * Returns the columns (lanes) of the subject map, one for each stream of the design. A stream that the cluster does not
 * have is marked as a draft.
 */
export function lanesOf(design: Pick<Design, 'streams'>, live: ReadonlySet<string>): Lane[] {
  const index = new PatternIndex<PlannedStream>();
  for (const stream of design.streams) for (const subject of streamSubjects(stream)) index.add(subject, stream);
  return design.streams.map((stream) => ({
    stream: stream.name,
    state: live.has(stream.name) ? 'live' : 'draft',
    inConflict: streamSubjects(stream).some((own) => [...index.colliding(own)].some((other) => other !== stream)),
  }));
}

/** Computes what the subject map shows in the row of one subject, such as the streams that store it. */
export function factsOfSubject(subject: PlannedSubject, source: CoverSource, rate: number | null): RowFacts {
  const cover = coverOf(source.coverage.capturesOf(subject.subject), source);
  if (cover.captured === 'part' && source.coverage.isStored(subject.subject)) cover.captured = 'stream';
  const declared =
    subject.durability === undefined ? null : subject.durability === 'loss-critical' ? 'critical' : 'tolerant';
  const consumers = consumersOf(toPattern(subject.subject), source, cover.lanes);
  const subscribers = new Set(subject.subscribers?.map(subscriberName));
  const readers = new Set(consumers.map(consumerReaders(source.services ?? [], subscribers)));
  return {
    ...cover,
    declared,
    verdict: verdictOf(declared, cover.captured),
    // A service that reads one of the consumers is no further receiver.
    consumers: [...new Set([...consumers.map(consumerName), ...subscribers.difference(readers)])],
    rate,
  };
}

/** Computes what the subject map shows in the row of a folded branch, without checking each of its subjects. */
export function factsOfBranch(
  branch: { path: string; critical: number; tolerant: number },
  source: CoverSource,
  rate: number | null,
): RowFacts {
  const pattern = `${toPattern(branch.path)}.>`;
  const cover = coverOf(capturesOfPattern(pattern, source.streams), source);
  const declared =
    branch.critical > 0 && branch.tolerant > 0
      ? 'mixed'
      : branch.critical > 0
        ? 'critical'
        : branch.tolerant > 0
          ? 'tolerant'
          : null;
  return {
    ...cover,
    declared,
    verdict: cover.captured === 'overlap' ? 'down' : 'fits',
    consumers: consumersOf(pattern, source, cover.lanes).map(consumerName),
    rate,
  };
}

function coverOf(
  captures: readonly Capture[],
  { streams, laneOf }: CoverSource,
): Pick<RowFacts, 'lanes' | 'conflict' | 'captured'> {
  const lanes: (Take | undefined)[] = Array.from({ length: streams.length });
  const conflict: number[] = [];
  for (const capture of captures) {
    const lane = laneOf.get(capture.stream);
    if (lane === undefined) continue;
    lanes[lane] = capture.extent;
    const meets = captures.some(
      (other) => other !== capture && capture.by.some((own) => other.by.some((its) => subjectsCollide(own, its))),
    );
    if (meets) conflict.push(lane);
  }
  const captured =
    conflict.length > 0 ? 'overlap' : lanes.includes('all') ? 'stream' : captures.length > 0 ? 'part' : 'core';
  return { lanes, conflict, captured };
}

function capturesOfPattern(pattern: string, streams: readonly PlannedStream[]): Capture[] {
  return streams.flatMap((stream): Capture[] => {
    const by = streamSubjects(stream).filter((subject) => subjectsCollide(subject, pattern));
    if (by.length === 0) return [];
    return [{ stream: stream.name, extent: by.some((subject) => isSubset(pattern, subject)) ? 'all' : 'part', by }];
  });
}

function consumersOf(pattern: string, source: CoverSource, lanes: RowFacts['lanes']): PlannedConsumer[] {
  return source.consumers.filter((consumer) => {
    if (!lanes[source.laneOf.get(consumer.stream) ?? -1]) return false;
    const filters = consumerFilters(consumer);
    return filters.length === 0 || filters.some((filter) => subjectsCollide(toPattern(filter), pattern));
  });
}

function verdictOf(declared: RowFacts['declared'], captured: RowFacts['captured']): RowFacts['verdict'] {
  if (captured === 'overlap') return 'down';
  if (declared === 'critical' && captured !== 'stream') return 'down';
  if (declared === 'tolerant' && captured !== 'core') return 'late';
  return 'fits';
}
