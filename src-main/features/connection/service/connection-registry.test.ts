import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nkeys } from '@nats-io/transport-node';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { createPartOfHost } from '#platform/rpc/create-host.ts';
import { NEW_CONNECTION, type ConnectionDraft, type OwnConnection } from '../model/own-connection.ts';
import { ConnectionRegistry } from './connection-registry.ts';
import { keychainOf, noKeychain } from './testing/keychains.ts';

const SEED = new TextDecoder().decode(nkeys.createUser().getSeed());
const JWT = 'eyJ0eXAiOiJKV1QifQ.eyJzdWIiOiJVQSJ9.c2lnbmF0dXJl-_';
const SHOP = 'own/shop' as ConnectionId;

let dir = '';
const file = (): string => join(dir, 'connections.json');
const kept = (): string => readFileSync(file(), 'utf8');

beforeEach(() => void (dir = mkdtempSync(join(tmpdir(), 'jetlab-book-'))));
afterEach(() => rmSync(dir, { recursive: true }));

function open(keychain = noKeychain, now = Date.now) {
  const registry = new ConnectionRegistry({ dir, env: { HOME: dir }, keychain, now });
  const host = createPartOfHost(registry.served, { actor: 'app' });
  const save = (own: Partial<OwnConnection>, more: Partial<ConnectionDraft> = {}) =>
    host.call('connection.save', {
      own: { ...NEW_CONNECTION, name: 'shop', url: 'nats://one.example', ...own },
      secret: null,
      replaces: null,
      ...more,
    });
  return { registry, host, save };
}

const typed = (text: string) => ({ secret: { from: 'typed' as const, text } });

describe('secrets are not in the file', () => {
  test.each<[string, Partial<OwnConnection>, Partial<ConnectionDraft>, object]>([
    ['a typed password', { way: 'password', user: 'ann' }, typed('s3cret'), { user: 'ann', password: 's3cret' }],
    ['a password in the address', { url: 'tls://ann:s3cret@one.example' }, {}, { user: 'ann', password: 's3cret' }],
    ['a token in the address', { url: 's3cret@one.example' }, {}, { token: 's3cret' }],
    ['a typed seed', { way: 'seed' }, typed(SEED), { seed: SEED }],
    [
      'pasted credentials',
      { way: 'jwt' },
      { secret: { from: 'pasted', text: `---\n${JWT}\n---\n${SEED}\n---` } },
      { jwt: JWT, seed: SEED },
    ],
  ])('%s', async (_, own, more, login) => {
    const { registry, host, save } = open();

    await save(own, more);

    expect((await registry.accessTo(SHOP)).login).toMatchObject(login);
    const shown = [
      kept(),
      JSON.stringify(registry.list.value),
      JSON.stringify(await host.call('connection.form', { id: SHOP })),
    ];
    expect(shown.join()).not.toMatch(/s3cret|SU[A-Z2-7]{56}|eyJ/);
    await expect(open().registry.accessTo(SHOP)).rejects.toMatchObject({ code: 'secret-needed' });
  });

  test('nor can a path have the text of the file', async () => {
    const { save } = open();

    await expect(save({ way: 'nkey', file: SEED })).rejects.toMatchObject({ code: 'bad-input' });
    await expect(save({ way: 'creds', file: 'data:;base64,AAAA' })).rejects.toMatchObject({ code: 'bad-input' });
    expect(existsSync(file())).toBe(false);
  });
});

test('a keychain keeps the secret for the next start, also under a new name', async () => {
  const entries = new Map<string, string>();
  const first = open(keychainOf(entries));
  await first.save({ way: 'password', user: 'ann' }, typed('s3cret'));
  await first.save({ name: 'New shop', way: 'password', user: 'ann' }, { replaces: SHOP });

  const { registry, host } = open(keychainOf(entries));

  const id = 'own/New%20shop' as ConnectionId;
  expect(registry.list.value.map((item) => item.id)).toEqual([id]);
  expect((await registry.accessTo(id)).login).toEqual({ user: 'ann', password: 's3cret' });
  await host.call('connection.remove', { id });
  expect([...entries, ...registry.list.value]).toEqual([]);
});

