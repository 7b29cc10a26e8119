import { nkeys } from '@nats-io/transport-node';
import type { JetlabError } from '#basics/errors/errors.ts';
import { loginAnswer } from '#broker/cluster/login/index.ts';
import { connectionError } from '../../model/errors.ts';
import { day, ownCertificateProblem } from './encrypt.ts';
import type { ServerInfo } from './info.ts';
import type { Probe } from './probe.ts';
import type { RawConnection } from './raw-connection.ts';

/**
 * Logs in as a client does. Unlike the client library, it keeps the server's reason for a refusal.
 *
 * @returns the result, in one sentence
 */
export async function logIn(connection: RawConnection, info: ServerInfo, probe: Probe): Promise<string> {
  const { host, port } = probe.address;
  const answer = loginAnswer(probe.login, info.nonce);
  const hello = { protocol: 1, verbose: false, pedantic: false, lang: 'jetlab', version: '1', name: 'Jetlab test' };
  connection.write(
    `CONNECT ${JSON.stringify({ ...hello, ...(probe.login.tls && { tls_required: true }), ...answer })}\r\nPING\r\n`,
  );
  const found = await connection.waitFor(/^(?:PONG|-ERR '(.*)')\r?$/m, probe.left());
  if (found === null) {
    const silence = connection.hasEnded ? 'host-hung-up' : 'host-silent';
    throw ownCertificateProblem(connection.error, probe) ?? connectionError(silence, { host, port });
  }
  if (found[1] !== undefined) throw refused(found[1], info, probe);
  return info.auth_required || Object.keys(answer).length === 0
    ? `${host} accepts the login.`
    : `${host} needs no login, so it did not check yours.`;
}

function refused(serverText: string, info: ServerInfo, { address: { host, port }, login }: Probe): JetlabError {
  const cause = { cause: serverText };
  if (/maximum account/i.test(serverText)) return connectionError('connections-full', { whose: 'account' }, cause);
  if (/maximum connections/i.test(serverText)) return connectionError('connections-full', { whose: 'server' }, cause);
  if (/attempted to connect to/i.test(serverText))
    return connectionError('port-for-servers', { port, clientPort: null }, cause);
  if (!/authori[sz]ation|authentication/i.test(serverText))
    return connectionError('connection-refused', { host, said: serverText }, cause);
  const { user, token, seed, jwt } = login;
  const takesKeys = info.nonce !== undefined;
  if (!(user ?? token ?? seed ?? jwt)) return connectionError('login-needed', { host, takesKeys }, cause);
  if ((seed ?? jwt) && !takesKeys) return connectionError('login-kind-refused', { host }, cause);
  const claims = jwt === undefined ? null : claimsOf(jwt);
  const now = Date.now() / 1_000;
  if (claims?.exp && claims.exp < now)
    return connectionError('credentials-expired', { on: day(claims.exp * 1_000) }, cause);
  if (claims?.nbf && claims.nbf > now)
    return connectionError('credentials-too-early', { from: day(claims.nbf * 1_000) }, cause);
  if (claims?.sub && seed && claims.sub !== publicKeyOf(seed)) return connectionError('credentials-mixed', {}, cause);
  return connectionError('login-refused', { host, issuer: claims?.nats?.issuer_account ?? claims?.iss ?? null }, cause);
}

interface Claims {
  exp?: number;
  nbf?: number;
  sub?: string;
  iss?: string;
  nats?: { issuer_account?: string };
}

function claimsOf(jwt: string): Claims | null {
  try {
    return JSON.parse(Buffer.from(jwt.split('.')[1] ?? '', 'base64url').toString()) as Claims;
  } catch {
    return null;
  }
}

function publicKeyOf(seed: string): string {
  return nkeys.fromSeed(new TextEncoder().encode(seed)).getPublicKey();
}
