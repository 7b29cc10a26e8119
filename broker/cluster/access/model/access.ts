import { z } from 'zod';
import { Callout } from './callout.ts';
import { PlannedMapping, PlannedRole } from './roles.ts';

/**
 * How applications log in to the lab.
 *
 * - `open`: without credentials. A client can still log in as one of the configured users.
 * - `users`: with a password or an NKey.
 * - `operator`: with a credentials file, which has a JWT. The accounts are signed by an operator.
 */
export const LoginMode = z.enum(['open', 'users', 'operator']);
export type LoginMode = z.infer<typeof LoginMode>;

/** Whether client connections use TLS. With `mutual`, clients must also present a certificate. */
export const Encryption = z.enum(['none', 'tls', 'mutual']);
export type Encryption = z.infer<typeof Encryption>;

/** How one user authenticates. */
const OwnLogin = z.object({
  login: z.enum(['password', 'nkey']).default('password'),
  /** With `null`, the password is the user's name. The host never returns a password. */
  password: z.string().max(200).nullable().optional(),
  /** Set if a password is stored: the name under which it is. It stays as it is when the user is renamed. */
  passwordOf: z.string().optional(),
  /** When the credentials file expires, as an RFC 3339 time. */
  expires: z.iso.datetime({ offset: true }).nullable().default(null),
});

export const AccessUser = PlannedRole.extend(OwnLogin.shape);
export type AccessUser = z.infer<typeof AccessUser>;

/**
 * A NATS account. Its clients cannot reach the subjects and streams of other accounts, unless those accounts share
 * them.
 */
export const AccessAccount = z.object({
  name: z.string(),
  users: z.array(AccessUser).default([]),
  mappings: z.array(PlannedMapping).default([]),
});
export type AccessAccount = z.infer<typeof AccessAccount>;

/** A subject that one account shares with another: an export and the matching import. */
export const Share = z.object({
  /**
   * `stream`: messages go from the exporting account to the importing one. `service`: the importing account sends
   * requests, and the exporting account replies.
   */
  kind: z.enum(['stream', 'service']),
  subject: z.string(),
  from: z.string(),
  to: z.string(),
  /** The subject in the importing account; `null` keeps the same subject. */
  as: z.string().nullable().default(null),
});
export type Share = z.infer<typeof Share>;

/** The lab's access settings: who may connect, and what they may do. The account LAB is the first of `accounts`. */
export const Access = z.object({
  mode: LoginMode,
  encryption: Encryption,
  accounts: z.array(AccessAccount).min(1),
  shares: z.array(Share).default([]),
  /** The auth callout; `null` for none. If the field is left out, the lab keeps its current callout setting. */
  callout: Callout.nullable().optional(),
});
export type Access = z.infer<typeof Access>;

/** The access settings as the window shows them. */
export const AccessState = Access.extend({
  /** When the certificates of the lab expire, in milliseconds since the epoch. */
  certificatesEnd: z.number().nullable(),
  /** The folder with certificates, credentials files and seeds. */
  folder: z.string(),
});
export type AccessState = z.infer<typeof AccessState>;

/** The account for applications. It always has the user "lab", who may do everything. */
export const LAB_ACCOUNT = 'LAB';
export const LAB_USER = 'lab';
