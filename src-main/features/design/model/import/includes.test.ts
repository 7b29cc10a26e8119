import { expect, test } from 'vitest';
import { notesOf } from './account.ts';
import { importFiles } from './files.ts';

const given = (files: Record<string, string>) =>
  Object.entries(files).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }));

test('reads the accounts in the values of a Helm chart, and names the rest', async () => {
  const text =
    'config:\n  jetstream: { enabled: true }\n  merge:\n    accounts:\n      SHOP:\n        users: [{ user: till, permissions: { publish: orders.> } }]\nnatsBox: { enabled: true }\n';

  const { imported } = await importFiles(given({ 'values.yaml': text }), 'values', null, TextDecoder);

  expect(imported?.design.roles).toEqual([{ name: 'till', publish: { allow: ['orders.>'] } }]);
  expect(notesOf(imported ?? { remarks: [] })).toEqual(['Jetlab left out these fields: config.jetstream, natsBox.']);
});

test('reads a configuration of nats-server with the files that it includes', async () => {
  const files = given({
    'conf/accounts.conf':
      'accounts { SHOP { users: [\n  { user: till, permissions: { publish: $ORDERS, subscribe: $MORE } }\n] } }',
    'server.conf': 'port: 4222\nORDERS: ["orders.>"]\ninclude ./conf/accounts.conf\nhttp: 8222\n',
  });

  const { imported } = await importFiles(files, 'shop', null, TextDecoder);

  expect(imported?.design.roles).toEqual([
    { name: 'till', publish: { allow: ['orders.>'] }, subscribe: { deny: ['>'] } },
  ]);
  expect(imported?.lines).toContainEqual(
    expect.objectContaining({ part: 'conf/accounts.conf', line: 2, is: 'role', became: 'till' }),
  );
  expect(notesOf(imported ?? { remarks: [] })).toEqual([
    expect.stringContaining('The file uses $MORE for subjects'),
    'Jetlab left out these fields: port, http.',
    expect.stringContaining('conf/accounts.conf uses $ORDERS from the file that includes it.'),
  ]);
});

test('names a Terraform override file, and invents no stream for it', async () => {
  const stream = (lines: string) => `resource "jetstream_stream" "a" {\n${lines}\n}\n`;
  const files = given({ 'main.tf': stream('name = "ORDERS"'), 'override.tf': stream('replicas = 3') });

  const { imported } = await importFiles(files, 'shop', null, TextDecoder);

  expect(imported?.design.streams).toMatchObject([{ name: 'ORDERS' }]);
  expect(imported?.lines).toContainEqual(expect.objectContaining({ part: 'override.tf', is: 'left out' }));
});
