import { streamSubjects, type PlannedStream, type PlannedSubject } from '../document.ts';
import { withoutOverlap } from '../match/without-overlap.ts';
import { toPattern } from '../tokens.ts';
import { isInDomain } from './domains.ts';
import type { Group } from './groups.ts';
import type { Need } from './needs.ts';
import { streamPatterns } from './stream-patterns.ts';

/** How the messages of a group get into its stream. */
export interface Capture {
  /** Subjects of the stream. */
  subjects: string[];
  /** Subjects that the stream copies from the streams of other groups. */
  copies: { from: number; subjects: string[] }[];
}

/** Above this number of subjects, a stream's configuration is hard to keep up to date. */
export const MANY_SUBJECTS = 12;

/**
 * Chooses the `subjects` and sources of each group's stream. The chosen wildcards match neither the subjects that need
 * no stream nor the subjects of other streams. A domain can mix events with states (subjects that keep only their last
 * message). If excluding the states would give the event stream a long list of subjects, the event stream stores the
 * whole branch instead, and the state stream sources the states from the event stream. A subject that is added to the
 * branch later is then stored too.
 */
export function captureOf(
  groups: readonly Group[],
  planned: readonly PlannedSubject[],
  fixed: readonly string[],
): Capture[] {
  const stored = new Set(groups.flatMap((group) => group.needs.map((need) => need.planned)));
  const others = [
    ...planned.flatMap((item) => (stored.has(item) ? [] : [{ pattern: toPattern(item.subject), group: -1 }])),
    ...fixed.map((pattern) => ({ pattern, group: -2 })),
  ];
  const patternsFor = (copied: ReadonlyMap<Need, number>): Map<number, string[]> =>
    streamPatterns([
      ...groups.flatMap(({ needs }, at) =>
        needs.flatMap((need) => need.patterns.map((pattern) => ({ pattern, group: copied.get(need) ?? at }))),
      ),
      ...others,
    ]);
  const direct = patternsFor(new Map());
  const copied = new Map<Need, number>();
  const states = groups.flatMap((group) => (group.retention === 'last' ? group.needs : []));
  for (const [at, { retention, domains }] of groups.entries()) {
    if (retention !== 'log' || (direct.get(at)?.length ?? 0) <= MANY_SUBJECTS) continue;
    for (const need of states) {
      const { keep, subject } = need.planned;
      if (keep === 'last' && domains.some((domain) => isInDomain(subject, domain))) copied.set(need, at);
    }
  }
  const found = copied.size === 0 ? direct : patternsFor(copied);
  return groups.map(({ needs }, at) => {
    const from = new Map<number, string[]>();
    for (const need of needs) {
      const log = copied.get(need);
      if (log !== undefined) from.set(log, [...(from.get(log) ?? []), ...need.patterns]);
    }
    return {
      subjects: found.get(at) ?? [],
      copies: [...from].map(([log, subjects]) => ({ from: log, subjects: withoutOverlap(subjects) })),
    };
  });
}

/** Returns the subjects of a stream, including the subjects that it copies from other streams. */
export function allSubjects(stream: PlannedStream): string[] {
  const sources = Array.isArray(stream['sources']) ? (stream['sources'] as SourceFilter[]) : [];
  const copied = sources.flatMap(({ filter_subject: filter, subject_transforms: transforms }) =>
    filter === undefined ? (transforms ?? []).map((transform) => transform.src) : [filter],
  );
  return [...streamSubjects(stream), ...copied];
}

interface SourceFilter {
  filter_subject?: string;
  subject_transforms?: readonly { src: string }[];
}
