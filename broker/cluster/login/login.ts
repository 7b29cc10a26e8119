import { isIP } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import {
  buildAuthenticator,
  jwtAuthenticator,
  nkeyAuthenticator,
  type ConnectionOptions,
} from '@nats-io/transport-node';
import { z } from 'zod';

/** How to connect to an account. Plain data, because other processes and threads get it too. */
export interface Login {
  user?: string;
  password?: string;
  token?: string;
  /** The secret key. Without `jwt` it is an NKey login; with `jwt`, the two are the user's credentials. */
  seed?: string;
  jwt?: string;
  /**
   * The TLS settings; `ca`, `cert` and `key` are the contents of PEM files. `null` connects without encryption unless
   * the server asks for it.
   */
  tls?: { ca?: string; cert?: string; key?: string; handshakeFirst?: boolean } | null;
  inboxPrefix?: string;
  /** Where the JetStream API is, if not at `$JS.API`: `$JS.hub.API` for the domain "hub". */
  apiPrefix?: string;
}

/** A login without credentials, which is enough for a lab without authentication. */
export const NO_LOGIN: Login = {};

/** The schema of a `Login` in a message between Jetlab's processes. */
export const LoginMessage: z.ZodType<Login> = z.custom<Login>((value) => typeof value === 'object' && value !== null);

/** Options of the client library for this login. */
export function clientOptions(login: Login, addresses: readonly string[]): Partial<ConnectionOptions> {
  return { ...credentialOptions(login), ...tlsOptions(login, addresses) };
}

/** Returns the authentication fields of CONNECT for this login. `nonce` comes from the server's INFO. */
export function loginAnswer(login: Login, nonce: string | undefined): object {
  return buildAuthenticator(credentialOptions(login))(nonce) ?? {};
}

function credentialOptions({ user, password, token, seed, jwt, inboxPrefix }: Login): Partial<ConnectionOptions> {
  const encoded = seed === undefined ? undefined : new TextEncoder().encode(seed);
  return {
    ...(user === undefined ? {} : { user, pass: password ?? '' }),
    ...(token === undefined ? {} : { token }),
    ...(jwt !== undefined && { authenticator: jwtAuthenticator(jwt, encoded) }),
    ...(jwt === undefined && encoded && { authenticator: nkeyAuthenticator(encoded) }),
    ...(inboxPrefix === undefined ? {} : { inboxPrefix }),
  };
}

function tlsOptions({ tls }: Login, addresses: readonly string[]): Partial<ConnectionOptions> {
  if (!tls) return {};
  const hosts = addresses.map((address) => address.replace(/^\w+:\/\/|:\d+$/g, '').replaceAll(/[[\]]/g, ''));
  // For a connection to an IP address, the client library checks the certificate against "localhost". `identityProblem`
  // checks it against the configured addresses instead.
  const meant = hosts.filter((host) => isIP(host) !== 0 || host === 'localhost');
  const identityProblem: typeof checkServerIdentity = (name, certificate) => {
    const names = name === 'localhost' && meant.length > 0 ? meant : [name];
    const problems = names.map((name) => checkServerIdentity(name, certificate));
    return problems.includes(undefined) ? undefined : problems[0];
  };
  return { tls: { ...tls, checkServerIdentity: identityProblem } as ConnectionOptions['tls'] & object };
}
