import { X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nkeys } from '@nats-io/transport-node';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { describeContext, readLogin, readPasted } from './login-of.ts';
import type { ContextFields } from './nats-contexts.ts';
import { makeCertificate } from './testing/certificates.ts';

const JWT = 'eyJ0eXAiOiJKV1QifQ.eyJzdWIiOiJVQSJ9.c2lnbmF0dXJl-_';
const SEED = new TextDecoder().decode(nkeys.createUser().getSeed());
const CREDS = `-----BEGIN NATS USER JWT-----
${JWT}
------END NATS USER JWT------

************************* IMPORTANT *************************
NKEY Seed printed below can be used to sign and prove identity.

-----BEGIN USER NKEY SEED-----
${SEED}
------END USER NKEY SEED------
`;
const URL = 'nats://one.example';

let dir = '';
const file = (name: string, content: string | Buffer): string => {
  writeFileSync(join(dir, name), content);
  return join(dir, name);
};

beforeAll(() => void (dir = mkdtempSync(join(tmpdir(), 'jetlab-login-'))));
afterAll(() => rmSync(dir, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

describe('addresses', () => {
  test.each<[string, Awaited<ReturnType<typeof readLogin>>]>([
    ['nats://one.example', { addresses: ['one.example:4222'], login: {} }],
    ['one.example:4333, two.example', { addresses: ['one.example:4333', 'two.example:4222'], login: {} }],
    ['tls://one.example', { addresses: ['one.example:4222'], login: { tls: {} } }],
    [
      'NATS://anna:p%40ss:1@one.example',
      { addresses: ['one.example:4222'], login: { user: 'anna', password: 'p@ss:1' } },
    ],
    [
      'nats://t0ken@one.example,nats://t0ken@two.example:1',
      { addresses: ['one.example:4222', 'two.example:1'], login: { token: 't0ken' } },
    ],
    ['wss://one.example/nats', { addresses: ['wss://one.example:443/nats'], login: {} }],
    ['nats://[::1]:4333', { addresses: ['[::1]:4333'], login: {} }],
    ['::1', { addresses: ['[::1]:4222'], login: {} }],
  ])('%s', async (url, expected) => {
    await expect(readLogin({ url })).resolves.toEqual(expected);
  });

  test.each([
    ['http://one.example:8222', 'Jetlab connects to nats, tls, ws and wss, not to http'],
    ['one.example:port', 'it must be HOST:PORT'],
    ['one.example:70000', 'a port is from 1 to 65535'],
    ['ws://one.example,nats://one.example', 'cannot be mixed'],
    ['nats://a:1@one.example,nats://b:2@two.example', 'they have different users or passwords'],
  ])('refuses %s', async (url, reason) => {
    await expect(readLogin({ url })).rejects.toMatchObject({
      code: 'address-invalid',
      message: expect.stringContaining(reason),
    });
  });

  test('a refusal repeats no password', async () => {
    const refused = await readLogin({ url: 'nats://anna:s3cret@one.example:port' }).catch(String);

    expect(refused).toBe('JetlabError: The address is not valid: it must be HOST:PORT.');
  });
});

describe('a credentials file', () => {
  test.each([
    ['as nsc writes it', CREDS],
    ['with Windows line ends', CREDS.replaceAll('\n', '\r\n')],
    ['without the last line end', CREDS.trimEnd()],
    ['in UTF-16', Buffer.from(`\uFEFF${CREDS}`, 'utf16le')],
    ['with only the two values', `${JWT}\n${SEED}`],
  ])('%s', async (_, content) => {
    const { login } = await readLogin({ url: URL, creds: file('user.creds', content) });

    expect(login).toEqual({ jwt: JWT, seed: SEED });
  });

  test.each<[string, () => string]>([
    ['$VAR', () => '$FOLDER/user.creds'],
    ['${VAR}', () => '${FOLDER}/user.creds'],
    ['~', () => '~/user.creds'],
    ['file://', () => 'file://~/user.creds'],
    ['env://', () => 'env://CREDS'],
    ['data:', () => `data:text/plain;base64,${Buffer.from(CREDS).toString('base64')}`],
  ])('is found by %s', async (_, creds) => {
    file('user.creds', CREDS);
    vi.stubEnv('FOLDER', dir);
    vi.stubEnv('HOME', dir);
    vi.stubEnv('USERPROFILE', dir);
    vi.stubEnv('CREDS', CREDS);

    await expect(readLogin({ url: URL, creds: creds() })).resolves.toMatchObject({ login: { jwt: JWT, seed: SEED } });
  });
});

describe('logins', () => {
  test.each<[string, ContextFields, object]>([
    [
      'user before everything else',
      { user: 'anna', password: ' x ', user_jwt: JWT },
      { user: 'anna', password: ' x ' },
    ],
    ['token in addition', { user: 'anna', token: 't' }, { user: 'anna', password: '', token: 't' }],
    ['credentials before the user of the address', { url: 'nats://a:b@one.example', user_jwt: JWT }, { jwt: JWT }],
    ['the address before the fields', { url: 'nats://a:b@one.example', user: 'c' }, { user: 'a', password: 'b' }],
    ['JWT and seed', { user_jwt: `${JWT}\n`, user_seed: SEED }, { jwt: JWT, seed: SEED }],
    ['domain before API prefix', { jetstream_domain: 'hub', jetstream_api_prefix: 'x' }, { apiPrefix: '$JS.hub.API' }],
    [
      'prefixes without their last dot',
      { jetstream_api_prefix: 'js.acme.', inbox_prefix: '_IN.anna.' },
      { apiPrefix: 'js.acme', inboxPrefix: '_IN.anna' },
    ],
    ['TLS first', { tls_first: true }, { tls: { handshakeFirst: true } }],
  ])('%s', async (_, fields, login) => {
    await expect(readLogin({ url: URL, ...fields })).resolves.toMatchObject({ login });
    expect((await readLogin({ url: URL, ...fields })).login).toEqual(login);
  });

  test('an NKey with its lines around it', async () => {
    const nkey = file('user.nk', `-----BEGIN USER NKEY SEED-----\r\n${SEED}\r\n------END USER NKEY SEED------\r\n`);

    expect((await readLogin({ url: URL, nkey })).login).toEqual({ seed: SEED });
  });

  test('a password from a variable', async () => {
    vi.stubEnv('SHOP_PASSWORD', 's3cret');

    expect((await readLogin({ user: 'anna', password: 'env://SHOP_PASSWORD' })).login.password).toBe('s3cret');
  });
});

describe('certificates', () => {
  const authority = makeCertificate('Jetlab test authority');
  const { raw } = new X509Certificate(authority.cert);

  test.each<[string, string | Buffer]>([
    ['with Windows line ends', authority.cert.replaceAll('\n', '\r\n')],
    ['in UTF-16, as PowerShell writes it', Buffer.from(`\uFEFF${authority.cert}`, 'utf16le')],
    ['in the binary form, as Windows exports it', raw],
  ])('a CA file %s', async (_, content) => {
    const { login } = await readLogin({ url: URL, ca: file('ca.cer', content) });

    expect(new X509Certificate(login.tls?.ca ?? '').raw).toEqual(raw);
  });

  test('a certificate and its key, which must not need a passphrase', async () => {
    const { cert, key, signer } = makeCertificate('anna', { issuer: authority });
    const locked = signer.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'x' }).toString();
    const paths = { url: URL, cert: file('anna.pem', cert), key: file('anna.key', key) };

    expect((await readLogin(paths)).login).toEqual({ tls: { cert, key } });
    await expect(readLogin({ ...paths, key: file('locked.key', locked) })).rejects.toThrow('without a passphrase');
  });
});

