import { randomBytes } from 'node:crypto';
import { makeAuthority } from './authority.ts';
import { accountNames } from './logins.ts';
import type { LabAccess } from './model/lab-access.ts';
import { accountPublicKey } from './operator.ts';

/**
 * Returns the access settings without keys, certificates and the passwords that the user has set, for somebody else.
 * The accounts keep their public keys, under which the servers store their streams in operator mode.
 */
export function withoutLogins(access: LabAccess): LabAccess {
  if (access.root === '') return access;
  return {
    ...access,
    root: '',
    certificates: null,
    logins: access.logins.map((login) => ({ ...login, password: null })),
    accountKeys: Object.fromEntries(accountNames(access).map((name) => [name, accountPublicKey(access, name)])),
  };
}

/** Gives settings from `withoutLogins` new keys and certificates. Others stay as they are. */
export function withNewLogins(access: LabAccess): LabAccess {
  if (access.root !== '') return access;
  const certificates = access.encryption === 'none' ? null : makeAuthority(Date.now());
  return { ...access, root: randomBytes(32).toString('base64url'), certificates };
}
