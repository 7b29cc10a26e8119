import { z } from 'zod';
import { LoginHelp } from '#features/codegen/model/login/login-help.ts';

/** What an auth callout service needs to work with the lab. Secrets are given as the paths of their files. */
export const CalloutHelp = z.object({
  servers: z.array(z.string()),
  subject: z.string(),
  /** How the service logs in. Outside operator mode, its password is in `passwordFile`. */
  login: LoginHelp,
  passwordFile: z.string().nullable(),
  /**
   * The public key of the issuer. The servers accept an answer of the callout service only if this issuer has signed
   * it.
   */
  issuer: z.string(),
  /** The path of the file with the issuer's seed; `null` if the user has supplied their own issuer key. */
  issuerFile: z.string().nullable(),
  xkey: z.string().nullable(),
  /** The accounts into which the service can put a client. `id` is the name, or the public key in operator mode. */
  accounts: z.array(z.object({ name: z.string(), id: z.string() })),
  /**
   * Set only in operator mode. `account` is the public key of the callout service's account. `sentinelFile` is the
   * credentials file that clients must add to their login.
   */
  operator: z.object({ account: z.string(), sentinelFile: z.string() }).nullable(),
  /** Whether a callout service is subscribed to the servers' auth requests now; `null` if no server answers. */
  isServed: z.boolean().nullable(),
});
export type CalloutHelp = z.infer<typeof CalloutHelp>;

/** A login that a server refused. Repeats by the same client for the same reason increase `count`. */
export const RefusedLogin = z.object({
  id: z.number().int(),
  /** The time of the last attempt, in milliseconds since the epoch. */
  at: z.number(),
  count: z.number().int(),
  node: z.string(),
  /** `null` if the servers report no user name, such as for a token. */
  user: z.string().nullable(),
  /** The name that the client gave its connection. */
  client: z.string().nullable(),
  cause: z.enum(['no-service', 'no-answer', 'denied', 'bad-answer', 'not-asked']),
  reason: z.string(),
  /**
   * Whether `reason` quotes the service's error text unmasked, so that it may contain the client's password. This
   * happens when Jetlab could not read the login request.
   */
  mayHaveSecret: z.boolean(),
});
export type RefusedLogin = z.infer<typeof RefusedLogin>;

/** Names the client of a refused login: "alice (web-shop)". */
export function formatRefusedClient({ user, client }: Pick<RefusedLogin, 'user' | 'client'>): string {
  return `${user ?? 'a client'}${client === null ? '' : ` (${client})`}`;
}

/** Returns the settings that an auth callout service needs, as rows of label and value for display. */
export function calloutFacts(help: CalloutHelp): [term: string, value: string][] {
  const { login, operator } = help;
  const rows: [string, string | null | undefined][] = [
    ['Servers', help.servers.join(',')],
    ['Subject', help.subject],
    ['User', login.user],
    ['Password file', help.passwordFile],
    ['Credentials file', login.creds],
    ['Authority', login.ca],
    ['Certificate', login.cert],
    ['Certificate key', login.key],
    ['Issuer', help.issuer],
    ['Issuer seed file', help.issuerFile],
    ['Encrypted for', help.xkey],
    ['Account of the service', operator?.account],
    ...(operator
      ? help.accounts.map(({ name, id }): [string, string] => [`Account ${name}`, id])
      : [['Accounts', help.accounts.map(({ name }) => name).join(', ')] as [string, string]]),
    ['Credentials of clients', operator?.sentinelFile],
  ];
  return rows.flatMap(([term, value]) => (value ? [[term, value] as [string, string]] : []));
}

/** Returns a sentence that says whether an auth callout service is connected. */
export function describeServed(isServed: boolean | null): string {
  if (isServed === null) return 'No server runs, so Jetlab cannot see the service.';
  return isServed ? 'A service is connected.' : 'No service is connected, so every login that needs it is refused.';
}

/** A server applies `no_auth_user` whenever user, password and token are empty (server/auth.go). */
export const OPEN_MODE_BYPASS =
  'In an open lab, a client with only a JWT or an NKey gets in as lab, and your service is not asked. Such clients need the mode users.';
