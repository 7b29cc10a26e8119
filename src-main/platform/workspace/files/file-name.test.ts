import { sep } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { numbered, safeFileName, safePath, safeSegment } from './file-name.ts';

test.each([
  ['report.pdf', 'report.pdf'],
  ['../../etc/passwd', 'passwd'],
  ['..', '_'],
  ['.bashrc', '_bashrc'],
  ['a\\b', 'a_b'],
  ['CON', '_CON'],
  ['nul.txt', '_nul.txt'],
  ['name\u0000.txt', 'name_.txt'],
  ['invoice\u202efdp.exe', 'invoice_fdp.exe'],
  ['ends with dots...', 'ends with dots_'],
  ['voice/it-IT.tar', 'it-IT.tar'],
  ['folder/', 'folder'],
  ['', '_'],
  ['déjà vu.txt', 'déjà vu.txt'],
  ['C:\\Windows\\x', 'C__Windows_x'],
])('%j is saved as %j', (name, file) => {
  expect(safeFileName(name)).toBe(file);
});

test('creates no path outside the export folder, whatever the name', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (name) => {
      const parts = safePath(name);

      expect(parts.length).toBeGreaterThan(0);
      for (const part of parts) {
        expect(part).not.toBe('');
        expect(['.', '..']).not.toContain(part);
        expect(part).not.toMatch(/[/\\]/);
        expect(part.includes(sep)).toBe(false);
      }
    }),
    { examples: [['../../x'], ['/etc/passwd'], ['a/../../b'], ['..\\..\\b'], ['.../....//']] },
  );
});

test('a long name keeps its extension and fits a file system', () => {
  const file = safeSegment(`${'ä'.repeat(300)}.tar.gz`);

  expect(Buffer.byteLength(file)).toBeLessThanOrEqual(200);
  expect(file).toMatch(/\.gz$/);
});

test('adds a number before the extension if a file name occurs again', () => {
  expect(numbered('a.pdf', 1)).toBe('a.pdf');
  expect(numbered('a.pdf', 2)).toBe('a (2).pdf');
  expect(numbered('README', 3)).toBe('README (3)');
});
