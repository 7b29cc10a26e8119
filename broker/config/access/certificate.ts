import { createHash, generateKeyPairSync, randomBytes, sign, type KeyObject } from 'node:crypto';

/** The signer of a certificate: the name in its own certificate, and its private and public key. */
export interface Issuer {
  name: string;
  key: KeyObject;
  publicKey: KeyObject;
}

interface CertificateOptions {
  name: string;
  /** The authority that signs the certificate. With `null`, the certificate is self-signed and can sign others. */
  issuer: Issuer | null;
  from: Date;
  until: Date;
}

/** Names for which the certificates of the lab are valid. Its servers listen on this machine only. */
const NAMES = [der(0x82, 'localhost'), der(0x87, [127, 0, 0, 1]), der(0x87, [...Array<number>(15).fill(0), 1])];
const ECDSA_SHA256 = sequence(oid([42, 134, 72, 206, 61, 4, 3, 2]));
const TRUE = der(0x01, [0xff]);

/**
 * Creates an X.509 version 3 certificate (RFC 5280) with a new key, as PEM. A certificate that is not an authority is
 * valid for both servers and clients, because a node acts as both.
 */
export function makeCertificate({ name, issuer, from, until }: CertificateOptions): {
  certificate: string;
  key: string;
} {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const signer = issuer ?? { name, key: privateKey, publicKey };
  const extensions = [
    extension([85, 29, 14], der(0x04, idOf(publicKey))),
    extension([85, 29, 35], sequence(der(0x80, idOf(signer.publicKey)))),
    extension([85, 29, 19], sequence(...(issuer ? [] : [TRUE])), 'critical'),
    // Key usage: an authority signs certificates, and other certificates take part in a handshake.
    extension([85, 29, 15], der(0x03, issuer ? [7, 0x80] : [1, 0x06]), 'critical'),
    ...(issuer
      ? [
          extension([85, 29, 37], sequence(...[1, 2].map((use) => oid([43, 6, 1, 5, 5, 7, 3, use])))),
          extension([85, 29, 17], sequence(...NAMES)),
        ]
      : []),
  ];
  const content = sequence(
    der(0xa0, der(0x02, [2])),
    // The serial number: positive, and without a leading zero.
    der(0x02, [0x40 | (randomBytes(1).readUInt8() & 0x3f), ...randomBytes(15)]),
    ECDSA_SHA256,
    nameOf(signer.name),
    sequence(time(from), time(until)),
    nameOf(name),
    publicKey.export({ type: 'spki', format: 'der' }),
    der(0xa3, sequence(...extensions)),
  );
  const whole = sequence(content, ECDSA_SHA256, der(0x03, [0], sign('sha256', content, signer.key)));
  const lines = whole.toString('base64').replaceAll(/.{64}(?=.)/g, '$&\n');
  return {
    certificate: `-----BEGIN CERTIFICATE-----\n${lines}\n-----END CERTIFICATE-----\n`,
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
  };
}

/** Encodes a DER value: tag, length and content. */
function der(tag: number, ...parts: (Uint8Array | readonly number[] | string)[]): Buffer {
  const content = Buffer.concat(
    parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : Buffer.from(part))),
  );
  const { length } = content;
  const size = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255];
  return Buffer.concat([Buffer.from([tag, ...size]), content]);
}

function sequence(...parts: Uint8Array[]): Buffer {
  return der(0x30, ...parts);
}

function oid(bytes: readonly number[]): Buffer {
  return der(0x06, bytes);
}

function nameOf(commonName: string): Buffer {
  return sequence(der(0x31, sequence(oid([85, 4, 3]), der(0x0c, commonName))));
}

/** Encodes a time in DER. Years from 2050 on need the form with a four-digit year. */
function time(at: Date): Buffer {
  const digits = at.toISOString().replaceAll(/[-:T]|\.\d+/g, '');
  return at.getUTCFullYear() < 2050 ? der(0x17, digits.slice(2)) : der(0x18, digits);
}

function extension(id: readonly number[], value: Buffer, critical?: 'critical'): Buffer {
  return sequence(oid(id), ...(critical ? [TRUE] : []), der(0x04, value));
}

function idOf(key: KeyObject): Buffer {
  return createHash('sha256')
    .update(key.export({ type: 'spki', format: 'der' }))
    .digest()
    .subarray(0, 20);
}
