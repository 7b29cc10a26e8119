import { z } from 'zod';
import { LabLimits } from '../../limits/model/limits.ts';
import { Encryption, LAB_ACCOUNT, LAB_USER, LoginMode, Share, type Access, type AccessUser } from './access.ts';
import { Callout } from './callout.ts';
import { PlannedMapping, PlannedRole } from './roles.ts';

/** Mappings and users of an account. */
export const AccountExtras = z.object({ mappings: z.array(PlannedMapping), roles: z.array(PlannedRole) });
export type AccountExtras = z.infer<typeof AccountExtras>;

/** Texts of PEM files: the local authority, and the certificates that it has issued. */
export const Certificates = z.object({
  ca: z.string(),
  caKey: z.string(),
  server: z.string(),
  serverKey: z.string(),
  client: z.string(),
  clientKey: z.string(),
});
export type Certificates = z.infer<typeof Certificates>;

/**
 * The access settings as a lab stores them, including secrets. A saved state of the lab includes them too. The mappings
 * and users of the account LAB are stored separately, because applying a design changes them.
 */
export const LabAccess = z.object({
  mode: LoginMode,
  encryption: Encryption,
  /** The secret from which every NKey of the lab is derived. The keys need not be stored, so none can get lost. */
  root: z.string(),
  /** The public keys of accounts that came with a case, by name. The key from `root` then only signs for the account. */
  accountKeys: z.record(z.string(), z.string()).optional(),
  /** The login settings of users who do not use the default login, in which the password equals the user name. */
  logins: z.array(
    z.object({
      user: z.string(),
      login: z.enum(['password', 'nkey']),
      password: z.string().nullable(),
      expires: z.string().nullable(),
    }),
  ),
  /** Accounts besides LAB. */
  tenants: z.array(AccountExtras.extend({ name: z.string() })),
  shares: z.array(Share),
  certificates: Certificates.nullable(),
  /** Set if the lab has an auth callout: the servers then pass unknown logins to the user's callout service. */
  callout: Callout.optional(),
  /**
   * The limits of the servers and of the account LAB. They are stored with the access settings, so that restoring a
   * saved state also restores the limits under which its streams were created.
   */
  limits: LabLimits.optional(),
});
export type LabAccess = z.infer<typeof LabAccess>;

/** The default access settings: every client may connect. */
export const OPEN_ACCESS: LabAccess = {
  mode: 'open',
  encryption: 'none',
  root: '',
  logins: [],
  tenants: [],
  shares: [],
  certificates: null,
};

/** The accounts of a lab, LAB first. */
export function accountsOf(account: AccountExtras, access: LabAccess): LabAccess['tenants'] {
  const roles = account.roles.filter(({ name }) => name !== LAB_USER);
  return [{ name: LAB_ACCOUNT, mappings: account.mappings, roles }, ...access.tenants];
}

/** Returns the user's login settings. The default is a password that equals the user name. */
export function loginOf(access: LabAccess, user: string): LabAccess['logins'][number] {
  return (
    access.logins.find((login) => login.user === user) ?? { user, login: 'password', password: null, expires: null }
  );
}

/** The access settings in the form that the user edits, without secrets. */
export function shownAccess(account: AccountExtras, access: LabAccess): Access {
  const { mode, encryption, shares } = access;
  return {
    mode,
    encryption,
    shares,
    callout: access.callout ?? null,
    accounts: accountsOf(account, access).map(({ name, mappings, roles }) => ({
      name,
      mappings,
      users: roles.map((role) => {
        const { login, expires } = loginOf(access, role.name);
        return { ...role, login, expires };
      }),
    })),
  };
}

/**
 * Converts edited access settings to the form that the lab stores. A user whose password was not edited keeps the old
 * password.
 */
export function keptAccess(edited: Access, before: LabAccess): { account: AccountExtras; access: LabAccess } {
  const users = edited.accounts.flatMap((account) => account.users);
  const [lab, ...tenants] = edited.accounts.map(({ name, mappings, users: own }) => ({
    name,
    mappings,
    roles: own.map(({ login: _login, password: _password, expires: _expires, ...role }) => role),
  }));
  const { mode, encryption, shares, callout = before.callout } = edited;
  const logins = users.map((user) => keptLogin(user, before));
  return {
    account: { mappings: lab?.mappings ?? [], roles: lab?.roles ?? [] },
    access: { ...before, mode, encryption, shares, tenants, logins, callout: callout ?? undefined },
  };
}

function keptLogin({ name, login, password, expires }: AccessUser, before: LabAccess): LabAccess['logins'][number] {
  return { user: name, login, expires, password: password === undefined ? loginOf(before, name).password : password };
}
