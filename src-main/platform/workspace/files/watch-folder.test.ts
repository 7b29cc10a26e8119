import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { watchFile, watchFolder } from './watch-folder.ts';

test('an error of the callback is a warning, and later changes still arrive', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'jetlab-watch-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  onTestFinished(
    watchFolder(dir, () => {
      throw new Error('half written');
    }),
  );

  for (const name of ['a.yaml', 'b.yaml']) {
    writeFileSync(join(dir, name), '');

    expect(String(await once(process, 'warning'))).toContain('half written');
  }
});

test.each(['folder', 'file', 'link'] as const)('a %s is still watched after its parent is replaced', async (kind) => {
  const dir = mkdtempSync(join(tmpdir(), 'jetlab-watch-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const folder = join(dir, 'mocks', 'shop');
  const write = (text: string): void => {
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'a.yaml'), text);
  };
  write('first');
  symlinkSync(folder, join(dir, 'link'), 'junction');
  const file = join(kind === 'link' ? join(dir, 'link') : folder, 'a.yaml');
  let seen = '';
  const read = (): void => void (seen = readFileSync(file, 'utf8'));
  onTestFinished(kind === 'folder' ? watchFolder(folder, read) : watchFile(file, read));

  renameSync(join(dir, 'mocks'), join(dir, 'old'));
  for (const text of ['second', 'third']) {
    write(text);

    await expect.poll(() => seen, { timeout: 10_000 }).toBe(text);
  }
});
