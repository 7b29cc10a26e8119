import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { isIP } from 'node:net';
import { connect, createSecureContext, type DetailedPeerCertificate, type TLSSocket } from 'node:tls';
import type { JetlabError } from '#basics/errors/errors.ts';
import { connectionError } from '../../model/errors.ts';
import type { Probe } from './probe.ts';
import type { RawConnection } from './raw-connection.ts';

/**
 * Starts TLS and accepts any certificate, so that `checkCertificate` can explain what is wrong with it. Send no secret
 * before that check.
 *
 * @throws JetlabError if the login's files are not usable, otherwise the TLS error
 */
export async function encrypt(connection: RawConnection, probe: Probe): Promise<TLSSocket> {
  const { host } = probe.address;
  const { ca, cert, key } = probe.login.tls ?? {};
  const files = { ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) };
  try {
    createSecureContext(files);
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    if (code?.includes('KEY_VALUES_MISMATCH')) throw connectionError('own-certificate-mismatch', {}, { cause });
    throw connectionError('tls-failed', { host, reason: message }, { cause });
  }
  const name = isIP(host) ? { host } : { servername: host };
  const secure = connect({ ...files, ...name, socket: connection.release(), rejectUnauthorized: false });
  secure.on('error', () => undefined);
  try {
    await once(secure, 'secureConnect', { signal: AbortSignal.timeout(probe.left(3_000)) });
    return secure;
  } catch (error) {
    secure.destroy();
    throw error;
  }
}

/**
 * Verifies the server's certificate for this host.
 *
 * @returns a sentence that says until when the certificate is valid
 * @throws a connection error that names what is wrong with the certificate
 */
export function checkCertificate(secure: TLSSocket, host: string): string {
  const certificate = secure.getPeerCertificate(true);
  const chain = chainOf(certificate);
  if (secure.authorized) return `The certificate of ${host} is valid until ${day(certificate.valid_to)}.`;
  const code = String(secure.authorizationError);
  const now = Date.now();
  const expired = chain.find(({ valid_to }) => Date.parse(valid_to) < now);
  if (expired) throw connectionError('certificate-expired', { host, on: day(expired.valid_to) });
  const early = chain.find(({ valid_from }) => Date.parse(valid_from) > now);
  if (early) throw connectionError('certificate-too-early', { host, from: day(early.valid_from) });
  if (code.includes('ALTNAME')) {
    const names = certificate.subjectaltname?.split(', ').map((name) => name.replace(/^[^:]*:/, ''));
    throw connectionError('certificate-other-name', { host, names: names ?? [certificate.subject.CN ?? []].flat() });
  }
  const { O, CN } = certificate.issuer;
  throw connectionError('certificate-untrusted', { host, issuer: [O ?? CN ?? 'without a name'].flat().join(', ') });
}

/**
 * Returns an error if the server closed the encrypted connection because it refused the client's certificate; otherwise
 * `null`. With TLS 1.3, the server refuses the certificate only after the handshake.
 */
export function ownCertificateProblem(error: Error | null, { address: { host }, login }: Probe): JetlabError | null {
  const code = error && 'code' in error ? String(error.code) : '';
  // The pattern accepts a code without "ALERT", because Electron's TLS library leaves that word out of some codes.
  if (!/(ALERT|TLSV1).*(CERT|UNKNOWN_CA|HANDSHAKE_FAILURE|ACCESS_DENIED)/.test(code)) return null;
  const own = login.tls?.cert;
  if (own === undefined) return connectionError('own-certificate-needed', { host }, { cause: error });
  const { validTo } = new X509Certificate(own);
  const on = Date.parse(validTo) < Date.now() ? day(validTo) : null;
  return connectionError('own-certificate-refused', { host, on }, { cause: error });
}

export function day(time: string | number): string {
  return new Date(time).toISOString().slice(0, 10);
}

/** The certificate chain, from the server's certificate to the self-signed authority. */
function chainOf(first: DetailedPeerCertificate): DetailedPeerCertificate[] {
  const chain = new Set<DetailedPeerCertificate>();
  for (let at = first; at?.valid_to && !chain.has(at); at = at.issuerCertificate) chain.add(at);
  return [...chain];
}
