import { afterEach, expect, test } from 'vitest';
import { posixWord, quoteFor, shellWord } from './shell-word.ts';

afterEach(() => quoteFor('posix'));

test.each([
  ['orders.eu', 'orders.eu', 'orders.eu'],
  ['orders.>', "'orders.>'", '"orders.>"'],
  ['a & b', "'a & b'", '"a & b"'],
  ["it's", String.raw`'it'\''s'`, `"it's"`],
  [String.raw`C:\My Lab`, String.raw`'C:\My Lab'`, String.raw`"C:\My Lab"`],
  ['', "''", '""'],
  // These get single quotes on Windows too. In double quotes, `$KV` would be read as a variable, and the final
  // backslash would escape the closing quote.
  ['$KV.fleet.>', "'$KV.fleet.>'", "'$KV.fleet.>'"],
  ['C:\\My Lab\\', "'C:\\My Lab\\'", "'C:\\My Lab\\'"],
])('%j is %s for sh and %s on Windows', (text, posix, windows) => {
  expect(shellWord(text)).toBe(posix);
  quoteFor('windows');
  expect([shellWord(text), posixWord(text)]).toEqual([windows, posix]);
});
