import { subjectMatches } from '#basics/subject/subject.ts';
import type { TokenForm } from '../../../model/payload-schema.ts';

/** The subjects for which a schema is meant. */
export interface SubjectRange {
  pattern: string;
  /** One form for each token of `pattern`. */
  tokens?: readonly TokenForm[] | undefined;
}

/** A rule whose listed values leave out the subject counts only if no other rule matches. */
const OUTSIDE_VALUES = 100_000;

/** Returns the narrowest rules that match a subject, in their given order. */
export function narrowestFor<Rule extends SubjectRange>(subject: string, rules: readonly Rule[]): Rule[] {
  const own = subject.split('.');
  const hasForm = ({ start = '', end = '' }: TokenForm, at: number): boolean =>
    Boolean(own[at]?.startsWith(start) && own[at].endsWith(end));
  const matching = rules.filter(
    ({ pattern, tokens = [] }) => subjectMatches(subject, pattern) && tokens.every(hasForm),
  );
  const widths = matching.map(({ pattern, tokens = [] }) => {
    const isOutside = tokens.some(({ values }, at) => values !== undefined && !values.includes(own[at] ?? ''));
    const isPartlyFixed = tokens.some(({ start, end }) => start || end);
    return widthOf(pattern) + (isOutside ? OUTSIDE_VALUES : 0) - (isPartlyFixed ? 0.5 : 0);
  });
  const least = Math.min(...widths);
  return matching.filter((_, at) => widths[at] === least);
}

/** Returns a number for ranking patterns, which is smaller for a pattern that matches fewer subjects. */
export function widthOf(pattern: string): number {
  const tokens = pattern.split('.');
  const stars = tokens.filter((token) => token === '*').length;
  return tokens.at(-1) === '>' ? 10_000 - 2 * tokens.length + stars : stars;
}
