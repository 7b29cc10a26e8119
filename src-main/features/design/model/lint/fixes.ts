import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { narrowPatterns } from '../advice/stream-patterns.ts';
import { streamSubjects, type Design, type PlannedStream } from '../document.ts';
import type { Change } from '../edit/change.ts';
import { addItem, updateItem, updateSubjects } from '../edit/items.ts';
import { toPattern } from '../tokens.ts';
import type { Fix } from './violation.ts';

const nothing: Change = { title: 'Change nothing', steps: [] };

/**
 * Returns a fix that adds a branch's `unstored` subjects to a stream. They all go into one stream, because events stay
 * in order only within a stream. The fix widens `stream` if it is given, or else creates a stream with three replicas.
 * The stream gets a wildcard for the whole branch, unless the wildcard would overlap with another stream, another
 * branch or a loss-tolerant subject.
 */
export function storeBranch(branch: string, unstored: readonly string[], stream?: string): Fix {
  const name = stream ?? streamNameFor(branch);
  return {
    title: `${stream === undefined ? 'Add stream' : 'Widen'} ${name}`,
    safe: false,
    change: (design) => {
      const subjects = branchSubjects(design, branch, unstored, stream);
      if (stream !== undefined)
        return changeStream(design, stream, (planned) => ({ subjects: joined(streamSubjects(planned), subjects) }));
      const taken = new Set(design.streams.map((stream) => stream.name));
      let free = name;
      for (let n = 2; taken.has(free); n += 1) free = `${name}_${n}`;
      return addItem(design, 'streams', { name: free, subjects, num_replicas: 3 });
    },
  };
}

function branchSubjects(design: Design, branch: string, unstored: readonly string[], stream?: string): string[] {
  const patterns = unstored.map(toPattern);
  const whole = joined([`${toPattern(branch)}.>`], patterns);
  const others = [
    ...design.streams.filter((candidate) => candidate.name !== stream).flatMap(streamSubjects),
    ...design.subjects
      .filter((subject) => subject.durability === 'loss-tolerant' || !`${subject.subject}.`.startsWith(`${branch}.`))
      .map((subject) => toPattern(subject.subject)),
  ];
  const isFree = !others.some((other) => whole.some((item) => subjectsCollide(item, other)));
  return isFree ? whole : joined([], patterns);
}

/** Joins two lists of subjects, and drops each subject that another one covers. */
export function joined(subjects: readonly string[], more: readonly string[]): string[] {
  const all = [...new Set([...subjects, ...more])];
  const index = new PatternIndex<string>();
  for (const item of all) index.add(item, item);
  return all.filter((item) => ![...index.colliding(item)].some((other) => other !== item && isSubset(item, other)));
}

export function streamNameFor(subject: string): string {
  const words = toPattern(subject)
    .split('.')
    .filter((token) => !/[*>]/.test(token))
    .map((token) => token.replace(/[^A-Za-z0-9_-]+/g, '_').toUpperCase());
  return words.slice(0, 3).join('_') || 'STREAM';
}

/**
 * Returns a fix that makes the stream store a planned subject for all values of its placeholders. It adds the subject's
 * pattern to the stream, and removes the stream's subjects that this pattern covers.
 */
export function widenStream(stream: string, subject: string): Fix {
  const pattern = toPattern(subject);
  return {
    title: `Widen ${stream}`,
    safe: false,
    change: (design) =>
      changeStream(design, stream, (planned) => ({ subjects: joined(streamSubjects(planned), [pattern]) })),
  };
}

/**
 * Returns a fix that removes from the stream all subjects that are declared loss-tolerant. Wildcards that cover them
 * are replaced by narrower patterns.
 */
export function leaveOutTolerant(stream: string): Fix {
  return {
    title: `Narrow ${stream}`,
    safe: false,
    change: (design) =>
      changeStream(design, stream, (planned) => {
        const owned = design.subjects.map(({ subject, durability, keep }) => ({
          pattern: toPattern(subject),
          group: durability === 'loss-tolerant' && keep === undefined ? -1 : 0,
        }));
        const subjects = narrowPatterns(streamSubjects(planned), owned);
        return subjects.length === 0 ? {} : { subjects };
      }),
  };
}

/**
 * Returns a fix for two overlapping streams: `second` stops capturing the overlapping subjects, and sources them from
 * `first` instead.
 */
export function sourceFrom(second: string, first: string, taken: readonly string[]): Fix {
  return {
    title: `Source ${second} from ${first}`,
    safe: false,
    change: (design) =>
      changeStream(design, second, (planned) => {
        const rest = streamSubjects(planned).filter(
          (subject) => !taken.some((other) => subjectsCollide(subject, other)),
        );
        const wide = streamSubjects(planned).flatMap((subject) =>
          taken.flatMap((other) => subjectIntersection(subject, other) ?? []),
        );
        const before = Array.isArray(planned['sources']) ? (planned['sources'] as unknown[]) : [];
        return { subjects: rest.length > 0 ? rest : undefined, sources: [...before, sourceOf(first, wide)] };
      }),
  };
}

/**
 * Builds a stream source that takes only these subjects from the stream `name`. `filter_subject` holds only one, so
 * several subjects become `subject_transforms` that map each subject to itself.
 */
export function sourceOf(name: string, subjects: readonly string[]): object {
  if (subjects.length === 1) return { name, filter_subject: subjects[0] };
  return {
    name,
    subject_transforms: subjects.map((src) => {
      let wildcard = 0;
      const dest = src
        .split('.')
        .map((token) => (token === '*' ? `{{wildcard(${(wildcard += 1)})}}` : token))
        .join('.');
      return { src, dest };
    }),
  };
}

export function declare(subjects: readonly string[], durability: 'loss-critical' | 'loss-tolerant'): Fix {
  return {
    title: `Declare ${durability}`,
    safe: false,
    change: (design) =>
      updateSubjects(
        design,
        design.subjects.flatMap((subject, at) => (subjects.includes(subject.subject) ? [at] : [])),
        { durability },
      ),
  };
}

export function changeStream(
  design: Design,
  name: string,
  patch: (stream: PlannedStream) => { [field: string]: unknown },
): Change {
  const at = design.streams.findIndex((stream) => stream.name === name);
  const stream = design.streams[at];
  return stream === undefined ? nothing : updateItem(design, 'streams', at, patch(stream) as Partial<PlannedStream>);
}
