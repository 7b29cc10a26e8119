import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import type { Design, PlannedSubject } from '../document.ts';
import { distinctOf } from '../placeholder.ts';
import { checkPlannedSubject, placeholderNames, toPattern } from '../tokens.ts';

/** A subject pattern, with the index of the token that is the partition key. */
export interface KeyedPattern {
  pattern: string;
  keyAt: number;
}

/**
 * Returns the subjects that contain the placeholder `key` and that a stream may store. Leaves out requests and
 * loss-tolerant subjects.
 */
export function keyedSubjects(design: Design, key: string): PlannedSubject[] {
  return design.subjects.filter((subject) => isStored(subject) && placeholderNames(subject.subject).includes(key));
}

/**
 * Returns the placeholders that can be a partition key, best first: one that a subject's `order` names, then the one
 * with the most values.
 */
export function keysOf(design: Design): string[] {
  const stored = design.subjects.filter(isStored);
  const ordered = new Set(stored.map(({ order }) => order?.replace(/^\{(.*)\}$/, '$1')));
  const values = new Map(design.placeholders.map((placeholder) => [placeholder.name, distinctOf(placeholder)]));
  const valuesOf = (name: string) => values.get(name) ?? Number.MAX_SAFE_INTEGER;
  return [...new Set(stored.flatMap(({ subject }) => placeholderNames(subject)))].toSorted(
    (a, b) => Number(ordered.has(b)) - Number(ordered.has(a)) || valuesOf(b) - valuesOf(a),
  );
}

/**
 * Returns a short list of patterns that cover the subjects. The tokens after the partition key are replaced with `>`,
 * unless the resulting pattern would match another subject of the design or `fits` rejects it.
 */
export function patternsFor(
  design: Design,
  subjects: readonly PlannedSubject[],
  key: string,
  fits: (pattern: string) => boolean,
): KeyedPattern[] {
  const keyIndexIn = (subject: string) => subject.split('.').indexOf(`{${key}}`);
  const meant = new Set(subjects);
  const planned = design.subjects.map((subject) => ({
    pattern: toPattern(subject.subject),
    keyAt: meant.has(subject) ? keyIndexIn(subject.subject) : -1,
  }));
  const found = new Map<string, KeyedPattern>();
  for (const { pattern, keyAt } of planned) {
    if (keyAt < 0) continue;
    const tokens = pattern.split('.');
    const wide = [...tokens.slice(0, keyAt + 1), '>'].join('.');
    if (keyAt < tokens.length - 1 && found.has(`${wide} ${keyAt}`)) continue;
    const isWide =
      keyAt < tokens.length - 1 &&
      fits(wide) &&
      planned.every((other) => other.keyAt === keyAt || !subjectsCollide(other.pattern, wide));
    const taken = isWide ? wide : pattern;
    found.set(`${taken} ${keyAt}`, { pattern: taken, keyAt });
  }
  const all = [...found.values()];
  return all.filter(
    (pattern) =>
      !all.some(
        (other) => other !== pattern && other.keyAt === pattern.keyAt && isSubset(pattern.pattern, other.pattern),
      ),
  );
}

/**
 * Puts the prefix and the number of the partition before the subject:
 * `by-id.{{partition(6,1)}}.orders.{{wildcard(1)}}`.
 */
export function partitionedSubject({ pattern, keyAt }: KeyedPattern, prefix: string, partitions: number): string {
  let wildcards = 0;
  let keyWildcard = 0;
  const tokens = pattern.split('.').map((token, at) => {
    if (token !== '*') return token;
    wildcards += 1;
    if (at === keyAt) keyWildcard = wildcards;
    return `{{wildcard(${wildcards})}}`;
  });
  return [prefix, `{{partition(${partitions},${keyWildcard})}}`, ...tokens].join('.');
}

function isStored({ subject, kind, durability }: PlannedSubject): boolean {
  return kind !== 'request' && durability !== 'loss-tolerant' && checkPlannedSubject(subject).length === 0;
}
