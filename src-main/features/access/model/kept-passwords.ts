import type { Access, AccessUser } from '#broker/cluster/access/model/access.ts';
import { loginOf, type LabAccess } from '#broker/cluster/access/model/lab-access.ts';

/** Marks the users that have a password of their own, so that it can follow them through an edit of their names. */
export function withPasswordMarks(access: Access, stored: LabAccess): Access {
  return mapUsers(access, (user) =>
    loginOf(stored, user.name).password === null ? user : { ...user, passwordOf: user.name },
  );
}

/** Replaces each mark by the stored password. A new user does not get the password that a renamed one takes along. */
export function withKeptPasswords(edited: Access, stored: LabAccess): Access {
  const taken = new Set(edited.accounts.flatMap(({ users }) => users.map(({ passwordOf }) => passwordOf)));
  return mapUsers(edited, ({ passwordOf, ...user }) => {
    if (user.password !== undefined) return user;
    if (passwordOf !== undefined) return { ...user, password: loginOf(stored, passwordOf).password };
    return taken.has(user.name) ? { ...user, password: null } : user;
  });
}

function mapUsers(access: Access, change: (user: AccessUser) => AccessUser): Access {
  return { ...access, accounts: access.accounts.map((account) => ({ ...account, users: account.users.map(change) })) };
}
