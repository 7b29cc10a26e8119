import { expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';

test.each([
  ['Retention', '7d, 30d'],
  ['Retention', '7d,1h'],
  ['Retention', '1h 7 days'],
  ['Retention (days)', '7\n300'],
  ['Rate (msg/s)', '10\n200'],
  ['Message size (bytes)', '100, 500'],
])('%s %j is not read as one value', (title, cell) => {
  const text = `Subject,${title}\na.b,"${cell}"\n`;

  expect(read(text).design.subjects).toEqual([{ subject: 'a.b' }]);
  expect(gapsOf(text)).toContain('several values');
});

test.each([
  ['1d 7d', undefined],
  ['1h 30m', 5_400e9],
  ['1m1s500ms', 61.5e9],
])('a maxAge of %s is %s', (written, nanos) => {
  expect(read(`streams: [{ name: A, subjects: [a], maxAge: ${written} }]`).design.streams[0]?.max_age).toBe(nanos);
});

test.each(['Messages per day\n"a.b, a.c",864000', 'Publisher\n"a.b\na.c","shop\nmail"'])(
  'says that each subject of a row gets all of %j',
  (table) => expect(gapsOf(`Subject,${table}\n`)).toContain('line 2: The row has several subjects'),
);
