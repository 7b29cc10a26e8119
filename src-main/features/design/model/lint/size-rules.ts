import { formatCount } from '#basics/text/count.ts';
import type { Placeholder, PlannedSubject } from '../document.ts';
import type { Coverage } from '../match/coverage.ts';
import { distinctOf } from '../placeholder.ts';
import { placeholderNames } from '../tokens.ts';
import type { RuleResult } from './violation.ts';

/**
 * Finds streams that would hold more than `limit` distinct subjects. So many subjects are hard to list and cost server
 * memory. `known` caches the count for each planned subject.
 */
export function checkDistinct(
  subjects: readonly PlannedSubject[],
  coverage: Coverage,
  placeholders: ReadonlyMap<string, Placeholder>,
  limit: number,
  known: Map<string, number | null> = new Map(),
): RuleResult[] {
  const sums = new Map<string, { count: number; max: number; by: string }>();
  for (const { subject } of subjects) {
    if (!subject.includes('{')) continue;
    let count = known.get(subject);
    if (count === undefined) {
      count = distinctSubjects(subject, placeholders);
      known.set(subject, count);
    }
    if (count === null || count < 2) continue;
    for (const { stream } of coverage.capturesOf(subject)) {
      let sum = sums.get(stream);
      if (sum === undefined) sums.set(stream, (sum = { count: 0, max: 0, by: '' }));
      sum.count += count;
      if (count > sum.max) {
        sum.max = count;
        sum.by = subject;
      }
    }
  }
  return [...sums].flatMap(([stream, { count, by }]): RuleResult[] => {
    if (count <= limit) return [];
    const text = `${stream} will have about ${formatCount(count)} different subjects, most of them from ${by}. Listing them is slow.`;
    return [{ rule: 'many-subjects', target: { is: 'stream', stream }, also: [{ is: 'subject', subject: by }], text }];
  });
}

/** How many literal subjects match a planned subject; `null` if the number of values of a placeholder is unknown. */
export function distinctSubjects(subject: string, placeholders: ReadonlyMap<string, Placeholder>): number | null {
  let product = 1;
  for (const name of placeholderNames(subject)) {
    const placeholder = placeholders.get(name);
    const count = placeholder === undefined ? null : distinctOf(placeholder);
    if (count === null) return null;
    product *= Math.max(1, count);
  }
  return product;
}
