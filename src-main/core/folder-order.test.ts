import { globSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { expect, test } from 'vitest';

/** From the bottom up, as docs/architecture.md draws them. */
const FOLDERS = [
  ...['serve', 'session', 'workspace'].map((folder) => `ground/${folder}`),
  ...['site', 'stream', 'message', 'consumer', 'bucket', 'health', 'connection'].map((folder) => `servers/${folder}`),
  ...['cluster', 'timeline', 'client', 'fault', 'lab-state'].map((folder) => `lab/${folder}`),
];

const folderOf = (file: string): string => file.split('/').slice(0, 2).join('/');
const files = globSync('{ground,servers,lab}/*/**/*.ts', { cwd: import.meta.dirname })
  .map((file) => file.replaceAll(sep, '/'))
  .filter((file) => !/\.test\.ts$|\/testing\//.test(file));

test('every folder of the core has its place in the order', () => {
  expect(new Set(files.map(folderOf))).toEqual(new Set(FOLDERS));
});

test('a folder imports only the folders before it', () => {
  const upwards = files.flatMap((file) =>
    [...readFileSync(join(import.meta.dirname, file), 'utf8').matchAll(/(?:from |import\()'(\.[^']+)'/g)]
      .map(([, path = '']) => posix.join(posix.dirname(file), path))
      .filter((imported) => FOLDERS.indexOf(folderOf(imported)) > FOLDERS.indexOf(folderOf(file)))
      .map((imported) => `${file} imports ${imported}`),
  );
  expect(upwards).toEqual([]);
});
