import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { KvImportPlan, KvJob } from '../model/kv-bulk.ts';
import type { KvEntry } from '../model/kv-entry.ts';

/** Each CLI command in this test starts a process, which takes seconds on a busy machine. */
test('keys are put, read, watched, deleted, imported and exported from a terminal', async () => {
  await using lab = await CliLab.up();
  expect((await lab.run('kv', 'add', 'fleet', '--history', '5', '--replicas', '1')).out).toMatch(
    /^Created fleet, led by n\d\.\n$/,
  );
  const watch = lab.start('kv', 'watch', 'fleet', 'truck.>', '--all', '--json');

  const first = await lab.json<{ revision: number }>('kv', 'put', 'fleet', 'truck.a', 'one');
  await watch.waitForOutput('truck.a');
  expect((await lab.run('kv', 'put', 'fleet', 'truck.a', 'two', '--revision', String(first.revision))).out).toBe(
    'Stored truck.a as revision 2.\n',
  );
  const late = await lab.run('kv', 'put', 'fleet', 'truck.a', 'three', '--revision', String(first.revision));
  expect(late).toMatchObject({ code: 1, out: '' });
  expect(late.err).toContain('revision 1 is no longer the newest, the newest is 2');
  expect((await lab.run('kv', 'put', 'fleet', 'a..b', 'x')).err).toContain('Token 2 is empty');
  expect((await lab.run('kv', 'get', 'fleet', 'truck.a')).out).toBe('two');
  const entry = await lab.json<KvEntry & { text: string }>('kv', 'get', 'fleet', 'truck.a', '--revision', '1');
  expect(entry).toMatchObject({ revision: 1, text: 'one' });
  expect((await lab.run('kv', 'get', 'fleet', 'nowhere')).code).toBe(1);
  expect((await lab.run('kv', 'history', 'fleet', 'truck.a')).out).toMatch(
    /REVISION +DOES +WHEN +BYTES\n +2 +put .*\n +1 +put /,
  );
  expect((await lab.run('kv', 'del', 'fleet', 'truck.a')).out).toBe(
    'Deleted truck.a. Its delete marker is revision 3.\n',
  );
  await until('the watch has reported all three', () => watch.items<{ revision: number }>().length === 3);
  expect(watch.items<{ operation: string }>().map(({ operation }) => operation)).toEqual(['put', 'put', 'delete']);
  watch.interrupt();
  expect((await watch.ended()).code).toBe(130);
  expect((await lab.run('kv', 'purge', 'fleet', 'truck.a')).out).toBe('Purged truck.a: 3 messages removed.\n');

  const file = join(lab.workspace, 'keys.env');
  writeFileSync(file, 'db.host="here"\nbad/key=x\nnope\n');
  const plan = await lab.json<KvImportPlan>('kv', 'import', 'fleet', file, '--dry-run').catch((error: Error) => error);
  expect(String(plan)).toContain('ended with 1');
  const job = await lab.run('kv', 'import', 'fleet', file, '--json');
  expect(job.code).toBe(1);
  expect(JSON.parse(job.out) as KvJob).toMatchObject({ stored: 2, failed: 1 });
  expect((await lab.run('kv', 'ls', 'fleet')).out).toBe('bad/key\ndb.host\n');
  expect((await lab.run('kv', 'ls')).out).toMatch(/^BUCKET +KEYS/);
  const table = join(lab.workspace, 'keys.csv');
  writeFileSync(table, 'key, value\na, 1\n');
  expect(await lab.run('kv', 'import', 'fleet', table, '--dry-run')).toMatchObject({ code: 0 });
  expect(await lab.run('kv', 'import', 'fleet', table, '--dry-run', '--strict')).toMatchObject({ code: 10 });
  for (const act of ['ls', 'watch', 'export']) {
    const wrong = await lab.run('kv', act, 'fleet', '001*');
    expect(wrong, act).toMatchObject({ code: 1, err: expect.stringContaining('001* is not a wildcard') as string });
  }
  const exported = await lab.run('kv', 'export', 'fleet', 'db.>');
  expect(
    exported.out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as object),
  ).toMatchObject([{ key: 'db.host', value: 'here' }]);

  await lab.run('kv', 'add', 'brief', '--marker-ttl', '1 hour', '--replicas', '1');
  await lab.run('kv', 'put', 'brief', 'session', 'one', '--ttl', '2 days');
  expect((await lab.run('kv', 'history', 'brief', 'session')).out).toContain('2d');
  expect((await lab.run('kv', 'put', 'brief', 'session', 'two')).err).toContain('The TTL of 2d has ended');

  writeFileSync(file, 'zip = 01234\norder\\:42 = x\n');
  const properties = join(lab.workspace, 'app.properties');
  renameSync(file, properties);
  const dry = await lab.run('kv', 'import', 'fleet', properties, '--replace-names', '--dry-run');
  expect(dry).toMatchObject({ code: 0, out: expect.stringContaining('new       zip = "01234"') as string });
  expect(dry.out).toContain('order.42 (was order:42) = "x"');
  const unknown = join(lab.workspace, 'app.conf');
  renameSync(properties, unknown);
  expect((await lab.run('kv', 'import', 'fleet', unknown)).err).toContain('Choose it with --format: json');
  expect((await lab.run('kv', 'ls', 'nowhere')).err).toContain('There is no bucket nowhere');
});
