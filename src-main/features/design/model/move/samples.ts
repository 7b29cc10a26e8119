import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { tokenOf } from '#basics/subject/tokens.ts';
import type { Design, Placeholder } from '../document.ts';
import { rewriteSubjectFields } from '../edit/subject-fields.ts';
import { placeholderAccepts, placeholdersByName, sampleSubject } from '../placeholder.ts';
import { toPattern } from '../tokens.ts';
import { nameOf, type Renames } from './follow-subjects.ts';

/** The maximum number of combinations of values that are tried for one planned subject. */
const MAX_SAMPLES = 64;

/**
 * Returns a function that lists sample messages of a planned subject of `before`, as tokens. Not every combination of
 * values is tried, so each pattern that takes a part of the subject, before or after the rename, adds a message that it
 * matches.
 */
export function samplesFor(before: Design, after: Design, renames: Renames): (subject: string) => string[][] {
  const valuesOf = valuesIn(before);
  const placeholders = placeholdersByName(before.placeholders);
  const [oldPatterns, newPatterns] = [patternsIn(before), patternsIn(after)];
  return (subject) => {
    const tokens = subject.split('.');
    const renamed = renames.get(subject);
    const selected = [
      ...oldPatterns.colliding(toPattern(subject)),
      ...[...newPatterns.colliding(toPattern(nameOf(renamed) ?? subject))].map((pattern) =>
        renamed ? tokens.map((_, at) => pattern[renamed.findIndex(({ from }) => from === at)]) : pattern,
      ),
    ];
    const matched = selected.map((pattern) =>
      tokens.map((text, at) => {
        const value = pattern[at] ?? '*';
        const isSelected = tokenOf(value).is === 'literal' && accepts(text, value, placeholders);
        return isSelected ? value : (valuesOf(text)[0] ?? text);
      }),
    );
    const all = [...combinations(tokens.map(valuesOf)), ...matched];
    return [...new Map(all.map((sample) => [sample.join('.'), sample])).values()];
  };
}

/** Each pattern that the design names, as tokens. */
function patternsIn(design: Design): PatternIndex<string[]> {
  const patterns = new Set<string>();
  rewriteSubjectFields(design, (pattern) => (patterns.add(pattern), [pattern]));
  const index = new PatternIndex<string[]>();
  for (const pattern of patterns) index.add(pattern, pattern.split('.'));
  return index;
}

/**
 * Returns a function that lists sample values for a token of a planned subject. A wildcard, or a placeholder
 * without listed values, is also filled with each word that occurs in the design's patterns but in no planned subject,
 * because a filter may select exactly that value.
 */
export function valuesIn(design: Design): (token: string) => readonly string[] {
  const placeholders = placeholdersByName(design.placeholders);
  const words = new Set<string>();
  rewriteSubjectFields(design, (pattern) => {
    for (const token of pattern.split('.')) if (/^[^*>${}]+$/.test(token)) words.add(token);
    return [pattern];
  });
  for (const { subject } of design.subjects) for (const token of subject.split('.')) words.delete(token);
  const known = new Map<string, readonly string[]>();
  return (text) => {
    const token = tokenOf(text);
    if (token.is === 'literal') return [text];
    const values = known.get(text) ??
      (token.is === 'placeholder' ? placeholders.get(token.name)?.values : undefined) ?? [
        sampleSubject(text, placeholders, 0),
        ...[...words].filter((word) => accepts(text, word, placeholders)),
      ];
    known.set(text, values);
    return values;
  };
}

/** Sample subjects, as tokens, from the values of each token. */
export function combinations(tokens: readonly (readonly string[])[]): string[][] {
  return tokens.reduce<string[][]>(
    (samples, values) => {
      if (samples.length * values.length <= MAX_SAMPLES)
        return samples.flatMap((sample) => values.map((value) => [...sample, value]));
      // There are too many combinations of token values, so combine each value of this token with only some of the
      // samples.
      const length = Math.min(MAX_SAMPLES, Math.max(samples.length, values.length));
      return Array.from({ length }, (_, at) => [
        ...(samples[at % samples.length] ?? []),
        values[at % values.length] ?? '',
      ]);
    },
    [[]],
  );
}

/** Whether a token of a planned subject can have this value. */
export function accepts(text: string, value: string, placeholders: ReadonlyMap<string, Placeholder>): boolean {
  const token = tokenOf(text);
  if (token.is === 'literal') return text === value;
  const placeholder = token.is === 'placeholder' ? placeholders.get(token.name) : undefined;
  return placeholder === undefined || placeholderAccepts(placeholder, value);
}
