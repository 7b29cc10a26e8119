import { z } from 'zod';
import {
  AccessUser,
  Encryption,
  LAB_ACCOUNT,
  LoginMode,
  Share,
  type Access,
} from '#broker/cluster/access/model/access.ts';
import { PlannedMapping, PlannedRole } from '#broker/cluster/access/model/roles.ts';

const User = z.strictObject({
  ...PlannedRole.pick({ name: true, publish: true, subscribe: true, allow_responses: true }).shape,
  login: AccessUser.shape.login.describe('a password is the name of the user, until you set one with jetlab access'),
});
const Users = z.array(User).max(200).default([]);

const Account = z.strictObject({
  name: z.string().min(1),
  users: Users,
  mappings: z
    .array(z.strictObject(PlannedMapping.pick({ subject: true, to: true }).shape))
    .max(200)
    .default([]),
});

/** The `logins` section of `jetlab.yaml`: how clients log in. It has no field for a password or another secret. */
export const ProjectLogins = z.object({
  mode: LoginMode.default('open'),
  encryption: Encryption.default('none'),
  users: Users.describe(`the users of the account ${LAB_ACCOUNT}`),
  accounts: z.array(Account).max(50).default([]).describe(`the accounts besides ${LAB_ACCOUNT}`),
  shares: z.array(z.strictObject(Share.shape)).max(200).default([]).describe('subjects that cross accounts'),
});
export type ProjectLogins = z.infer<typeof ProjectLogins>;

/** The kinds of `LoginItem`, in the order in which they can be created. */
export const LOGIN_KINDS = ['account', 'user', 'account mapping', 'share'] as const;

/**
 * A part of the logins that can be changed separately: an account, a user, a share, or a subject mapping of an account
 * other than LAB.
 */
export interface LoginItem {
  kind: (typeof LOGIN_KINDS)[number];
  name: string;
  /** The values that a project can set, by field. */
  values: Record<string, unknown>;
  /** The path of the item below `logins` in jetlab.yaml, such as `['users', 0]`. */
  path: (string | number)[];
  /** Adds the item, or replaces the one with the same name. */
  putInto: (access: Access) => Access;
  removeFrom: (access: Access) => Access;
}

/** The items that a project declares, in the order of `LOGIN_KINDS`. */
export function declaredItems(logins: ProjectLogins | undefined): LoginItem[] {
  if (logins === undefined) return [];
  const accounts = [{ name: LAB_ACCOUNT, users: logins.users, mappings: [] }, ...logins.accounts].map((account) => ({
    ...account,
    users: account.users.map((user) => ({ ...user, expires: null })),
  }));
  return itemsOf({ accounts, shares: logins.shares });
}

/**
 * Splits login settings into items that can be changed separately. The account LAB yields only its users: the account
 * itself always exists, and its mappings are defined in the design.
 */
export function itemsOf({ accounts, shares }: Pick<Access, 'accounts' | 'shares'>): LoginItem[] {
  const items = accounts.flatMap(({ name, users, mappings }, index) => {
    const path = index === 0 ? [] : ['accounts', index - 1];
    const userItems = users.map((user, at) => userItem(name, user, [...path, 'users', at]));
    if (index === 0) return userItems;
    const mappingItems = mappings.map((mapping, at) => mappingItem(name, mapping, [...path, 'mappings', at]));
    return [accountItem(name, path), ...userItems, ...mappingItems];
  });
  items.push(...shares.map((share, at) => shareItem(share, ['shares', at])));
  return items.toSorted((a, b) => LOGIN_KINDS.indexOf(a.kind) - LOGIN_KINDS.indexOf(b.kind));
}

/** Finds items that are declared twice. A user's name must be unique in all accounts, because it is the login. */
export function checkLogins(logins: ProjectLogins | undefined): { path: (string | number)[]; text: string }[] {
  const seen = new Set<string>();
  return declaredItems(logins).flatMap(({ kind, name, path }) => {
    const at = ['logins', ...path];
    if (kind === 'account' && name === LAB_ACCOUNT)
      return [{ path: at, text: `Write the users of ${LAB_ACCOUNT} under logins.users` }];
    const isRepeated = seen.has(`${kind}:${name}`);
    seen.add(`${kind}:${name}`);
    return isRepeated ? [{ path: at, text: `The ${kind} ${name} is declared twice` }] : [];
  });
}

function accountItem(name: string, path: LoginItem['path']): LoginItem {
  return {
    kind: 'account',
    name,
    path,
    values: {},
    putInto: (access) => withAccount(access, name, (account) => account),
    removeFrom: (access) => ({
      ...access,
      accounts: access.accounts.filter((account) => account.name !== name),
      shares: access.shares.filter(({ from, to }) => from !== name && to !== name),
    }),
  };
}

function userItem(account: string, user: AccessUser, path: LoginItem['path']): LoginItem {
  const { name, login, publish, subscribe, allow_responses } = user;
  const removeFrom = (access: Access): Access => ({
    ...access,
    accounts: access.accounts.map((own) => ({ ...own, users: own.users.filter((other) => other.name !== name) })),
  });
  return {
    kind: 'user',
    name,
    path,
    values: { account, login, publish, subscribe, allow_responses },
    putInto(access) {
      const before = access.accounts.flatMap(({ users }) => users).find((other) => other.name === name);
      const next = { ...user, expires: before?.expires ?? null };
      return withAccount(removeFrom(access), account, (own) => ({ ...own, users: [...own.users, next] }));
    },
    removeFrom,
  };
}

function mappingItem(account: string, mapping: PlannedMapping, path: LoginItem['path']): LoginItem {
  const replace = (access: Access, ...added: PlannedMapping[]): Access =>
    withAccount(access, account, (own) => ({
      ...own,
      mappings: [...own.mappings.filter(({ subject }) => subject !== mapping.subject), ...added],
    }));
  return {
    kind: 'account mapping',
    name: `${account}/${mapping.subject}`,
    path,
    values: { to: mapping.to },
    putInto: (access) => replace(access, mapping),
    removeFrom: (access) => replace(access),
  };
}

function shareItem(share: Share, path: LoginItem['path']): LoginItem {
  const nameOf = ({ kind, subject, from, to, as }: Share): string =>
    `${subject} (${kind}) from ${from} to ${to}${as === null ? '' : ` as ${as}`}`;
  const name = nameOf(share);
  const others = (access: Access): Share[] => access.shares.filter((other) => nameOf(other) !== name);
  return {
    kind: 'share',
    name,
    path,
    values: {},
    putInto: (access) => ({ ...access, shares: [...others(access), share] }),
    removeFrom: (access) => ({ ...access, shares: others(access) }),
  };
}

type AccountOf = Access['accounts'][number];

/** Changes an account, which is added first if it is missing. */
function withAccount(access: Access, name: string, change: (account: AccountOf) => AccountOf): Access {
  const exists = access.accounts.some((account) => account.name === name);
  const accounts = exists ? access.accounts : [...access.accounts, { name, users: [], mappings: [] }];
  return { ...access, accounts: accounts.map((account) => (account.name === name ? change(account) : account)) };
}
