import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { differences } from '../request/differences.ts';
import { ANY } from '../request/fill-in.ts';
import type { MockAnswer } from './mock-file.ts';

/**
 * Finds the answers that a mock can never give, each with the reason.
 *
 * @param answers with the variables filled into their conditions
 */
export function unreachedAnswers(subject: string, answers: readonly MockAnswer[]): { at: number; text: string }[] {
  return answers.flatMap(({ when }, at) => {
    if (when?.subject !== undefined && !subjectsCollide(when.subject, subject))
      return { at, text: `This answer is never given, because the mock gets no request on ${when.subject}` };
    const earlier = answers.findIndex((one, i) => i < at && one.times === undefined && covers(one.when, when, subject));
    return earlier < 0 ? [] : { at, text: `This answer is never given, because answer ${earlier + 1} fits first` };
  });
}

/** Whether every request that matches the condition `narrow` also matches `wide`. */
function covers(wide: MockAnswer['when'], narrow: MockAnswer['when'], subject: string): boolean {
  if (wide === undefined) return true;
  const hasHeader = ([wanted, value]: [string, string]): boolean =>
    Object.entries(narrow?.headers ?? {}).some(
      ([name, own]) => name.toLowerCase() === wanted.toLowerCase() && (value === ANY || value === own),
    );
  return (
    [subject, narrow?.subject ?? subject].some((own) => isSubset(own, wide.subject ?? subject)) &&
    Object.entries(wide.headers).every(hasHeader) &&
    (wide.body === undefined || wide.body === ANY || differences(wide.body, narrow?.body).length === 0)
  );
}
