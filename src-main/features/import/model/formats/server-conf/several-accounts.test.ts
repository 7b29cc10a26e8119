import { expect, test } from 'vitest';
import { importFiles } from '../../files/files.ts';
import { importDesign } from '../../index.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

const account = (name: string) => ({
  name,
  stream_detail: [
    {
      name: 'ORDERS',
      config: { name: 'ORDERS', subjects: [`${name}.>`] },
      consumer_detail: [{ stream_name: 'ORDERS', config: { durable_name: name, ack_policy: 'explicit' } }],
    },
  ],
});
const unused = { name: 'NEW', id: 'NEW', reserved_storage: 0 };
const JSZ = JSON.stringify({ account_details: [account('PROD'), unused, account('TEST')] }, null, 2);

test('a consumer does not land on the stream of another account', () => {
  expect(read(JSZ)).toMatchObject({ parts: ['PROD', 'TEST'], design: { consumers: [{ durable_name: 'PROD' }] } });
  expect(gapsOf(JSZ)).toMatch(/TEST, line \d+: ORDERS\/TEST/);
});

test('one account of /jsz can be taken alone', () => {
  expect(importDesign(JSZ, 'file', 'TEST').imported?.design).toMatchObject({
    streams: [{ subjects: ['TEST.>'] }],
    consumers: [{ durable_name: 'TEST' }],
  });
});

test.each([JSZ, 'accounts { A { users: [{ user: a }] }, B {} }', 'a.b\na.c'])(
  'a part that the input lacks is refused (%#)',
  (text) => {
    expect(importDesign(text, 'file', 'NOPE').fault).toContain('no account, sheet or file NOPE');
  },
);

test('a consumer of NACK does not land on the stream of another account', () => {
  const resource = (kind: string, spec: string) =>
    `apiVersion: jetstream.nats.io/v1beta2\nkind: ${kind}\nspec: ${spec}\n`;
  const text = [
    resource('Stream', '{ name: A, subjects: [a], account: prod }'),
    resource('Consumer', '{ streamName: A, durableName: c, account: test }'),
  ].join('---\n');

  expect(read(text).design.consumers).toEqual([]);
});

test('/jsz of some nodes of a cluster says that streams can be missing', () => {
  const page = (id: string) => ({ server_id: id, meta_cluster: { cluster_size: 2 }, account_details: [account('A')] });
  const answers = ['n1', 'n2'].map((id) => ({ server: { id }, data: page(id) }));

  expect(gapsOf(JSON.stringify(page('n1')))).toContain('without a replica there are missing');
  expect(gapsOf(JSON.stringify(answers))).not.toContain('without a replica');
  expect(gapsOf(JSZ)).not.toContain('without a replica');
});

test('an NKey login is named as left out', () => {
  expect(gapsOf('accounts { APP { users: [{ nkey: UABC }] } }')).toContain('no NKey logins');
});

test('the name of the only account is named as left out where the design has another', async () => {
  const conf = 'accounts { APP { users: [{ user: a, permissions: { publish: a.b } }] } }';
  const files = Object.entries({ 'nats.conf': 'include "auth.conf"', 'auth.conf': conf }).map(([path, text]) => ({
    path,
    bytes: new TextEncoder().encode(text),
  }));

  const { imported } = await importFiles(files, 'nats', null);

  expect(imported?.remarks).toContainEqual(
    expect.objectContaining({ code: 'account-name', about: { account: 'APP' } }),
  );
  expect(gapsOf(`# Plan\n\n| subject |\n|---|\n| x.y |\n\n\`\`\`conf\n${conf}\n\`\`\`\n`)).toContain(
    'the name of the account APP',
  );
});

test('the fields of another account do not count against the chosen one', () => {
  const text = 'accounts { A { users: [{user: a}], jetstream: on }, B { users: [{user: b}] } }';
  const remarksOf = (part: string) => JSON.stringify(importDesign(text, 'a', part).imported?.remarks);

  expect(remarksOf('A')).toContain('jetstream');
  expect(remarksOf('B')).toBe('[]');
});

test('the global account stays apart from one that is called DEFAULT', () => {
  const { design } = read('authorization { users: [{user: g}] }\naccounts { DEFAULT { users: [{user: a}] } }');

  expect(design.roles.map(({ account }) => account)).toEqual(['DEFAULT_', 'DEFAULT']);
});
