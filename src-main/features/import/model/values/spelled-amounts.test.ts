import { expect, test } from 'vitest';
import { parseDuration } from '#basics/text/duration.ts';
import type { Design } from '#features/design/model/document.ts';
import { gapsOf, read } from '../testing/read-import.ts';

const LOCALES = ['en-US', 'en-IN', 'de-DE', 'de-CH', 'fr-FR', 'es-ES'];
const DAY = 86_400e9;

/** A number as spreadsheets and people write it. */
const spellingsOf = (value: number): Set<string> =>
  new Set([
    ...LOCALES.map((locale) => value.toLocaleString(locale)),
    value.toExponential(),
    value.toExponential(6).toUpperCase(),
    `+${value}`,
    String(value).replace(/^0/, ''),
  ]);

const keepOf = ({ subjects: [subject] }: Design) => (subject?.keep ? parseDuration(subject.keep) : undefined);

test.each<[string, string[], number, (design: Design) => number | undefined]>([
  ['Subject\tMessage size (KiB)\na.b', ['', ' KiB'], 1024, (design) => design.subjects[0]?.size],
  [
    'Subject\tMessages per day\na.b',
    ['', ' req', 'x', ' times', '/day'],
    1 / 86_400,
    (design) => design.subjects[0]?.rate,
  ],
  ['Subject\tRetention (days)\na.b', ['', 'd', ' days'], DAY, keepOf],
  ['Stream\tSubjects\tMax bytes\nA\ta.b', [' MiB', 'MiB'], 2 ** 20, (design) => design.streams[0]?.max_bytes],
  ['Stream\tSubjects\tMax age\nA\ta.b', ['d', ' days'], DAY, (design) => design.streams[0]?.max_age],
])('a cell after %j has its value in any spelling, or its line is named', (start, units, factor, valueOf) => {
  const cells = [0.125, 0.5, 1.125, 2, 12.5, 1024, 1234.567, 86_400, 1_250_000].flatMap((value) =>
    [...spellingsOf(value)].flatMap((number) => units.map((unit) => ({ text: `${start}\t${number}${unit}`, value }))),
  );

  const unnamed = cells.filter(({ text }) => !gapsOf(text).includes('line 2'));
  const wrong = unnamed.filter(
    ({ text, value }) => Math.abs((valueOf(read(text).design) ?? 0) / factor / value - 1) > 0.01,
  );

  expect(wrong).toEqual([]);
  expect(unnamed.length).toBeGreaterThan(20);
});

test.each([
  'Rate\na.b,2 mHz',
  'Rate\na.b,3 times',
  'Frequency\na.b,5 am',
  'Retention\na.b,1 5d',
  'Retention (days)\na.b,6m',
  'Message size\na.b,1 kbytes',
])('Subject,%j is named', (rest) => {
  expect(gapsOf(`Subject,${rest}`)).toContain('line 2');
});

test.each([
  ['Subject,Publisher,Messages per second\na.b,p1,5\na.b,p2,5', 'once, and not for each publisher'],
  ['Stream,Consumer,Ack policy,Rate limit\nA,c,all,100', '“Rate limit” as rate_limit_bps'],
])('the meaning of the rate in %j is assumed', (text, remark) => {
  expect(gapsOf(text)).toContain(remark);
});
