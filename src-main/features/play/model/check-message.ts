import { checkSubject, hasWildcard, subjectMatches } from '#basics/subject/subject.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { playError } from './errors.ts';
import type { PlayPlan } from './plan.ts';

/**
 * Checks a message that the user wants to send into the playing design.
 *
 * @throws JetlabError `play-refused` if `subject` is not planned, or if `concrete` is not a literal that matches it
 */
export function checkMessage(
  { publications }: PlayPlan,
  { subject, concrete }: { subject: string; concrete: string | null },
): void {
  if (!publications.some(({ element }) => element === `subject ${subject}`)) {
    throw playError('play-refused', {
      reason: `The design that plays has no subject ${subject}.`,
      help: 'Choose one of its subjects. If you have just added this one, correct the errors of the design first.',
    });
  }
  if (concrete === null) return;
  if (checkSubject(concrete).length > 0 || hasWildcard(concrete) || !subjectMatches(concrete, toPattern(subject))) {
    throw playError('play-refused', {
      reason: `“${concrete}” is not a subject of ${subject}.`,
      help: 'Give each placeholder and wildcard a value without spaces, and keep the other tokens.',
    });
  }
}
