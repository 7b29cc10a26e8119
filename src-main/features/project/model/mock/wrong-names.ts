import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import { fieldsAsDigits } from '#features/message/model/message-template.ts';
import { HEADER_NAME } from '#features/message/model/publish-draft.ts';
import type { MockFile } from './mock-file.ts';

/** Finds the subjects, the queue group and the header names of a mock that NATS does not allow. */
export function wrongNames(file: Pick<MockFile, 'subject' | 'queue' | 'answers'>) {
  return [
    ...subjectsOf(file).flatMap(({ path, subject }) =>
      checkSubject(subject).map((problem) => ({ path, text: describeSubjectProblem(problem).replace(/\.$/, '') })),
    ),
    ...(/\s/.test(fieldsAsDigits(file.queue ?? '')) ? [{ path: ['queue'], text: 'A queue group has no spaces' }] : []),
    ...file.answers.flatMap(({ headers }, at) =>
      Object.keys(headers)
        .filter((name) => !HEADER_NAME.test(fieldsAsDigits(name)))
        .map((name) => ({
          path: ['answers', at, 'headers', name],
          text: 'The name of a header is ASCII, without spaces and colons',
        })),
    ),
  ];
}

/** Finds the names of a mock that are valid, but do not do what they seem to. */
export function misleadingNames(file: MockFile) {
  return [
    ...subjectsOf(file).flatMap(({ path, subject }) =>
      subject
        .split('.')
        .filter((token) => token.length > 1 && /[{*>]/.test(token))
        .map((token) => ({ path, text: `${token} is no wildcard, and matches only itself. For any token, write *` })),
    ),
    ...file.answers.flatMap(({ headers, error }, at) =>
      Object.keys(error === undefined ? {} : headers)
        .filter((name) => /^Nats-Service-Error(?:-Code)?$/.test(name))
        .map((name) => ({
          path: ['answers', at, 'headers', name],
          text: `error sets ${name} too, so the answer has two values`,
        })),
    ),
    ...['subject', 'request']
      .filter((name) => Object.hasOwn(file.variables, name))
      .map((name) => ({
        path: ['variables', name],
        text: `In an answer, {{${name}}} is from the request, and not this variable`,
      })),
  ];
}

function subjectsOf({ subject, answers }: Pick<MockFile, 'subject' | 'answers'>) {
  const all = [
    { path: ['subject'], subject },
    ...answers.map(({ when }, at) => ({ path: ['answers', at, 'when', 'subject'], subject: when?.subject })),
  ];
  return all.flatMap((one) => (one.subject === undefined ? [] : { ...one, subject: fieldsAsDigits(one.subject) }));
}
