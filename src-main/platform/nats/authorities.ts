import { getCACertificates, setDefaultCACertificates } from 'node:tls';

const UNTRUSTED = /UNABLE_TO_(GET|VERIFY)|SELF_SIGNED|CERT_UNTRUSTED/;

/** Whether an error, or one of its causes, is a TLS error about a certificate whose issuer is not known. */
export function isUntrusted(error: unknown): boolean {
  for (let at = error; at instanceof Error; at = at.cause) {
    if ('code' in at && UNTRUSTED.test(String(at.code))) return true;
  }
  return UNTRUSTED.test(String(error));
}

let isDone = false;

/**
 * Adds the certificate authorities that the computer trusts, such as a company's, to Node's own list. Reading them can
 * take a second, so call this only after a certificate was not trusted.
 *
 * @returns whether it is worth trying to connect again
 */
export function trustSystemAuthorities(): boolean {
  if (isDone) return false;
  isDone = true;
  setDefaultCACertificates([...getCACertificates('default'), ...getCACertificates('system')]);
  return true;
}
