import { appendFile, cp, readFile, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';

const lab = forAllTests(() => CliLab.up('--port-base', 'auto'));
const path = (...names: string[]) => join(lab.workspace, ...names);
const timeline = async () => (await lab.run('events', '--json')).out;

beforeAll(async () => {
  await lab.json('stream', 'add', 'S3', '--subjects', 's3', '--replicas', '3');
  await lab.json('pub', 's3', 'hello');
  await lab.json('stream', 'backup', 'S3', '--to', path('good'));
});

/** Copies the undamaged backup into `folder`, and returns the path of the copy's archive. */
async function copyOfBackup(folder: string): Promise<string> {
  await cp(path('good'), path(folder), { recursive: true });
  return path(folder, 'stream.tar.s2');
}

test('refuses an archive of zeros before it asks the server', async () => {
  await writeFile(await copyOfBackup('zeros'), new Uint8Array(2_000));

  const answer = await lab.run('stream', 'restore', path('zeros'), '--as', 'ZEROS');

  expect(answer).toMatchObject({ code: 1, err: expect.stringContaining('not an S2 or Snappy archive') as string });
  expect(await timeline()).not.toContain('ZEROS');
});

test('a damaged archive leaves the name free, and a refused restore leaves the existing stream', async () => {
  const archive = await copyOfBackup('damaged');
  await truncate(archive, 10);
  await appendFile(archive, new Uint8Array(2_000));

  expect((await lab.run('stream', 'restore', path('damaged'), '--as', 'R4')).code).toBe(1);
  expect(await timeline()).toContain('R4 not restored');
  expect(await timeline()).not.toContain('R4 restored');

  expect((await lab.run('stream', 'restore', path('good'), '--as', 'R4')).out).toBe('Restored R4 with 1 message.\n');
  expect(await timeline()).toContain('R4 restored');

  const refused = await lab.run('stream', 'restore', path('good'), '--as', 'R4');
  expect(refused.err).toContain('already exists');
  expect(refused.err).not.toContain('deleted');
  expect(await lab.json('stream', 'info', 'R4')).toMatchObject({ state: { messages: 1 } });
});

test.each(['SIGINT', 'SIGTERM'] as const)('%s cancels a restore, which leaves no stream', async (signal) => {
  // Make the archive huge with padding that the format skips, in a sparse file, so that its upload takes long.
  const archive = await copyOfBackup(signal);
  await writeFile(archive, (await readFile(archive)).subarray(0, 10));
  const paddingBytes = 1024 * 1024;
  for (let chunks = 1; chunks <= 2_000; chunks += 1) {
    await appendFile(archive, Uint8Array.of(0xfe, 0, 0, 0x10));
    await truncate(archive, 10 + chunks * (4 + paddingBytes));
  }
  const restoring = lab.start('stream', 'restore', path(signal), '--as', signal);
  await until('the restore runs', async () => (await timeline()).includes(`Restore of ${signal}`), ASKED);

  restoring.child.kill(signal);

  expect(await restoring.ended()).toMatchObject({ code: 130, err: expect.stringContaining('cancelled') as string });
  expect(await timeline()).toContain(`${signal} not restored`);
  expect((await lab.run('stream', 'info', signal)).err).toContain(`There is no stream ${signal}`);
});

test('a refused change or purge adds nothing to undo', async () => {
  await lab.json('stream', 'edit', 'S3', 'deny_purge=true', '--confirm', 'S3');

  // The server refuses this edit, because max_age would be shorter than the duplicate window.
  expect((await lab.run('stream', 'edit', 'S3', 'max_age=1s')).code).toBe(1);
  expect((await lab.run('stream', 'purge', 'S3', '--confirm', 'S3')).code).toBe(1);

  expect((await lab.run('undo')).out).toBe('No snapshots.\n');
});
