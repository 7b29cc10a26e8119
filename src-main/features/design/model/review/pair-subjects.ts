import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { isSubset } from '#basics/subject/subject.ts';
import type { Design, PlannedSubject } from '../document.ts';
import { toPattern } from '../tokens.ts';

/**
 * The same planned subject in the old and the new version of a design. `before` is `null` if the subject was added, and
 * `after` is `null` if it was removed.
 */
export interface SubjectPair {
  before: PlannedSubject | null;
  after: PlannedSubject | null;
  /** `mapped`: renamed, and a mapping leads from the old name to the new. */
  how: 'same' | 'widened' | 'narrowed' | 'mapped' | 'renamed';
}

/**
 * Finds which subject of `head` corresponds to which subject of `base`. Subjects are paired by their names, by their
 * patterns, by a mapping from one to the other, or by their other fields.
 */
export function pairSubjects(base: Design, head: Design): SubjectPair[] {
  const [gone, come] = [new Set(base.subjects), new Set(head.subjects)];
  const pairs: SubjectPair[] = [];
  const pair = (before: PlannedSubject, after: PlannedSubject, how: SubjectPair['how']): void => {
    pairs.push({ before, after, how });
    gone.delete(before);
    come.delete(after);
  };
  /** Pairs the subjects whose key is unique in both versions. */
  const byKey = (how: SubjectPair['how'], keyOf: (planned: PlannedSubject) => string | undefined): void => {
    const next = Map.groupBy(come, keyOf);
    for (const [key, [before, ...others]] of Map.groupBy(gone, keyOf)) {
      const [after, ...more] = next.get(key) ?? [];
      if (key && before && after && others.length + more.length === 0) pair(before, after, how);
    }
  };
  byKey('same', (planned) => planned.subject);
  byKey('same', (planned) => toPattern(planned.subject));
  const index = new PatternIndex<PlannedSubject>();
  for (const item of come) index.add(toPattern(item.subject), item);
  for (const before of gone) {
    const old = toPattern(before.subject);
    for (const after of index.colliding(old)) {
      if (isSubset(old, toPattern(after.subject))) pair(before, after, 'widened');
      else if (isSubset(toPattern(after.subject), old)) pair(before, after, 'narrowed');
    }
  }
  for (const before of gone) {
    const found = mappedTo(head, before).flatMap((pattern) => [...index.colliding(pattern)]);
    const [after, other] = found.length > 1 ? found.filter((item) => lastWord(item) === lastWord(before)) : found;
    if (after && !other) pair(before, after, 'mapped');
  }
  byKey('renamed', (planned) => planned.purpose);
  byKey('renamed', (planned) =>
    planned.schema === undefined ? undefined : JSON.stringify([planned.schema, planned.publishers]),
  );
  byKey('renamed', (planned) => planned.publishers && `${lastWord(planned)} ${planned.publishers.join(' ')}`);
  byKey(
    'renamed',
    (planned) =>
      planned.publishers &&
      JSON.stringify([planned.publishers, planned.subscribers, planned.rate, planned.size, planned.schema]),
  );
  return [
    ...pairs,
    ...[...gone].map((before): SubjectPair => ({ before, after: null, how: 'same' })),
    ...[...come].map((after): SubjectPair => ({ before: null, after, how: 'same' })),
  ];
}

/** Returns the patterns to which the design's mappings redirect all messages of a subject. */
function mappedTo({ mappings }: Design, { subject }: PlannedSubject): string[] {
  const tokens = toPattern(subject).split('.');
  return mappings
    .filter((mapping) => isSubset(tokens.join('.'), mapping.subject))
    .flatMap(({ subject: from, to }) => {
      const tail = tokens.slice(from.split('.').length - 1).join('.');
      return to.map((target) => target.subject.replaceAll(/\{\{.*?\}\}|\$\d+/g, '*').replace(/>$/, () => tail));
    });
}

function lastWord({ subject }: PlannedSubject): string {
  return (
    toPattern(subject)
      .split('.')
      .findLast((token) => token !== '*') ?? ''
  );
}
