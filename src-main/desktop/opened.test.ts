import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openedArguments, readOpened } from './opened.ts';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'jetlab-opened-'));
});
afterAll(() => rm(folder, { recursive: true }));

test('finds the files and links among the arguments of a start', () => {
  const args = [
    '.',
    '--workspace',
    '/w',
    '--lang=de.yaml',
    'run.jetlab-replay',
    'file:///d/a%20b.yaml',
    'jetlab://open/kv',
  ];

  expect(openedArguments(args, '/home/ada')).toEqual([
    resolve('/home/ada/run.jetlab-replay'),
    '/d/a b.yaml',
    'jetlab://open/kv',
  ]);
});

test('a link is only a path of the app, without its query', async () => {
  expect(await readOpened('jetlab://open/streams/ORDERS?do=purge#x')).toEqual({
    kind: 'link',
    path: '/streams/ORDERS',
  });
  expect(await readOpened('jetlab://open//elsewhere.example/x')).toEqual({
    kind: 'link',
    path: '//elsewhere.example/x',
  });
});

test('a design comes with its text, a recording and a case with their path', async () => {
  const design = join(folder, 'orders.yaml');
  const recording = join(folder, 'monday.jetlab-replay');
  await writeFile(design, 'version: 1\n');
  await writeFile(recording, '');

  expect(await readOpened(design)).toEqual({ kind: 'text', path: design, name: 'orders.yaml', text: 'version: 1\n' });
  expect(await readOpened(recording)).toEqual({ kind: 'recording', path: recording });
  await writeFile(join(folder, 'BUG.JETLAB'), '');
  const [opened = ''] = openedArguments(['BUG.JETLAB'], folder);
  expect(await readOpened(opened)).toEqual({ kind: 'file', path: join(folder, 'BUG.JETLAB') });
  await expect(readOpened(join(folder, 'none.yaml'))).rejects.toThrow(/no such file/);
  expect(await readOpened(folder)).toEqual({ kind: 'folder', path: folder });
  await writeFile(join(folder, 'photo.png'), '');
  await expect(readOpened(join(folder, 'photo.png'))).rejects.toThrow(/does not know this kind/);
});