describe('what cannot be used is refused with a reason and a way out', () => {
  test.each<[ContextFields, string]>([
    [{ creds: 'op://vault/item/field' }, 'Jetlab does not read secrets from 1Password.'],
    [{ creds: 'nsc://acme/shop/anna' }, 'Jetlab does not run `nsc` to find the credentials.'],
    [{ nsc: 'nsc://acme/shop/anna' }, 'Jetlab does not run `nsc` to find the credentials.'],
    [{ socks_proxy: 'socks5://127.0.0.1:1080' }, 'Jetlab cannot connect through a SOCKS proxy.'],
    [{ windows_cert_store: 'user' }, 'Windows does not let Jetlab use the private keys of its certificate store.'],
    [{ oidc: {} }, 'Jetlab cannot log in with OIDC.'],
    [{ password: 'env://JETLAB_NOT_SET', user: 'a' }, 'The environment variable JETLAB_NOT_SET is not set.'],
    [{ ca: '/gone/ca.pem' }, 'Jetlab cannot read /gone/ca.pem: the file does not exist.'],
  ])('%j', async (fields, message) => {
    const refusal = readLogin(fields);

    await expect(refusal).rejects.toMatchObject({ message, help: expect.stringMatching(/^[A-Z].*\.$/) });
  });

  test('a file with something else in it', async () => {
    const other = file('notes.txt', 'hello');

    await expect(readLogin({ creds: other })).rejects.toThrow(`${other} has no JWT of a user.`);
    await expect(readLogin({ nkey: other })).rejects.toThrow(`${other} has no seed of a user (SU…).`);
    // Change a letter in the middle: some bits of the last letter are unused, so changing it may leave the seed valid.
    const typo = `${SEED.slice(0, 20)}${SEED[20] === 'A' ? 'B' : 'A'}${SEED.slice(21)}`;
    await expect(readLogin({ user_seed: typo })).rejects.toThrow(
      'The field for the seed has no seed without a typing error.',
    );
    await expect(readLogin({ ca: other })).rejects.toThrow(`${other} has no certificate.`);
  });
});

