import type { ConfMap } from '../config/conf-text.ts';
import { accountJetStream } from '../config/limits.ts';
import { LAB_PASSWORD, SYSTEM_ACCOUNT, SYSTEM_USER, type ServerConfig } from '../config/server-config.ts';
import type { Limits } from '../limits/model/limits.ts';
import { calloutMaps } from './callout.ts';
import { fileIn } from './files.ts';
import { keyOf } from './keys.ts';
import { LAB_ACCOUNT, LAB_USER, type Share } from './model/access.ts';
import { accountsOf, loginOf, OPEN_ACCESS, type AccountExtras, type LabAccess } from './model/lab-access.ts';
import type { PlannedRole } from './model/roles.ts';
import { operatorMap } from './operator.ts';

const NOTHING: AccountExtras = { mappings: [], roles: [] };
/** The handshake timeout of the servers. The default of 2 s is too short for a slow link. */
const HANDSHAKE_SECONDS = 10;

/** Returns the user name that Jetlab itself uses to log in to this account. */
export function ownUser(account: string): string {
  return account === LAB_ACCOUNT ? LAB_USER : `jetlab@${account}`;
}

/**
 * Builds the part of a server's configuration that covers encryption, accounts and users.
 *
 * @param limits the JetStream limits of the account LAB
 */
export function accessMap(c: Pick<ServerConfig, 'secrets' | 'account' | 'access'>, limits: Limits): ConfMap {
  const access = c.access ?? OPEN_ACCESS;
  const extras = c.account ?? NOTHING;
  return {
    ...(c.access && access.encryption !== 'none' && { tls: tlsMap(c.access) }),
    ...(access.mode === 'operator'
      ? operatorMap(extras, access, limits)
      : accountsMap(c.secrets.systemPassword, extras, access, limits)),
  };
}

function accountsMap(systemPassword: string, extras: AccountExtras, access: LabAccess, limits: Limits): ConfMap {
  const callout = calloutMaps(access);
  return {
    accounts: {
      [SYSTEM_ACCOUNT]: { users: [{ user: SYSTEM_USER, password: systemPassword }] },
      ...accountMaps(extras, access, systemPassword, limits),
      ...callout.accounts,
    },
    ...callout.top,
    system_account: SYSTEM_ACCOUNT,
    // Clients without credentials are logged in as the user "lab", who has all permissions.
    ...(access.mode === 'open' && { no_auth_user: LAB_USER }),
  };
}

/**
 * Returns the lab's accounts as configuration for servers outside the lab. That configuration has no operator, and no
 * login for Jetlab itself.
 *
 * @param passwordOf returns the value to write as the password of a user
 */
export function accountsElsewhere(
  extras: AccountExtras,
  access: LabAccess,
  passwordOf: (user: string) => string,
): ConfMap {
  const users = passwordUsers(extras, access);
  const logins = access.logins.filter(({ login }) => login === 'nkey');
  const elsewhere = users.map((user) => ({
    user,
    login: 'password' as const,
    password: passwordOf(user),
    expires: null,
  }));
  return {
    accounts: {
      [SYSTEM_ACCOUNT]: { users: [{ user: SYSTEM_USER, password: passwordOf(SYSTEM_USER) }] },
      ...accountMaps(extras, { ...access, logins: [...logins, ...elsewhere] }, null, {}),
    },
    system_account: SYSTEM_ACCOUNT,
  };
}

/** The users who log in with a password, in all accounts except the system account. */
export function passwordUsers(extras: AccountExtras, access: LabAccess): string[] {
  const users = accountsOf(extras, access).flatMap(({ roles }) => roles.map(({ name }) => name));
  return [LAB_USER, ...users.filter((user) => loginOf(access, user).login === 'password')];
}

/**
 * @param ownPassword the password with which Jetlab reaches the streams of each account; `null` if Jetlab gets no login
 */
function accountMaps(extras: AccountExtras, access: LabAccess, ownPassword: string | null, limits: Limits): ConfMap {
  const accounts = accountsOf(extras, access);
  return Object.fromEntries(
    accounts.map((account) => [account.name, accountMap(account, access, ownPassword, limits)]),
  );
}

function accountMap(
  { name, roles, mappings }: LabAccess['tenants'][number],
  access: LabAccess,
  ownPassword: string | null,
  labLimits: Limits,
): ConfMap {
  const password = name === LAB_ACCOUNT ? (loginOf(access, LAB_USER).password ?? LAB_PASSWORD) : ownPassword;
  const own = password === null ? [] : [{ user: ownUser(name), password }];
  const targets = mappings.map(({ subject, to }): [string, ConfMap[]] => [
    subject,
    to.map((target) => ({
      destination: target.subject,
      weight: `${target.weight ?? 100}%`,
      ...(target.cluster === undefined ? {} : { cluster: target.cluster }),
    })),
  ]);
  const imports = access.shares.filter(({ to }) => to === name);
  const exports = new Map(
    access.shares.flatMap(({ from, kind, subject }) =>
      from === name ? [[`${kind} ${subject}`, { [kind]: subject }]] : [],
    ),
  );
  return {
    jetstream: accountJetStream(name === LAB_ACCOUNT ? labLimits : {}),
    users: [...own, ...roles.map((role) => userMap(role, access))],
    ...(targets.length > 0 && { mappings: Object.fromEntries(targets) }),
    ...(exports.size > 0 && { exports: [...exports.values()] }),
    ...(imports.length > 0 && { imports: imports.map(importMap) }),
  };
}

function userMap(role: PlannedRole, access: LabAccess): ConfMap {
  const { login, password } = loginOf(access, role.name);
  const permissions = permissionsMap(role);
  return {
    ...(login === 'nkey'
      ? { nkey: keyOf(access.root, 'user', role.name).getPublicKey() }
      : { user: role.name, password: password ?? role.name }),
    ...(Object.keys(permissions).length > 0 && { permissions }),
  };
}

function permissionsMap(role: PlannedRole): ConfMap {
  const permissions: ConfMap = {};
  for (const side of ['publish', 'subscribe'] as const) {
    const { allow = [], deny = [] } = role[side] ?? {};
    if (allow.length + deny.length === 0) continue;
    permissions[side] = {
      ...(allow.length > 0 ? { allow: [...allow] } : {}),
      ...(deny.length > 0 ? { deny: [...deny] } : {}),
    };
  }
  const responses = role.allow_responses;
  if (responses === true) permissions['allow_responses'] = true;
  else if (typeof responses === 'object') {
    permissions['allow_responses'] = { max: responses.max ?? 1, expires: responses.expires ?? '2m' };
  }
  return permissions;
}

function importMap({ kind, subject, from, as }: Share): ConfMap {
  return { [kind]: { account: from, subject }, ...(as !== null && { to: as }) };
}

function tlsMap({ dir, encryption }: LabAccess & { dir: string }): ConfMap {
  return {
    cert_file: fileIn(dir, 'server.pem'),
    key_file: fileIn(dir, 'server-key.pem'),
    ca_file: fileIn(dir, 'ca.pem'),
    timeout: HANDSHAKE_SECONDS,
    ...(encryption === 'mutual' && { verify: true }),
  };
}
