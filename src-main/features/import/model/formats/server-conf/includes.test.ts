import { expect, test } from 'vitest';
import { importFiles } from '../../files/files.ts';
import { notesOf } from '../../remarks/account.ts';

const given = (files: Record<string, string>) =>
  Object.entries(files).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }));

test('reads the accounts in the values of a Helm chart, and names the rest', async () => {
  const text =
    'config:\n  jetstream: { enabled: true }\n  merge:\n    accounts:\n      SHOP:\n        users: [{ user: till, permissions: { publish: orders.> } }]\nnatsBox: { enabled: true }\n';

  const { imported } = await importFiles(given({ 'values.yaml': text }), 'values', null);

  expect(imported?.design.roles).toEqual([{ name: 'till', publish: { allow: ['orders.>'] } }]);
  expect(notesOf(imported ?? { remarks: [] })).toEqual(['Jetlab left out these fields: config.jetstream, natsBox.']);
});

test('reads a configuration of nats-server with the files that it includes', async () => {
  const files = given({
    'conf/accounts.conf':
      'accounts { SHOP { users: [\n  { user: till, permissions: { publish: $ORDERS, subscribe: $MORE } }\n] } }',
    'server.conf': 'port: 4222\nORDERS: ["orders.>"]\ninclude ./conf/accounts.conf\nhttp: 8222\n',
  });

  const { imported } = await importFiles(files, 'shop', null);

  expect(imported?.design.roles).toEqual([
    { name: 'till', publish: { allow: ['orders.>'] }, subscribe: { deny: ['>'] } },
  ]);
  expect(imported?.lines).toContainEqual(
    expect.objectContaining({ part: 'conf/accounts.conf', line: 2, is: 'role', became: 'till' }),
  );
  expect(notesOf(imported ?? { remarks: [] })).toEqual([
    expect.stringContaining('The file uses $MORE for subjects'),
    expect.stringContaining('denies > instead'),
    'Jetlab left out these fields: port, http.',
    expect.stringContaining('conf/accounts.conf uses $ORDERS from another file.'),
    expect.stringContaining('lacks the name of the account SHOP'),
  ]);
});

test('names a Terraform override file, and invents no stream for it', async () => {
  const stream = (lines: string) => `resource "jetstream_stream" "a" {\n${lines}\n}\n`;
  const files = given({ 'main.tf': stream('name = "ORDERS"'), 'override.tf': stream('replicas = 3') });

  const { imported } = await importFiles(files, 'shop', null);

  expect(imported?.design.streams).toMatchObject([{ name: 'ORDERS' }]);
  expect(imported?.lines).toContainEqual(expect.objectContaining({ part: 'override.tf', is: 'left out' }));
});

const USERS = '# The users\nusers: [{ user: a, permissions: { publish: "a.>" } }]\n';
const ROLE = { name: 'a', publish: { allow: ['a.>'] } };

test.each<[string, Record<string, string>]>([
  ['authorization {\n  include users.conf # the users\n}', { 'users.conf': USERS }],
  ['authorization {\n  include users.conf // the users\n}', { 'users.conf': USERS }],
  ['authorization { include users.conf }', { 'users.conf': USERS }],
  ['authorization { timeout: 2; INCLUDE users.conf; }', { 'users.conf': USERS }],
  ['accounts { A { jetstream: enabled, include ./users.conf }, B {} }', { 'users.conf': USERS }],
  ['authorization { include "conf.d/all users.nats" }', { 'conf.d/all users.nats': USERS }],
  ["include 'd/auth.conf'", { 'd/auth.conf': 'authorization { include ../e/users.conf }', 'e/users.conf': USERS }],
  ['authorization { include users.json }', { 'users.json': `{ ${USERS} }` }],
  ['authorization { users: [{ include a.conf }] }', { 'a.conf': 'user: a\npermissions { publish: "a.>" }' }],
])('follows the include of %j', async (conf, others) => {
  const { imported } = await importFiles(given({ 'nats.conf': conf, ...others }), 'shop', null);

  expect(imported?.design.roles).toMatchObject([ROLE]);
  expect(imported?.lines.filter(({ is }) => is === 'left out')).toEqual([]);
});

test('keeps the lines of both files around an include inside a line', async () => {
  const conf = 'port: 4222\naccounts { A { include users.conf }, B { users: [{ user: b }] } }';

  const { imported } = await importFiles(given({ 'nats.conf': conf, 'users.conf': USERS }), 'shop', null);

  expect(imported?.lines.filter(({ is }) => is === 'role')).toMatchObject([
    { became: 'a', part: 'users.conf', line: 2 },
    { became: 'b', part: 'nats.conf', line: 2 },
  ]);
});

test.each(['# include users.conf', 'note: "\ninclude users.conf\n"', 'include ../users.conf'])(
  'does not take the users of the folder for %j',
  async (line) => {
    const files = given({ 'nats.conf': `mappings { a: b }\nauthorization {\n${line}\n}`, 'users.conf': USERS });

    const { imported } = await importFiles(files, 'shop', null);

    expect(imported?.design.roles).toEqual([]);
  },
);

test('an included file can use the variables of a file that it includes itself', async () => {
  const files = given({
    'server.conf': 'include auth.conf\n',
    'auth.conf': 'include perms.conf\nauthorization { users: [{ user: u, permissions: $P }] }\n',
    'perms.conf': 'P: { publish: "a.>" }\n',
  });

  const { imported } = await importFiles(files, 'shop', null);

  expect(imported?.design.roles).toEqual([{ name: 'u', publish: { allow: ['a.>'] } }]);
  expect(notesOf(imported ?? { remarks: [] }).join()).not.toContain('does not start');
});
