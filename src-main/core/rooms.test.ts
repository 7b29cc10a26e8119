import { globSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { expect, test } from 'vitest';

/** From the bottom up, as docs/architecture.md draws them. */
const ROOMS = [
  ...['serve', 'session', 'workspace'].map((room) => `ground/${room}`),
  ...['site', 'stream', 'message', 'consumer', 'bucket', 'health', 'connection'].map((room) => `servers/${room}`),
  ...['cluster', 'timeline', 'client', 'fault', 'lab-state'].map((room) => `lab/${room}`),
];

const roomOf = (file: string): string => file.split('/').slice(0, 2).join('/');
const files = globSync('{ground,servers,lab}/*/**/*.ts', { cwd: import.meta.dirname })
  .map((file) => file.replaceAll(sep, '/'))
  .filter((file) => !/\.test\.ts$|\/testing\//.test(file));

test('every room of the core has its place in the order', () => {
  expect(new Set(files.map(roomOf))).toEqual(new Set(ROOMS));
});

test('a room imports only the rooms before it', () => {
  const upwards = files.flatMap((file) =>
    [...readFileSync(join(import.meta.dirname, file), 'utf8').matchAll(/(?:from |import\()'(\.[^']+)'/g)]
      .map(([, path = '']) => posix.join(posix.dirname(file), path))
      .filter((imported) => ROOMS.indexOf(roomOf(imported)) > ROOMS.indexOf(roomOf(file)))
      .map((imported) => `${file} imports ${imported}`),
  );
  expect(upwards).toEqual([]);
});
