import {
  chmodSync,
  linkSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readLimited, writeWhole } from './index.ts';

let dir: string;
beforeEach(() => void (dir = mkdtempSync(join(tmpdir(), 'jetlab-files-'))));
afterEach(() => rmSync(dir, { recursive: true }));

test('reads a file up to its limit, and refuses one byte more', () => {
  const file = join(dir, 'file');
  const limit = { maxBytes: 1_000, advice: 'Split it.' };

  for (const size of [0, 1, 1_000]) {
    writeFileSync(file, 'x'.repeat(size));
    expect(readLimited(file, limit).toString()).toBe('x'.repeat(size));
  }
  writeFileSync(file, 'x'.repeat(1_001));
  expect(() => readLimited(file, limit, 'keys')).toThrow(
    'keys is too large: it has more than 1.0 kB, and the limit is 1.0 kB.',
  );
});

test.skipIf(process.platform === 'win32')('writes through links, and keeps the mode of the file', () => {
  const [file, soft, hard] = [join(dir, 'file'), join(dir, 'soft'), join(dir, 'hard')];
  writeFileSync(file, 'old');
  chmodSync(file, 0o640);
  symlinkSync(file, soft);

  writeWhole(soft, ['in ', 'parts']);

  expect([readFileSync(file, 'utf8'), statSync(file).mode & 0o777, lstatSync(soft).isSymbolicLink()]).toEqual([
    'in parts',
    0o640,
    true,
  ]);

  linkSync(file, hard);
  writeWhole(hard, 'shared');

  expect(readFileSync(file, 'utf8')).toBe('shared');
  expect(readdirSync(dir).toSorted()).toEqual(['file', 'hard', 'soft']);
});
