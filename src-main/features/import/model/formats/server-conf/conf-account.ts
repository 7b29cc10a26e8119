import { confNumber } from '#basics/nats/server-config/conf-number.ts';
import type { PermissionList, PlannedMapping, PlannedRole } from '#broker/cluster/access/model/roles.ts';
import type { PlannedAccount } from '#features/design/model/document.ts';
import { fields, items, text, type Fields } from '../../imported-design.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import type { LineOf } from '../../remarks/unused-fields.ts';
import type { ConfMap, ConfValue } from './conf-reader.ts';

const OF_PERMISSIONS = [
  ...['publish', 'pub', 'import', 'subscribe', 'sub', 'export'].flatMap((list) => [
    `${list}[]?`,
    `${list}/allow[]?`,
    `${list}/deny[]?`,
  ]),
  ...['allow_responses', 'publish_allow_responses'].flatMap((key) => [
    `${key}:true|false`,
    `${key}/max/**`,
    `${key}/expires`,
  ]),
].flatMap((path) => ['permissions', 'permission', 'default_permissions'].map((key) => `${key}/${path}`));
const OF_USERS = ['user', 'username', 'nkey', ...OF_PERMISSIONS];
const OF_MAPPINGS = ['mappings', 'maps'].flatMap((key) =>
  ['[]?', '/destination', '/dest', '/weight/**', '/cluster'].map((field) => `${key}/*${field}`),
);
const OF_AUTHORIZATION = [...OF_USERS.map((user) => `users[]/${user}`), 'user', 'username', ...OF_PERMISSIONS];
const OF_ACCOUNTS = [
  ...OF_AUTHORIZATION,
  ...OF_MAPPINGS,
  ...['stream', 'service', 'accounts[]'].map((item) => `exports[]/${item}`),
  ...['stream/account', 'stream/subject', 'service/account', 'service/subject', 'to', 'prefix'].map(
    (item) => `imports[]/${item}`,
  ),
];
/** The options that Jetlab reads, as `shapeOf` takes them. */
export const USED = [
  'system_account',
  'system',
  ...OF_MAPPINGS,
  ...OF_AUTHORIZATION.map((option) => `authorization/${option}`),
  ...OF_ACCOUNTS.map((option) => `accounts/*/${option}`),
];

/** What a design takes from one account, or from the options outside all accounts. */
export interface Part {
  account: string;
  users: PlannedRole[];
  mappings: PlannedMapping[];
  userLines: (number | null)[];
  mappingLines: (number | null)[];
  importLines: (number | null)[];
  /** The subjects in the default permissions, which apply to users without permissions of their own. */
  usual: readonly string[];
  /** Subjects in exports and imports. */
  shared: readonly string[];
  exports: NonNullable<PlannedAccount['exports']>;
  imports: NonNullable<PlannedAccount['imports']>;
}

/**
 * Reads the users, mappings, exports and imports of one account.
 *
 * @param authorization the map that has the users: the account itself, or the `authorization` option of a server
 * without accounts
 */
export function readPart(account: string, own: Fields, authorization: Fields, lineOf: LineOf): Part {
  const mappings = fields(own['mappings'] ?? own['maps']);
  const usual = permissionsOf(authorization);
  const [exports, imports] = [items(own['exports']).map(fields), items(own['imports']).map(fields)];
  return {
    account,
    users: usersOf(authorization).map((user) => ({
      name: text(user['user'] ?? user['username'] ?? user['nkey']) ?? 'user',
      ...(permissionsOf(user) ?? (singleUser(authorization) === undefined ? usual : {})),
    })),
    mappings: mappingsOf(mappings),
    userLines: usersOf(authorization).map((user) => lineOf(user, 'user') ?? lineOf(user, 'nkey')),
    mappingLines: Object.keys(mappings).map((subject) => lineOf(mappings, subject)),
    importLines: imports.map((item) => lineOf(item, 'stream' in item ? 'stream' : 'service')),
    usual: [...(usual?.publish?.allow ?? []), ...(usual?.subscribe?.allow ?? [])],
    shared: [...exports, ...imports].flatMap(({ service, stream, to, prefix }) => [
      subjectIn(service ?? stream),
      text(to) ?? (text(prefix) ? `${text(prefix)}.${subjectIn(stream)}` : ''),
    ]),
    exports: exports.map(({ stream, service, accounts }) => ({
      ...(stream === undefined ? { service: text(service) } : { stream: text(stream) }),
      ...(Array.isArray(accounts) ? { accounts: accounts.map(String) } : {}),
    })),
    imports: imports.map(({ stream, service, to, prefix }) => ({
      ...(stream === undefined ? { service: sharedOf(service) } : { stream: sharedOf(stream) }),
      ...(text(to) === undefined ? {} : { to: text(to) }),
      ...(text(prefix) === undefined ? {} : { prefix: text(prefix) }),
    })),
  };
}