describe('pasted text fills the form', () => {
  test.each<[string, string, ContextFields]>([
    ['an address', ' "tls://anna:pw@one.example" \n', { url: 'tls://one.example:4222', user: 'anna', password: 'pw' }],
    [
      'several addresses',
      'nats://one.example\nnats://two.example',
      { url: 'nats://one.example:4222,nats://two.example:4222' },
    ],
    ['a credentials file', CREDS.replaceAll('\n', '\r\n'), { user_jwt: JWT, user_seed: SEED }],
    ['a seed', SEED, { user_seed: SEED }],
    [
      'a context file',
      '\uFEFF{ "url": "nats://one.example", "user": "anna", "token": "" }',
      { url: URL, user: 'anna' },
    ],
  ])('%s', (_, text, fields) => {
    expect(readPasted(text)).toEqual(fields);
  });

  test.each(['', '{ "url": ', '-----BEGIN CERTIFICATE-----'])('refuses %j', (text) => {
    expect(() => readPasted(text)).toThrow(expect.objectContaining({ code: 'paste-unknown' }));
  });
});

test('describes a context for the list without its secrets', () => {
  const fields: ContextFields = {
    description: 'Shop',
    url: 'nats://anna:s3cret@one.example',
    color_scheme: 'red',
    creds: '/gone/s.creds',
  };

  const connection = describeContext({ name: 'my shop.eu', path: '', isSelected: true, fields, problem: null }, false);

  expect(connection).toEqual({
    id: 'context/my%20shop.eu',
    label: 'my shop.eu',
    description: 'Shop',
    colour: 'red',
    urls: ['nats://one.example:4222'],
    login: 'credentials',
    isSelected: true,
    mayChange: false,
    problem: 'Jetlab cannot read /gone/s.creds: the file does not exist.',
  });
});
