import { expect, test } from 'vitest';
import { csvCell } from '#basics/text/csv.ts';
import type { LearnerRecord } from '../learner-store.ts';
import { classSheet } from './class-sheet.ts';

const now = new Date('2026-03-04T10:00:00Z');
const lessons = [{ id: 'kill', title: 'Kill', steps: [] }];
const record: LearnerRecord = {
  title: 'Kill −9',
  startedAt: 0,
  lastAt: 0,
  step: null,
  doneAt: 60_000,
  timesDone: 1,
  doneBy: {},
  answers: {},
  values: {},
  results: [
    { label: 'Gap', measured: '4.712 s', predicted: 'Less than a second', isRight: false },
    { label: 'Missing', measured: '0 messages', predicted: null, isRight: null },
  ],
};

test('the CSV sheet has a row for each result, with its prediction', () => {
  const { file, text } = classSheet(lessons, [{ name: 'Ada', records: new Map([['kill', record]]) }], 'csv', now);

  expect(file).toBe('jetlab-class-2026-03-04.csv');
  expect(text.split('\r\n').slice(1)).toEqual([
    'Ada,Kill −9,done,Gap,4.712 s,Less than a second,not as predicted,1970-01-01 00:00,1970-01-01 00:01',
    'Ada,Kill −9,done,Missing,0 messages,,,1970-01-01 00:00,1970-01-01 00:01',
    '',
  ]);
});

test('lists a learner who has not started a lesson', () => {
  const { text } = classSheet(lessons, [{ name: 'Bob', records: new Map() }], 'csv', now);

  expect(text).toContain('Bob,,no lesson started');
});

test.each([
  ['=HYPERLINK("http://x")', `"'=HYPERLINK(""http://x"")"`],
  ['+1', "'+1"],
  ['-1', "'-1"],
  ['@sum', "'@sum"],
  [' =1', "' =1"],
  ['\t=1', `"'\t=1"`],
  ['a,b', '"a,b"'],
  ['two\nlines', '"two\nlines"'],
  ['Ada', 'Ada'],
])('writes %j to CSV so that a spreadsheet does not run it as a formula', (written, cell) => {
  expect(csvCell(written)).toBe(cell);
});

test('escapes a learner’s name in the HTML sheet, and its policy forbids scripts', () => {
  const name = `<script>alert(1)</script>"'&`;
  const { text } = classSheet(lessons, [{ name, records: new Map([['kill', record]]) }], 'html', now);

  expect(text).not.toContain('<script');
  expect(text).toContain('&#60;script&#62;');
  expect(text).toContain(`default-src 'none'`);
});
