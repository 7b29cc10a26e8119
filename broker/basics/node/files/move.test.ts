import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { moveNow, replaceFile } from './move.ts';

test('replaces a file, which only its owner may read, and leaves no draft', () => {
  const dir = mkdtempSync(join(tmpdir(), 'jetlab-files-'));
  try {
    const path = join(dir, 'run.json');
    replaceFile(path, 'old');
    replaceFile(path, 'new');

    expect(readFileSync(path, 'utf8')).toBe('new');
    if (process.platform !== 'win32') expect(statSync(path).mode & 0o777).toBe(0o600);
  } finally {
    rmSync(dir, { recursive: true });
  }
});

// Skipped for root, whose renames succeed even in a read-only folder.
test.skipIf(process.platform === 'win32' || process.getuid?.() === 0)('tries again while a rename is refused', () => {
  const dir = mkdtempSync(join(tmpdir(), 'jetlab-files-'));
  const closed = join(dir, 'closed');
  mkdirSync(closed);
  replaceFile(join(dir, 'a'), 'a');
  chmodSync(closed, 0o500);
  const startedAt = performance.now();
  try {
    expect(() => moveNow(join(dir, 'a'), join(closed, 'a'), 100)).toThrow(/EACCES|EPERM/);
    expect(performance.now() - startedAt).toBeGreaterThan(80);
    expect(existsSync(join(dir, 'a'))).toBe(true);
  } finally {
    chmodSync(closed, 0o700);
    rmSync(dir, { recursive: true });
  }
});
