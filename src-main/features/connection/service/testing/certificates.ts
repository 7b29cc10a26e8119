import { generateKeyPairSync, sign, type KeyObject } from 'node:crypto';
import { isIPv4 } from 'node:net';

/** A certificate and its key, as PEM texts. */
export interface Certificate {
  cert: string;
  key: string;
  name: string;
  signer: KeyObject;
}

const DAY_MS = 86_400_000;
/** ecdsa-with-SHA256 */
const ALGORITHM = der(0x30, Buffer.from('06082a8648ce3d040302', 'hex'));

/**
 * Creates a certificate for tests. Without an issuer it is a self-signed authority.
 *
 * @param hosts names and IPv4 addresses
 * @param from the start of the validity in days from now; `to` is its end
 */
export function makeCertificate(
  name: string,
  options: { issuer?: Certificate; hosts?: string[]; from?: number; to?: number } = {},
): Certificate {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const { issuer = { name, signer: privateKey }, hosts = [], from = -1, to = 1 } = options;
  const extension = options.issuer
    ? der(0x30, Buffer.from('0603551d11', 'hex'), der(0x04, der(0x30, ...hosts.map(hostName))))
    : Buffer.from('300f0603551d130101ff040530030101ff', 'hex');
  const content = der(
    0x30,
    der(0xa0, Buffer.from('020102', 'hex')),
    der(0x02, Buffer.from([1 + Math.floor(Math.random() * 126)])),
    ALGORITHM,
    distinguishedName(issuer.name),
    der(0x30, time(from), time(to)),
    distinguishedName(name),
    publicKey.export({ type: 'spki', format: 'der' }),
    der(0xa3, der(0x30, extension)),
  );
  const signature = der(0x03, Buffer.from([0]), sign('sha256', content, issuer.signer));
  const body = der(0x30, content, ALGORITHM, signature).toString('base64').replaceAll(/.{64}/g, '$&\n');
  return {
    name,
    signer: privateKey,
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
    cert: `-----BEGIN CERTIFICATE-----\n${body}\n-----END CERTIFICATE-----\n`,
  };
}

/** Encodes one ASN.1 value in DER: the tag, the length, then the concatenated `parts`. */
function der(tag: number, ...parts: Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  const { length } = body;
  const size = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...size]), body]);
}

/** Encodes a distinguished name that has only a common name. */
function distinguishedName(name: string): Buffer {
  return der(0x30, der(0x31, der(0x30, Buffer.from('0603550403', 'hex'), der(0x0c, Buffer.from(name)))));
}

function hostName(host: string): Buffer {
  return isIPv4(host) ? der(0x87, Buffer.from(host.split('.').map(Number))) : der(0x82, Buffer.from(host));
}

function time(days: number): Buffer {
  const text = new Date(Date.now() + days * DAY_MS).toISOString().replaceAll(/[-:T]|\.\d+/g, '');
  return der(0x18, Buffer.from(text));
}
