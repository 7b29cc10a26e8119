import { X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import { certificatesEnd, issueCertificates, makeAuthority, renewed } from './authority.ts';
import { keyOf, seedOf } from './keys.ts';

const DAY_MS = 86_400_000;
const now = Date.UTC(2026, 11, 23);

test('the authority issues certificates for servers and clients on this machine', () => {
  const { ca, server, client } = makeAuthority(now);
  const [authority, ...issued] = [ca, server, client].map((text) => new X509Certificate(text));

  expect(authority?.ca).toBe(true);
  for (const certificate of issued) {
    expect(certificate.checkIssued(authority!) && certificate.verify(authority!.publicKey)).toBe(true);
    expect([
      certificate.checkIP('127.0.0.1'),
      certificate.checkIP('::1'),
      certificate.checkHost('localhost'),
    ]).not.toContain(undefined);
    expect(certificate.checkHost('example.com')).toBeUndefined();
  }
});

test('a certificate that ends tomorrow is renewed by the same authority, others stay', () => {
  const made = makeAuthority(now);
  const old = { ...made, ...issueCertificates(made, now, 1) };

  const next = renewed(old, now);

  expect(certificatesEnd(old)).toBe(now + DAY_MS);
  expect(certificatesEnd(next)).toBe(now + 365 * DAY_MS);
  expect(next.ca).toBe(old.ca);
  expect(renewed(next, now)).toBe(next);
});

test('an authority that ends within a year is replaced', () => {
  const made = makeAuthority(now);
  expect(renewed(made, now + 3_400 * DAY_MS).ca).not.toBe(made.ca);
});

test('keys are always the same for a lab, and differ by kind and name', () => {
  const ann = keyOf('root', 'user', 'ann');

  expect(seedOf(keyOf('root', 'user', 'ann'))).toBe(seedOf(ann));
  expect(ann.getPublicKey()).toMatch(/^U[A-Z2-7]{55}$/);
  expect(keyOf('root', 'account', 'ann').getPublicKey()).toMatch(/^A/);
  expect(keyOf('root', 'operator', 'ann').getPublicKey()).toMatch(/^O/);
  expect(keyOf('other', 'user', 'ann').getPublicKey()).not.toBe(ann.getPublicKey());
});
