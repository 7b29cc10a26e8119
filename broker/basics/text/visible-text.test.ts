import { expect, test } from 'vitest';
import { hasHidden, visibleParts, visibleText } from './visible-text.ts';

test('finds no hidden characters in tabs, line breaks, letters of any script and emoji', () => {
  for (const text of ['', 'orders.eu', 'a\tb\nc', 'Ärger 注文 طلب', '👩🏽‍🚒'.replaceAll('\u200d', '')]) {
    expect(visibleParts(text)).toEqual([{ kind: 'text', text }]);
    expect(hasHidden(text)).toBe(false);
  }
});

test.each([
  ['pay\u202Efdp.exe', 'pay[U+202E]fdp.exe'],
  ['a\u0000b', 'a[NUL]b'],
  ['\u001b[31mred', '[ESC][31mred'],
  ['line\r', 'line[CR]'],
  ['zero\u200bwidth', 'zero[U+200B]width'],
  ['\ufeff{}', '[U+FEFF]{}'],
  ['tag\u{e0041}', 'tag[U+E0041]'],
  ['half \ud800', 'half [U+D800]'],
])('shows the hidden characters of %j', (text, shown) => {
  expect(visibleText(text)).toBe(shown);
  expect(hasHidden(text)).toBe(true);
});

test('a hidden character keeps its own text and has a name', () => {
  expect(visibleParts('\u202e')).toEqual([
    { kind: 'hidden', text: '\u202e', label: 'U+202E', name: 'right-to-left override, U+202E' },
  ]);
});
