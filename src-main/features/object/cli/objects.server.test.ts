import { randomBytes } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { ObjectEntry } from '../model/object.ts';

test('uploads and downloads a file unchanged, and replaces an object only with --replace', async () => {
  await using lab = await CliLab.up();
  const bytes = randomBytes(900_000);
  const file = join(lab.workspace, 'firmware.bin');
  await writeFile(file, bytes);
  await lab.run('obj', 'add', 'assets', '--replicas', '1');

  const entry = await lab.json<ObjectEntry>('obj', 'put', 'assets', file);
  expect(entry).toMatchObject({ name: 'firmware.bin', size: 900_000, chunks: 7 });
  const again = await lab.run('obj', 'put', 'assets', file);
  expect(again).toMatchObject({
    code: 1,
    err: expect.stringContaining('already has an object named firmware.bin') as string,
  });
  expect(await lab.run('obj', 'put', 'assets', file, '--replace')).toMatchObject({ code: 0 });

  const out = join(lab.workspace, 'copy.bin');
  const got = await lab.run('obj', 'get', 'assets', 'firmware.bin', '--out', out);
  expect(got).toMatchObject({ code: 0, out: `Saved firmware.bin to ${out}. The digest is correct.\n` });
  expect((await readFile(out)).equals(bytes)).toBe(true);

  expect((await lab.run('obj', 'ls')).out).toMatch(/assets +\d/);
  expect((await lab.run('obj', 'verify', 'assets')).out).toContain('Checked the digests of 1 object, 900 kB.');
  expect((await lab.run('obj', 'rm', 'assets', 'firmware.bin')).out).toBe('Deleted firmware.bin from assets.\n');
  expect((await lab.run('obj', 'ls', 'assets')).out).toBe('No objects.\n');
  expect(await lab.run('obj', 'put', 'assets', file)).toMatchObject({ code: 0 });
  expect(await lab.run('obj', 'get', 'assets', 'nope')).toMatchObject({ code: 1 });
});
