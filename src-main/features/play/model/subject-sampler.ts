import { tokensOf } from '#basics/subject/tokens.ts';
import type { Placeholder } from '#features/design/model/document.ts';
import { sampleSubject } from '#features/design/model/placeholder.ts';

/**
 * Returns a function that fills in the placeholders of a planned subject for the nth message. The messages cycle
 * through every combination of enum values, because a filter or a mapping may match only one combination.
 */
export function subjectSampler(
  subject: string,
  placeholders: ReadonlyMap<string, Placeholder>,
): (count: number) => string {
  const strides = new Map<string, number>();
  let combinations = 1;
  for (const token of tokensOf(subject)) {
    const placeholder = token.is === 'placeholder' ? placeholders.get(token.name) : undefined;
    if (placeholder?.type !== 'enum' || strides.has(`{${placeholder.name}}`)) continue;
    strides.set(`{${placeholder.name}}`, combinations);
    combinations *= Math.max(1, (placeholder.values?.length ?? 0) + (placeholder.examples?.length ?? 0));
  }
  if (strides.size < 2) return (count) => sampleSubject(subject, placeholders, count);
  const tokens = subject.split('.');
  return (count) => {
    // Every enum placeholder takes its next value with each message. That alone could miss combinations, so a
    // placeholder also skips a value whenever the placeholders before it have completed a cycle.
    const seedOf = (stride = 1): number => (stride === 1 ? count : (count % stride) + Math.floor(count / stride));
    return tokens.map((token) => sampleSubject(token, placeholders, seedOf(strides.get(token)))).join('.');
  };
}
