import { createPrivateKey, X509Certificate } from 'node:crypto';
import { makeCertificate, type Issuer } from './certificate.ts';
import type { Certificates } from './model/lab-access.ts';

const DAY_MS = 86_400_000;
const AUTHORITY_DAYS = 3_650;
const CERTIFICATE_DAYS = 365;
/** When the lab starts, certificates that expire within this many days are renewed. */
const RENEW_DAYS = 30;

/** Creates a local certificate authority, and issues a server certificate and a client certificate from it. */
export function makeAuthority(now: number): Certificates {
  const name = 'Jetlab local authority';
  const until = new Date(now + AUTHORITY_DAYS * DAY_MS);
  const { certificate: ca, key: caKey } = makeCertificate({ name, issuer: null, from: new Date(now - DAY_MS), until });
  return { ca, caKey, ...issueCertificates({ ca, caKey }, now) };
}

/**
 * Renews the server and client certificates if they expire soon. Keeps the certificate authority, which clients trust,
 * unless it expires within a year.
 */
export function renewed(certificates: Certificates, now: number): Certificates {
  if (Date.parse(new X509Certificate(certificates.ca).validTo) < now + CERTIFICATE_DAYS * DAY_MS) {
    return makeAuthority(now);
  }
  const isGood = certificatesEnd(certificates) > now + RENEW_DAYS * DAY_MS;
  return isGood ? certificates : { ...certificates, ...issueCertificates(certificates, now) };
}

/** When the server or the client certificate expires, whichever is earlier, in milliseconds since the epoch. */
export function certificatesEnd({ server, client }: Certificates): number {
  return Math.min(...[server, client].map((text) => Date.parse(new X509Certificate(text).validTo)));
}

/** Issues new server and client certificates from an existing certificate authority. */
export function issueCertificates(
  { ca, caKey }: Pick<Certificates, 'ca' | 'caKey'>,
  now: number,
  days = CERTIFICATE_DAYS,
): Omit<Certificates, 'ca' | 'caKey'> {
  const { publicKey, subject } = new X509Certificate(ca);
  const issuer: Issuer = { name: subject.replace(/^CN=/, ''), key: createPrivateKey(caKey), publicKey };
  const span = { issuer, from: new Date(now - DAY_MS), until: new Date(now + days * DAY_MS) };
  const server = makeCertificate({ name: 'Jetlab servers', ...span });
  const client = makeCertificate({ name: 'Jetlab client', ...span });
  return {
    server: server.certificate,
    serverKey: server.key,
    client: client.certificate,
    clientKey: client.key,
  };
}
