import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix, sep, win32 } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { FolderGuard, isBelow } from './folder-guard.ts';

let dir: string;
beforeEach(() => {
  dir = realpathSync(mkdtempSync(join(tmpdir(), 'jetlab guard ')));
  for (const folder of ['shop/data', 'shop-2']) mkdirSync(join(dir, folder), { recursive: true });
  for (const file of ['shop/data/file', 'shop/file', 'shop-2/file', 'file']) writeFileSync(join(dir, file), '');
});
afterEach(() => rmSync(dir, { recursive: true }));

test.each([
  [String.raw`keys.json`, true],
  [String.raw`..keys.json`, true],
  [String.raw`d:\SHOP\Keys.json`, true],
  [String.raw`D:/shop/a/../keys.json`, true],
  [String.raw`..\shop-2\keys.json`, false],
  [String.raw`a/..\..\keys.json`, false],
  [String.raw`\keys.json`, false],
  [String.raw`C:\Users\ada\notes.txt`, false],
  [String.raw`C:\shop\keys.json`, false],
  [String.raw`C:notes.txt`, false],
  [String.raw`\\server\share\shop\keys.json`, false],
  [String.raw`//server/share/keys.json`, false],
  [String.raw`\\?\C:\notes.txt`, false],
  [String.raw`\\.\pipe\name`, false],
])('on Windows, %s is below the folder shop of drive D: %s', (path, expected) => {
  expect(isBelow(String.raw`D:\shop`, path, win32)).toBe(expected);
});

test('a share is only itself, and letter case counts where the system counts it', () => {
  const share = String.raw`\\server\team\shop`;

  expect(isBelow(share, String.raw`\\SERVER\team\shop\a`, win32)).toBe(true);
  expect(isBelow(share, String.raw`\\server\other\shop\a`, win32)).toBe(false);
  expect(isBelow(share, String.raw`\\other\team\shop\a`, win32)).toBe(false);
  expect(isBelow('/shop', '/SHOP/a', posix)).toBe(false);
});

test('a folder behind a link has its files, and a link to nothing or to itself does not lead out', () => {
  symlinkSync(join(dir, 'shop'), join(dir, 'alias'));
  symlinkSync(join(dir, 'alias/file'), join(dir, 'shop/by-alias'));
  symlinkSync(join(dir, 'absent'), join(dir, 'shop/dangling'));
  symlinkSync('circle', join(dir, 'shop/circle'));
  const guard = new FolderGuard(join(dir, 'alias'));

  const allowed = ['file', 'new/file', 'by-alias', join(dir, 'shop/file')];
  expect(allowed.filter((path) => !guard.allows(path))).toEqual([]);
  expect(['dangling', 'circle', '../file'].filter((path) => guard.allows(path))).toEqual([]);
  expect(() => guard.require('dangling')).toThrow('leads out of the folder');
});

test('whatever the links are, an allowed file is really inside', async () => {
  const folder = join(dir, 'shop');
  const path = fc
    .array(fc.constantFrom('..', 'data', 'file', 'shop', 'shop-2', 'a', 'b'), { minLength: 1, maxLength: 3 })
    .map((segments) => segments.join('/'));
  const target = fc.oneof(
    path,
    path.map((item) => `${dir}/${item}`),
  );
  const seen = new Set<boolean>();

  await fc.assert(
    fc.property(target, target, (first, second) => {
      for (const [link, to] of Object.entries({ a: first, 'data/b': second })) {
        rmSync(join(folder, link), { force: true, recursive: true });
        symlinkSync(to, join(folder, link));
      }
      const files = ['a', 'a/file', 'a/b', 'a/b/file', 'data/b', 'data/b/file'].map((item) => join(folder, item));
      for (const file of files.filter((file) => existsSync(file))) {
        const isAllowed = new FolderGuard(folder).allows(file);
        seen.add(isAllowed);
        if (isAllowed) expect((realpathSync.native(file) + sep).startsWith(folder + sep)).toBe(true);
      }
    }),
    { seed: 1, numRuns: 1_000 },
  );
  expect(seen.size).toBe(2);
});
