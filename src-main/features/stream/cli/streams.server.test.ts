import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { StreamDetail } from '../model/stream.ts';

test('applies a stream from a file, shows it as code, backs it up, deletes and restores it', async () => {
  await using lab = await CliLab.up('--port-base', 'auto');
  const file = join(lab.workspace, 'orders.json');
  await writeFile(file, '{"name":"ORDERS","subjects":["orders.>"],"num_replicas":3,"max_age":86400000000000}');

  expect((await lab.run('stream', 'apply', file)).out).toBe('ORDERS created.\n');
  expect((await lab.run('stream', 'apply', file)).out).toBe('ORDERS changed.\n');
  expect((await lab.json<StreamDetail>('stream', 'info', 'ORDERS')).config.max_age).toBe(86_400e9);
  expect((await lab.run('stream', 'info', 'ORDERS', '--as', 'go')).out).toContain('MaxAge: 24 * time.Hour,');
  const resource = (await lab.run('stream', 'info', 'ORDERS', '--as', 'nack')).out;
  await writeFile(file, resource.replace('maxAge: "24h"', 'maxAge: "48h"'));
  expect((await lab.run('stream', 'apply', file)).out).toBe('ORDERS changed.\n');
  expect((await lab.run('consumer', 'apply', file)).err).toContain('it describes a stream');
  let age = 2 * 86_400e9;
  for (const form of [[], ['--json'], ['--as', 'json'], ['--as', 'json', '--json']]) {
    const info = (await lab.run('stream', 'info', 'ORDERS', ...form)).out;
    await writeFile(file, info.replace(String(age), String((age -= 3_600e9))));
    expect((await lab.run('stream', 'apply', file)).out).toBe('ORDERS changed.\n');
    expect((await lab.json<StreamDetail>('stream', 'info', 'ORDERS')).config.max_age).toBe(age);
  }
  expect((await lab.run('consumers')).out).toBe('No consumers.\n');

  await lab.run('consumer', 'add', 'ORDERS', 'billing');
  const backup = await lab.json<{ folder: string; messages: number }>('stream', 'backup', 'ORDERS');
  expect((await lab.run('design', 'import', backup.folder)).out).toContain('durable_name: billing');
  const copy = await lab.run('stream', 'restore', backup.folder, '--as', 'AGAIN');
  expect(copy.out).toBe('Restored AGAIN with 0 messages.\n');
  expect((await lab.run('stream', 'rm', 'AGAIN', '--confirm', 'AGAIN')).out).toMatch(/^Deleted AGAIN with 0 messages/);
  const [, snapshot = ''] = /^([-0-9a-f]{36}) {2}AGAIN deleted, 0 messages/.exec((await lab.run('undo')).out) ?? [];
  expect((await lab.run('undo', snapshot)).out).toBe('Restored AGAIN with 0 messages.\n');
  expect((await lab.run('undo')).out).toBe('No snapshots.\n');

  const placed = ['--subjects', 'bills', '--cluster', 'lab', '--tag', 'node:n2', '--replicas', '1'];
  await lab.run('stream', 'add', 'BILLS', ...placed);
  const { config } = await lab.json<StreamDetail>('stream', 'info', 'BILLS');
  expect(config.placement).toMatchObject({ cluster: 'lab', tags: ['node:n2'] });
  const elsewhere = await lab.run('stream', 'add', 'PAID', '--subjects', 'paid', '--cluster', 'mars');
  expect(elsewhere).toMatchObject({ code: 1, err: expect.stringContaining('correct the cluster') as string });

  await writeFile(file, '{"name":"ORDERS","retention":"sometimes"}');
  expect(await lab.run('stream', 'apply', file)).toMatchObject({
    code: 1,
    err: expect.stringContaining('retention') as string,
  });
  await writeFile(file, '{\n  "name": "ORDERS"\n  "subjects": []\n}');
  expect((await lab.run('stream', 'apply', file)).err).toContain('line 3, column 3: a comma is missing');
  expect(await lab.run('stream', 'purge', 'ORDERS', '--confirm', 'x')).toMatchObject({ code: 1 });
});

test('takes no setting for a subject, and names the streams that have reserved the storage', async () => {
  await using lab = await CliLab.up('--port-base', 'auto');

  expect((await lab.run('stream', 'add', 'X', '--subjects', 'a', 'max_age=1h')).err).toContain('--max-age');
  await lab.run('stream', 'add', 'ROOMY', '--subjects', 'roomy', '--max-bytes', '1MiB');
  const refused = await lab.run('stream', 'add', 'X', '--subjects', 'a', '--max-bytes', '900TiB');

  expect(refused.err).toContain('reserves its max_bytes even while it is empty: ROOMY 1 MiB');
  expect(await lab.json('streams')).toMatchObject([{ name: 'ROOMY' }]);
  expect((await lab.run('stream', 'edit', 'ROOMY', 'duplicate_window=0s')).err).toContain(
    'has set duplicate_window to 2 min',
  );
});
