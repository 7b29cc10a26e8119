import { createHash, generateKeyPairSync, randomBytes, sign, X509Certificate, type KeyObject } from 'node:crypto';
import { AsnConvert, OctetString } from '@peculiar/asn1-schema';
import * as x509 from '@peculiar/asn1-x509';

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
const NAMES = [{ dNSName: 'localhost' }, { iPAddress: '127.0.0.1' }, { iPAddress: '::1' }];
const ECDSA_SHA256 = '1.2.840.10045.4.3.2';
const COMMON_NAME = '2.5.4.3';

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
  const { digitalSignature, keyCertSign, cRLSign } = x509.KeyUsageFlags;
  const keyIdentifier = new x509.KeyIdentifier(idOf(signer.publicKey));
  const extensions = [
    extension(x509.id_ce_subjectKeyIdentifier, new x509.SubjectKeyIdentifier(idOf(publicKey))),
    extension(x509.id_ce_authorityKeyIdentifier, new x509.AuthorityKeyIdentifier({ keyIdentifier })),
    extension(x509.id_ce_basicConstraints, new x509.BasicConstraints({ cA: issuer === null }), true),
    extension(x509.id_ce_keyUsage, new x509.KeyUsage(issuer ? digitalSignature : keyCertSign | cRLSign), true),
  ];
  if (issuer) {
    const names = NAMES.map((one) => new x509.GeneralName(one));
    extensions.push(
      extension(x509.id_ce_extKeyUsage, new x509.ExtendedKeyUsage([x509.id_kp_serverAuth, x509.id_kp_clientAuth])),
      extension(x509.id_ce_subjectAltName, new x509.SubjectAlternativeName(names)),
    );
  }
  const signatureAlgorithm = new x509.AlgorithmIdentifier({ algorithm: ECDSA_SHA256 });
  const tbsCertificate = new x509.TBSCertificate({
    version: x509.Version.v3,
    // A serial number is positive, and has no leading zero.
    serialNumber: Uint8Array.of(0x40, ...randomBytes(15)).buffer,
    signature: signatureAlgorithm,
    issuer: nameOf(signer.name),
    validity: new x509.Validity({ notBefore: from, notAfter: until }),
    subject: nameOf(name),
    subjectPublicKeyInfo: AsnConvert.parse(
      publicKey.export({ type: 'spki', format: 'der' }),
      x509.SubjectPublicKeyInfo,
    ),
    extensions: new x509.Extensions(extensions),
  });
  const signatureValue = Uint8Array.from(sign('sha256', derOf(tbsCertificate), signer.key)).buffer;
  const certificate = new x509.Certificate({ tbsCertificate, signatureAlgorithm, signatureValue });
  return {
    certificate: new X509Certificate(derOf(certificate)).toString(),
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
  };
}

const derOf = (value: object): Buffer => Buffer.from(AsnConvert.serialize(value));

function nameOf(utf8String: string): x509.Name {
  const value = new x509.AttributeValue({ utf8String });
  return new x509.Name([
    new x509.RelativeDistinguishedName([new x509.AttributeTypeAndValue({ type: COMMON_NAME, value })]),
  ]);
}

function extension(extnID: string, value: object, critical = false): x509.Extension {
  return new x509.Extension({ extnID, critical, extnValue: new OctetString(derOf(value)) });
}

function idOf(key: KeyObject): Buffer {
  return createHash('sha256')
    .update(key.export({ type: 'spki', format: 'der' }))
    .digest()
    .subarray(0, 20);
}
