import { expect, test } from 'vitest';
import { importDesign } from '../../index.ts';
import { accountOf, hasGaps } from '../../remarks/account.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

test('a long table has a remark for each cell that is read inexactly', () => {
  const rows = Array.from({ length: 150 }, (_, at) => `a.s${at},about ${at + 1}/s`);

  expect(gapsOf(['Subject,Rate', ...rows].join('\n')).match(/^Assumed, line \d+: Rate/gm)).toHaveLength(150);
});

test.each([
  ['compact', 'last', false],
  ['Compact', 'last', false],
  ['DELETE', undefined, false],
  ['not compacted', undefined, true],
  ['delete after 7d', undefined, true],
])('the cleanup policy %j keeps %s', (policy, keep, isNamed) => {
  const text = `Topic,Cleanup policy\na.{id},${policy}`;

  expect(read(text).design.subjects[0]?.keep).toBe(keep);
  expect(gapsOf(text).includes(`left out ${policy}`)).toBe(isNamed);
});

test('a stream does not get a name that is left out', () => {
  const text = 'Subject,Stream,Owner\na.b,A,x\nhttps://a.example/b,A,y';

  expect(read(text).design.streams).toEqual([{ name: 'A', subjects: ['a.b'] }]);
});

const table = (...rows: string[]) =>
  rows
    .map((row) => `|${row}|\n`)
    .toSpliced(1, 0, '|---|---|\n')
    .join('') + '\n';

test('a stream gets its subjects from all tables, unless it has a row of its own', () => {
  const subjects = table('Subject|Stream', 'a.b|A') + table('Subject|Stream', 'c.d|A');
  const withRow = subjects + table('Stream|Subjects', 'A|a.>');

  expect(read(subjects).design.streams).toEqual([{ name: 'A', subjects: ['a.b', 'c.d'] }]);
  expect(read(withRow).design.streams).toEqual([{ name: 'A', subjects: ['a.>'] }]);
  expect(gapsOf(withRow)).toBe('Left out, line 7: A has the subjects of its own row, and not c.d.');
});

test('a wider subject in place of overlapping ones is assumed', () => {
  expect(gapsOf('Subject,Stream\na.*,A\n*.b,A')).toBe(
    'Assumed, line 2: Subjects of A overlap, so it has the wider *.*.',
  );
});

test.each([
  ['loss allowed', true],
  ['skippable', true],
  ['loss-critical', false],
])('a yes in the chosen column %j is in doubt: %s', (title, isInDoubt) => {
  const { imported } = importDesign(`Subject,${title}\na.b,yes`, 'file', null, { [title]: 'durability' });

  expect(imported && hasGaps(accountOf(imported))).toBe(isInDoubt);
});

test.each(['a.b\n; a.c', 'a.b\n-- a.c', 'Subject,Owner\na.b,o\n#a.c,o'])('the comment in %j is no subject', (text) => {
  expect(read(text).design.subjects.map(({ subject }) => subject)).toEqual(['a.b']);
  expect(gapsOf(text)).toContain('Left out');
});

test.each(['-a.b', '_a.b_', 'a.b¹', 'a[.b]', 'a.{id?}', 'a.{id:int}', '<a.b>'])('the name %s is assumed', (name) => {
  expect(gapsOf(`Subject,Owner\nz.z,o\n${name},o`)).toContain('Assumed, line 3');
});

test.each([
  'Subject;Subscribers\na.b;s1, s2, s3, s4',
  'Subject,Subscribers\na.b,s1;s2;s3;s4',
  'Subject\tSubscribers\na.b\ts1, s2, s3, s4',
  'Subject;Subscribers\na.b;"s1,\ns2,\ns3,\ns4"',
  'Subject, Subscribers\na.b, "s1, s2, s3, s4"',
])('the signs in the cells of %j do not separate its columns', (text) => {
  expect(read(text).design.subjects).toEqual([{ subject: 'a.b', subscribers: ['s1', 's2', 's3', 's4'] }]);
});

test.each([
  ['Subject,Retention\na.b,last', 'last'],
  ['Subject,Retention\na.b,compacted', 'forever'],
  ['Topic,Retention\na.b,last', 'forever'],
])('%j keeps %s, by whether its messages can have keys', (text, keep) => {
  expect(read(text).design.subjects).toEqual([{ subject: 'a.b', keep }]);
});

test.each([
  ['Subject,Retention\na.{region},compact', 'as the key of the compaction'],
  ['Subject,Retention\na.b,1 month\na.c,1h\na.d,1 month', 'months of 30 days (also line 4).'],
  [table('Role|Publish', 'r|not `x.>` except `x.a`'), 'denies x.a'],
])('the account of %j has %j', (text, remark) => {
  expect(gapsOf(text)).toContain(remark);
});
