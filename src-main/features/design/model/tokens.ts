import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import { tokenOf, tokensOf } from '#basics/subject/tokens.ts';

/** Converts a planned subject to a pattern for the server: `orders.{region}.created` -> `orders.*.created`. */
export function toPattern(subject: string): string {
  if (!subject.includes('{')) return subject;
  return subject
    .split('.')
    .map((text) => (tokenOf(text).is === 'placeholder' ? '*' : text))
    .join('.');
}

/** Names of the placeholders, in order. */
export function placeholderNames(subject: string): string[] {
  return tokensOf(subject).flatMap((token) => (token.is === 'placeholder' ? [token.name] : []));
}

/** Problems of a planned subject, as sentences; empty if the server accepts it. */
export function checkPlannedSubject(subject: string): string[] {
  return checkSubject(toPattern(subject)).map(describeSubjectProblem);
}