test('another address needs the permission to change something again', async () => {
  const { registry, host, save } = open();
  await save({});
  await host.call('connection.setMayChange', { id: SHOP, mayChange: true, confirm: 'shop' });

  await save({ colour: 'red' }, { replaces: SHOP });
  expect(registry.find(SHOP)).toMatchObject({ colour: 'red', mayChange: true });

  await save({ url: 'nats://two.example' }, { replaces: SHOP });
  expect(registry.find(SHOP)).toMatchObject({ mayChange: false });
});

test('refuses a name that another connection has', async () => {
  const { save } = open();
  await save({});

  await expect(save({ name: 'Shop' })).rejects.toMatchObject({ code: 'connection-exists' });
});

test('reads the file of an older version, and keeps what a newer one wrote', async () => {
  const old = { 'context/ngs': { mayChange: true }, 'own/later': { made: 'later' } };
  writeFileSync(file(), JSON.stringify(old));

  const { registry, save } = open();
  expect(registry.list.value).toEqual([]);
  await save({});

  expect(JSON.parse(kept())).toMatchObject({ ...old, 'own/shop': { own: { url: 'nats://one.example:4222' } } });
});

test('keeps a broken file beside the new one', async () => {
  writeFileSync(file(), '{ "own/shop": ');
  const { registry, save } = open();
  expect(registry.list.value).toEqual([]);

  await save({});

  expect(registry.list.value).toHaveLength(1);
  expect(readFileSync(`${file()}.broken`, 'utf8')).toBe('{ "own/shop": ');
});

test.each([
  ['an address', 'tls://ann:s3cret@one.example', { url: 'tls://one.example:4222', way: 'password', user: 'ann' }, true],
  ['a context', '{"url":"one.example","nkey":"~/a.nk","color_scheme":"red"}', { way: 'nkey', file: '~/a.nk' }, false],
  ['credentials', `${JWT}\n${SEED}`, { way: 'jwt' }, true],
])('pasting %s fills the form, without the secret', async (_, text, found, hasSecret) => {
  const answer = await open().host.call('connection.readPasted', { text });

  expect(answer).toMatchObject({ found, hasSecret });
  expect(JSON.stringify(answer)).not.toMatch(/s3cret|SU[A-Z2-7]{56}|eyJ/);
});

test('pasting the path of a file reads a context, and refers to credentials', async () => {
  writeFileSync(join(dir, 'ngs.json'), '{"url":"one.example","token":"s3cret"}');
  writeFileSync(join(dir, 'a.creds'), `${JWT}\n${SEED}`);
  writeFileSync(join(dir, 'other'), 's3cret');
  const paste = (name: string) => open().host.call('connection.readPasted', { text: join(dir, name) });

  expect(await paste('ngs.json')).toEqual({
    found: { name: 'ngs', url: 'nats://one.example:4222', way: 'token' },
    hasSecret: true,
  });
  expect(await paste('a.creds')).toEqual({ found: { way: 'creds', file: join(dir, 'a.creds') }, hasSecret: false });
  await expect(paste('other')).rejects.toMatchObject({ code: 'paste-unknown' });
});

test('changes on servers elsewhere are marked, and can be allowed for a while', async () => {
  let now = 1_000;
  const { registry, host, save } = open(noKeychain, () => now);
  await save({});
  const allow = { id: SHOP, mayChange: true, confirm: 'shop' };

  await host.call('connection.setMayChange', { ...allow, forMs: 500 });
  const first = registry.find(SHOP);
  now = 1_500;
  const later = registry.find(SHOP);
  await host.call('connection.setMayChange', allow);

  expect(first).toMatchObject({ mayChange: true, unlocked: { until: 1_500 } });
  expect(later).toMatchObject({ mayChange: false });
  expect(later.unlocked).toBeUndefined();
  expect(registry.find(SHOP)).toMatchObject({ mayChange: true, unlocked: { until: null } });
});
