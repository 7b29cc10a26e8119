import { expect, test } from 'vitest';
import { fileText } from './file-text.ts';

const TEXT = 'naïve: „ja“\nzwei: 👍\n';
const utf16 = (text: string, end: 'le' | 'be') => {
  const bytes = Buffer.from(text, 'utf16le');
  return end === 'le' ? bytes : bytes.swap16();
};

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${TEXT}`)],
  ['little-endian UTF-16, as PowerShell writes it', utf16(`\uFEFF${TEXT}`, 'le')],
  ['big-endian UTF-16', utf16(`\uFEFF${TEXT}`, 'be')],
])('reads %s', (_, bytes) => {
  expect(fileText('a.yaml', bytes)).toBe(TEXT);
});

test('reads an empty file and a file with one letter', () => {
  expect(fileText('a', Buffer.from(''))).toBe('');
  expect(fileText('a', Buffer.from('x'))).toBe('x');
});

test.each(['le', 'be'] as const)('refuses UTF-16%s without a byte order mark', (end) => {
  expect(() => fileText('a.yaml', utf16('name: a', end))).toThrow('not UTF-8');
});

test('refuses other encodings and names the first line that is not UTF-8', () => {
  const latin1 = Buffer.from('host: here\nname: café\ncity: Zürich\n', 'latin1');

  expect(() => fileText('a.env', latin1)).toThrow(
    expect.objectContaining({ code: 'file-not-text', details: { name: 'a.env', line: 2 } }),
  );
});
