import { expect, test } from 'vitest';
import { read } from '../testing/read-import.ts';

test.each([
  ['cafe\u0301.a,x', 'accents'],
  ['a.\u200bc,x', 'zero-width'],
  ['a.c,x\u00a0y', 'no-break'],
])('the account names the line of %j', (row, word) => {
  const { notes } = read(`Subject,Purpose\r\na.b,x\r\n${row}\r\n`);

  expect(notes).toContainEqual(expect.stringMatching(`${word}.*\\(line 3\\)`));
});

test('a byte order mark gets no remark', () => {
  expect(read('\ufeffSubject,Purpose\na.b,x\n').notes).toEqual([]);
});
