import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import { checkTransform } from '#basics/subject/transform/transform.ts';
import { LAB_ACCOUNT, LAB_USER, type Access } from '#broker/cluster/access/model/access.ts';

const ACCOUNT_NAME = /^[\w-]{1,64}$/;
const USER_NAME = /^[^\p{Cc}]{1,64}$/u;

export interface AccessProblem {
  /** The user, account or subject that has the problem. */
  field: string;
  reason: string;
}

/**
 * Returns the first mistake in the accounts, users, permissions, mappings and shared subjects; `null` if there is none.
 */
export function checkAccess({ accounts, shares }: Access): AccessProblem | null {
  const names = accounts.map(({ name }) => name);
  const users = accounts.flatMap((account) => account.users.map(({ name }) => name));
  const problems = [
    names[0] === LAB_ACCOUNT ? null : problem(names[0] ?? '', `the first account is always ${LAB_ACCOUNT}`),
    ...names.map((name) => {
      if (name === 'SYS') return problem(name, 'this is the account of the servers');
      if (!ACCOUNT_NAME.test(name)) return problem(name, 'the name of an account has letters, digits, "-" and "_"');
      return twice(name, names);
    }),
    ...users.map((name) => {
      if (name === LAB_USER || name === 'sys' || name.startsWith('jetlab@'))
        return problem(name, 'Jetlab needs this user itself');
      if (!USER_NAME.test(name)) return problem(name || 'User', 'the name has 1 to 64 characters');
      return twice(name, users);
    }),
    ...accounts.flatMap((account) => [
      ...account.users.flatMap((user) => [
        ...[user.publish?.allow, user.publish?.deny].flatMap((list) => (list ?? []).map(subjectProblem)),
        ...[user.subscribe?.allow, user.subscribe?.deny].flatMap((list) => (list ?? []).map(withQueueProblem)),
      ]),
      ...account.mappings.flatMap(({ subject, to }) => [
        subjectProblem(subject),
        ...to.map((target) => transformProblem(subject, target.subject)),
      ]),
    ]),
    ...shares.flatMap(({ subject, from, to, as }) => [
      subjectProblem(subject),
      ...[from, to].map((name) => (names.includes(name) ? null : problem(name, 'there is no account of this name'))),
      from === to ? problem(subject, `${from} already has it`) : null,
      as === null ? null : sharedNameProblem(subject, as),
    ]),
  ];
  return problems.find((problem) => problem !== null) ?? null;
}

function twice(name: string, all: readonly string[]): AccessProblem | null {
  return all.filter((item) => item === name).length > 1 ? problem(name, 'the name is there twice') : null;
}

function subjectProblem(subject: string): AccessProblem | null {
  const [found] = checkSubject(subject);
  return found === undefined ? null : problem(subject, describeSubjectProblem(found));
}

/** Checks a permission entry, which is a subject with an optional queue group: "orders.> workers". */
function withQueueProblem(entry: string): AccessProblem | null {
  const [subject = '', queue, more] = entry.split(' ');
  if (more !== undefined) return problem(entry, 'it has more than a subject and a queue');
  return subjectProblem(subject) ?? (queue === undefined ? null : subjectProblem(queue));
}

function transformProblem(from: string, to: string): AccessProblem | null {
  if (to === '') return problem(from, 'the mapping has no target');
  const reason = checkTransform(from, to);
  return reason === null ? null : problem(to, reason);
}

function sharedNameProblem(subject: string, as: string): AccessProblem | null {
  const wildcards = (text: string) =>
    text
      .split('.')
      .filter((token) => token === '*' || token === '>')
      .join();
  if (wildcards(subject) !== wildcards(as)) return problem(as, `it needs the same wildcards as ${subject}`);
  return subjectProblem(as);
}

/**
 * Creates an `AccessProblem`. Strips the full stop from `reason`, because the error message that quotes it adds one.
 */
function problem(field: string, reason: string): AccessProblem {
  return { field, reason: reason.replace(/\.$/, '') };
}
