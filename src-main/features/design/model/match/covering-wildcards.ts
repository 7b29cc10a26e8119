import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { isSubset } from '#basics/subject/subject.ts';
import type { PlannedSubject } from '../document.ts';
import { toPattern } from '../tokens.ts';

/**
 * Finds the wildcard subjects in a design that merely cover other planned subjects, such as `orders.>` imported from a
 * permission beside `orders.paid`. They have no fields besides their name, and nothing is published on them.
 */
export function coveringWildcards(subjects: readonly PlannedSubject[]): Set<PlannedSubject> {
  const bare = subjects.filter(
    (subject) => /(?:^|\.)[*>](?:\.|$)/.test(subject.subject) && Object.keys(subject).length === 1,
  );
  const found = new Set(bare);
  if (bare.length === 0) return found;
  const index = new PatternIndex<string>();
  for (const subject of subjects) {
    const pattern = toPattern(subject.subject);
    if (!found.has(subject)) index.add(pattern, pattern);
  }
  for (const item of bare)
    if (![...index.colliding(item.subject)].some((pattern) => isSubset(pattern, item.subject))) found.delete(item);
  return found;
}