function sharedOf(value: unknown): { account: string; subject: string } {
  const { account, subject } = fields(value);
  return { account: text(account) ?? '', subject: text(subject) ?? '' };
}

function usersOf(authorization: Fields): Fields[] {
  const user = singleUser(authorization);
  return user === undefined ? items(authorization['users']).map(fields) : [{ user }];
}

/** The user that `authorization` has in place of a list of users. */
function singleUser({ users, user, username }: Fields): unknown {
  return Array.isArray(users) ? undefined : (user ?? username);
}

/**
 * Returns a remark if the default permissions apply to no user of the design. The server applies them only to users who
 * are in a `users` list and have no permissions of their own.
 */
export function unusedPermissions(authorization: Fields, lineOf: LineOf): Remark[] {
  const key = ['permissions', 'permission', 'default_permissions'].find((name) => name in authorization);
  if (key === undefined) return [];
  const user = singleUser(authorization);
  if (user === undefined && usersOf(authorization).some((listed) => permissionsOf(listed) === undefined)) return [];
  const code = user === undefined ? 'conf-not-inherited' : 'conf-single-user';
  return [remark(code, lineOf(authorization, key), { key, name: text(user) ?? 'user' })];
}

/** Returns a remark for each user who logs in with an NKey, because a role of a design has a password. */
export function lostNKeys(authorization: Fields, lineOf: LineOf): Remark[] {
  return usersOf(authorization).flatMap((user) => ('nkey' in user ? remark('conf-nkey', lineOf(user, 'nkey')) : []));
}

function subjectIn(shared: unknown): string {
  return text(shared) ?? text(fields(shared)['subject']) ?? '';
}

/** Returns the permissions of a user or account; `undefined` if it has none of its own. */
function permissionsOf(owner: Fields): Pick<PlannedRole, 'publish' | 'subscribe' | 'allow_responses'> | undefined {
  const given = owner['permissions'] ?? owner['permission'] ?? owner['default_permissions'];
  if (given === undefined) return undefined;
  const lists = fields(given);
  const publish = listOf((lists['publish'] ?? lists['pub'] ?? lists['import']) as ConfValue | undefined);
  const subscribe = listOf((lists['subscribe'] ?? lists['sub'] ?? lists['export']) as ConfValue | undefined);
  const responses = (lists['allow_responses'] ?? lists['publish_allow_responses']) as ConfValue | undefined;
  return { publish, subscribe, allow_responses: responsesOf(responses) };
}

/**
 * Reads a permission in any form that the server accepts: a subject, a list of subjects, or a map with allow and deny.
 */
function listOf(value: ConfValue | undefined): PermissionList | undefined {
  if (value === undefined) return undefined;
  if (typeof value !== 'object' || Array.isArray(value)) return { allow: strings(value) };
  const { allow, deny } = value;
  return { allow: strings(allow), deny: strings(deny) };
}

function strings(value: ConfValue | undefined): string[] | undefined {
  return value === undefined
    ? undefined
    : (Array.isArray(value) ? value : [value]).filter((item) => typeof item === 'string');
}

function responsesOf(value: ConfValue | undefined): PlannedRole['allow_responses'] {
  const { max, expires } = fields(value);
  if (max === undefined && expires === undefined) return value === undefined || value === 'false' ? undefined : true;
  return { max: confNumber(max), expires: text(expires) };
}

function mappingsOf(map: Fields): PlannedMapping[] {
  return Object.entries(map).map(([subject, value]) => ({
    subject,
    to: (Array.isArray(value) ? value : [value]).map((target: ConfValue) => {
      if (typeof target !== 'object') return { subject: String(target) };
      const { destination, dest, weight, cluster } = target as ConfMap;
      return {
        subject: String(destination ?? dest ?? ''),
        weight: confNumber(weight),
        cluster: text(cluster),
      };
    }),
  }));
}
