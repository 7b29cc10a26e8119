import type { AccountExtras, Certificates, LabAccess } from './lab-access.ts';
import type { PermissionList } from './roles.ts';

/** A user of the account LAB that exists only while an experiment runs. */
export interface Guest {
  name: string;
  password: string;
  publish?: PermissionList | undefined;
  subscribe?: PermissionList | undefined;
}

/**
 * The temporary users and server certificate that an experiment adds while it runs. They are written only to the
 * configuration of the running servers, not to the lab's stored settings.
 */
export interface Guests {
  users: readonly Guest[];
  /** The certificate that the servers present instead of their own, and the certificate authority that issued it. */
  certificate: Pick<Certificates, 'ca' | 'server' | 'serverKey'> | null;
}

export const NO_GUESTS: Guests = { users: [], certificate: null };

/**
 * Returns the name with which an experiment's temporary user logs in. It cannot collide with a permanent user of the
 * lab.
 */
export function guestName(name: string): string {
  return `jetlab@experiment/${name}`;
}

/** Returns the lab's access settings with an experiment's temporary users and certificate added. */
export function withGuests(
  { account, access }: { account: AccountExtras; access: LabAccess },
  { users, certificate }: Guests,
): { account: AccountExtras; access: LabAccess } {
  const roles = users.map(({ password: _password, ...role }) => ({ ...role, name: guestName(role.name) }));
  const logins = users.map(({ name, password }) => ({
    user: guestName(name),
    password,
    expires: null,
    login: 'password' as const,
  }));
  return {
    account: { ...account, roles: [...account.roles, ...roles] },
    access: {
      ...access,
      logins: [...access.logins, ...logins],
      // `ca` stays the lab's own certificate authority, so that clients do not trust the temporary certificate.
      certificates: access.certificates && { ...access.certificates, ...certificate, ca: access.certificates.ca },
    },
  };
}
