import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const WEEK = 7 * 86_400e9;

test.each(['none', '-', 'unlimited', '30d', 'tbd'])('Retention does not override the Max age %s', (age) => {
  const text = `Stream,Subjects,Retention,Max age\nA,a.>,7 days,${age}`;

  expect(read(text).design.streams.map((stream) => stream.max_age === WEEK)).toEqual([false]);
  expect(gapsOf(text)).toContain('“7 days” under Retention');
});

test('a remark about a cell has the line of its row, and one about a title that of the title', () => {
  const gaps = gapsOf('Stream,Subjects,TTL\nA,a.>,1h\nB,b.>,1 year');

  expect(gaps).toContain('line 1: Jetlab reads “TTL”');
  expect(gaps).toContain('line 3: Jetlab reads “1 year”');
});

test.each([
  ['Max age,TTL', 'none,7d'],
  ['Max size,Max bytes', '7GiB,-'],
])('of the columns %s, neither sets a limit that the other denies', (titles, cells) => {
  const text = `Stream,Subjects,${titles}\nA,a.>,${cells}`;

  expect(read(text).design.streams).toEqual([{ name: 'A', subjects: ['a.>'] }]);
  expect(gapsOf(text)).toMatch(/because .+ has “/);
});

test('minutes after years may be months', () => {
  expect(gapsOf('Stream,Subjects,Max age\nA,a.>,1y 6m')).toContain('minutes or months');
});

test.each(['Stream,Subjects,Max age\nA,a.>,1y', 'Subject,Retention\na.b,1y'])(
  'the length of a year is assumed in %j',
  (text) => {
    expect(gapsOf(text)).toContain('365 days');
  },
);

test.each(['**a**', '`a` and [b](./c)'])('the free text %s of a CSV file is no Markdown', (text) => {
  expect(read(`Stream,Subjects,Description\nA,a.>,${text}`).design.streams).toMatchObject([{ description: text }]);
  expect(read(`Subject,Purpose\na.b,${text}`).design.subjects).toMatchObject([{ purpose: text }]);
});

test('R3 is three replicas', () => {
  expect(read('Stream,Subjects,Replicas\nA,a.>,R3').design.streams).toMatchObject([{ num_replicas: 3 }]);
});

test('a second age in the list of a stream is named', () => {
  const page = '## Stream `A`\n- **Subjects**: `a.>`\n- **Retention**: 7 days\n- **Max age**: 30 days';

  expect(gapsOf(page)).toContain('Assumed, line 4: Jetlab takes max_age from an earlier item');
});
