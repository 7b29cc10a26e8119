import { LAB_PASSWORD, SYSTEM_ACCOUNT, SYSTEM_USER, type LabSecrets } from '../config/server-config.ts';
import { NO_LOGIN, type Login } from '../login/index.ts';
import { ownUser } from './accounts.ts';
import { calloutPassword } from './callout.ts';
import { keyOf, seedOf } from './keys.ts';
import { LAB_ACCOUNT, LAB_USER } from './model/access.ts';
import { CALLOUT_ACCOUNT, CALLOUT_USER } from './model/callout.ts';
import { loginOf, type LabAccess } from './model/lab-access.ts';
import { PLAY_ACCOUNT } from './model/play-account.ts';
import { accountPublicKey, credentialsOf, systemCredentials } from './operator.ts';

/** Returns the credentials and TLS settings with which a client connects as this user of the lab. */
export function userLogin(access: LabAccess, account: string, user: string): Login {
  const tls = tlsOf(access);
  if (access.mode === 'operator') return { ...credentialsOf(access, account, user, user === LAB_USER), ...tls };
  const { login, password } = loginOf(access, user);
  if (login === 'nkey') return { seed: seedOf(keyOf(access.root, 'user', user)), ...tls };
  return { user, password: password ?? user, ...tls };
}

export interface OwnLogins {
  /** The login for the account LAB, which applications use. */
  account: Login;
  system: Login;
  /** Returns the login for an account that the user has added. */
  tenant(name: string): Login;
}

/** Returns the credentials and TLS settings with which Jetlab itself connects to each account. */
export function ownLogins(access: LabAccess, secrets: LabSecrets): OwnLogins {
  const tls = tlsOf(access);
  if (access.mode === 'operator') {
    const tenant = (name: string) => ({ ...credentialsOf(access, name, ownUser(name), true), ...tls });
    return { account: tenant(LAB_ACCOUNT), system: { ...systemCredentials(access), ...tls }, tenant };
  }
  const lab = access.mode === 'open' ? NO_LOGIN : { user: LAB_USER, password: LAB_PASSWORD };
  const password = secrets.systemPassword;
  return {
    account: { ...lab, ...tls },
    system: { user: SYSTEM_USER, password, ...tls },
    tenant: (name) => ({ user: ownUser(name), password, ...tls }),
  };
}

/** The login of the auth callout service. */
export function calloutLogin(access: LabAccess): Login {
  const login =
    access.mode === 'operator'
      ? credentialsOf(access, CALLOUT_ACCOUNT, CALLOUT_USER, true)
      : { user: CALLOUT_USER, password: calloutPassword(access) };
  return { ...login, ...tlsOf(access) };
}

/** The id by which the servers know an account: its name, or its public key in operator mode. */
export function accountId(access: LabAccess, name: string): string {
  return access.mode === 'operator' ? accountPublicKey(access, name) : name;
}

/**
 * Returns the id by which the servers know a user: the public key in operator mode, else the user name. Not for a user
 * who logs in with a bare NKey.
 */
export function userId(access: LabAccess, name: string): string {
  return access.mode === 'operator' ? keyOf(access.root, 'user', name).getPublicKey() : name;
}

/** Returns the account name for an account id that a server reports. An unknown id is returned unchanged. */
export function accountName(access: LabAccess, id: string): string {
  return accountNames(access).find((name) => accountId(access, name) === id) ?? id;
}

export function accountNames(access: LabAccess): string[] {
  return [SYSTEM_ACCOUNT, LAB_ACCOUNT, ...access.tenants.map(({ name }) => name), PLAY_ACCOUNT, CALLOUT_ACCOUNT];
}

function tlsOf({ encryption, certificates }: LabAccess): Pick<Login, 'tls'> {
  if (encryption === 'none' || certificates === null) return {};
  const { ca, client, clientKey } = certificates;
  return { tls: { ca, ...(encryption === 'mutual' && { cert: client, key: clientKey }) } };
}
