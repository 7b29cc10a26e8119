import { nearMiss, type NearMiss } from '#basics/subject/near-miss.ts';
import { mayPublish, maySubscribe, type Decision } from '#basics/subject/permission.ts';
import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { hasWildcard, isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { mapSubject, type MappedTo } from '#basics/subject/transform/mapping.ts';
import { type PlannedRole } from '#broker/cluster/access/model/roles.ts';
import type { PublishOutcome } from '#features/message/model/publish-outcome.ts';
import {
  consumerFilters,
  consumerName,
  streamSubjects,
  subscriberName,
  subscriberQueue,
  type Design,
} from '../document.ts';
import { coreReaders } from '../system/core-readers.ts';
import { toPattern } from '../tokens.ts';
import { plannedOutcome, storedAs } from './planned-outcome.ts';

/**
 * A receiver (stream, consumer, subscriber or mapping) that gets messages on the tested subject, or whose pattern
 * almost matches it.
 */
export interface Reach {
  kind: 'stream' | 'consumer' | 'subscriber' | 'queue' | 'mapping';
  /**
   * The receiver's name: a stream (`ORDERS`), a consumer (`ORDERS/billing`), a service, `service/queue`, or a mapping's
   * subject.
   */
  name: string;
  /** The receiver's pattern. If it has several, the one that matches or is closest. */
  pattern: string;
  /** `part`: the tested subject has wildcards, and the receiver gets only some of its matches. */
  reached: 'all' | 'part' | 'no';
  /** The intersection of the tested subject and `pattern`; `null` if the receiver does not get the subject. */
  common: string | null;
  miss: NearMiss | null;
}

export interface RoleReach {
  role: string;
  publish: Decision;
  subscribe: Decision;
}

export interface MatchTest {
  subject: string;
  isWildcard: boolean;
  /** The subjects to which the account's mappings send the tested subject. */
  mapped: MappedTo[];
  /** Receivers first, then near misses, closest first. */
  reaches: Reach[];
  roles: RoleReach[];
  /** The planned subjects that match the tested subject. */
  planned: string[];
  /** What the planned streams do with a message on the tested subject; `null` if that subject has wildcards. */
  outcome: PublishOutcome | null;
}

/** The maximum number of near misses to report. */
const MISSES = 50;

/**
 * Finds the receivers of `asked`, which can be a literal subject, a wildcard pattern or a planned subject. For a
 * literal subject, the mappings are applied first, as on the server.
 */
export function matchTest(design: Design, asked: string): MatchTest {
  const subject = toPattern(asked.trim());
  const isWildcard = hasWildcard(subject);
  const mapped = isWildcard ? [{ subject, share: 100, destination: null }] : mapSubject(design.mappings, subject);
  const targets = mapped.flatMap((to) => (to.subject === null ? [] : [to.subject]));
  const reaches: Reach[] = [];
  const add = (kind: Reach['kind'], name: string, patterns: readonly string[], on: readonly string[]): void => {
    if (patterns.length > 0) reaches.push(reachOf(kind, name, patterns, on));
  };
  for (const stream of design.streams) add('stream', stream.name, streamSubjects(stream), targets);
  for (const consumer of design.consumers) {
    const stream = design.streams.find((stream) => stream.name === consumer.stream);
    const taken = stream === undefined ? [] : streamSubjects(stream);
    // A consumer only gets subjects of its stream, as the stream stores them.
    const inStream = targets
      .flatMap((target) => taken.flatMap((item) => subjectIntersection(target, item) ?? []))
      .map((item) => storedAs(stream, item));
    const filters = consumerFilters(consumer);
    add(
      'consumer',
      `${consumer.stream}/${consumerName(consumer)}`,
      filters.length > 0 ? filters : stream?.['subject_transform'] ? ['>'] : taken,
      inStream.length > 0 ? inStream : targets,
    );
    const last = reaches.at(-1);
    if (last === undefined || last.kind !== 'consumer') continue;
    // A consumer gets only what its stream stores. Its filter may match the whole tested subject while the stream
    // stores only a part of that subject, or none of it. Reduce `reached` accordingly.
    const isStored = targets.some((target) => taken.some((item) => isSubset(target, item)));
    if (inStream.length === 0) reaches[reaches.length - 1] = { ...last, reached: 'no', common: null };
    else if (last.reached === 'all' && !isStored) reaches[reaches.length - 1] = { ...last, reached: 'part' };
  }
  const listeners = new Map<string, { kind: 'subscriber' | 'queue'; patterns: string[] }>();
  const coreReadersOf = coreReaders(design);
  for (const planned of design.subjects) {
    // Find the core subscribers only for planned subjects that match, and not for near misses. Doing so for every
    // subject would be too slow for each keystroke.
    const isReached = targets.some((target) => subjectsCollide(target, toPattern(planned.subject)));
    const overCore = isReached ? coreReadersOf(planned) : null;
    for (const subscriber of planned.subscribers ?? []) {
      if (overCore?.includes(subscriberName(subscriber)) === false) continue;
      const queue = subscriberQueue(subscriber);
      const name = queue === null ? subscriberName(subscriber) : `${subscriberName(subscriber)}/${queue}`;
      const listener = listeners.get(name) ?? { kind: queue === null ? 'subscriber' : 'queue', patterns: [] };
      listener.patterns.push(toPattern(planned.subject));
      listeners.set(name, listener);
    }
  }
  for (const [name, { kind, patterns }] of listeners) add(kind, name, patterns, targets);
  for (const mapping of design.mappings) add('mapping', mapping.subject, [mapping.subject], [subject]);

  const reached = reaches.filter((reach) => reach.reached !== 'no');
  const missed = reaches
    .filter((reach) => reach.reached === 'no' && (reach.miss?.agreed ?? 0) > 0)
    .toSorted((a, b) => (b.miss?.agreed ?? 0) - (a.miss?.agreed ?? 0))
    .slice(0, MISSES);
  return {
    subject,
    isWildcard,
    mapped,
    reaches: [...reached, ...missed],
    roles: design.roles.map((role) => ({
      role: role.name,
      publish: mayPublish(permissionsOf(role), subject),
      subscribe: maySubscribe(permissionsOf(role), subject),
    })),
    outcome: isWildcard ? null : plannedOutcome(design, subject),
    planned: design.subjects
      .map((subject) => subject.subject)
      .filter((item) => subjectIntersection(subject, toPattern(item)) !== null),
  };
}

/** Converts a role's permissions to the format of the server's configuration. */
export function permissionsOf(role: PlannedRole) {
  return {
    publish: role.publish,
    subscribe: role.subscribe,
    allowResponses: role.allow_responses !== undefined && role.allow_responses !== false,
  };
}

function reachOf(kind: Reach['kind'], name: string, patterns: readonly string[], targets: readonly string[]): Reach {
  let best: Reach | null = null;
  for (const pattern of patterns) {
    for (const target of targets) {
      const common = subjectIntersection(target, pattern);
      if (common !== null) {
        const all = isSubset(target, pattern);
        const reach: Reach = { kind, name, pattern, reached: all ? 'all' : 'part', common, miss: null };
        if (all) return reach;
        if (best?.reached !== 'part') best = reach;
      } else {
        const miss = nearMiss(target, pattern);
        if (best === null || (best.reached === 'no' && (miss?.agreed ?? 0) > (best.miss?.agreed ?? 0))) {
          best = { kind, name, pattern, reached: 'no', common: null, miss };
        }
      }
    }
  }
  return best ?? { kind, name, pattern: patterns[0] ?? '', reached: 'no', common: null, miss: null };
}
