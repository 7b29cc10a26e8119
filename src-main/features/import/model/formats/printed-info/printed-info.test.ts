import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

test('the settings of a bucket do not go to the stream that is printed before it', () => {
  const text =
    'Information for Stream A\n  Subjects: a\nInformation for Key-Value Store Bucket b\n  Maximum Age: 1m0s\n';

  expect(read(text).design.streams).toEqual([{ name: 'A', subjects: ['a'] }]);
  expect(gapsOf(text)).toContain('nothing from these lines: 3');
});

test('a consumer is certainly durable only with a durable name', () => {
  const text = (label: string) => `Information for Consumer A > c\n  ${label}: c\n  Ack Policy: Explicit\n`;

  expect(gapsOf(text('Name'))).toContain('takes c as durable');
  expect(gapsOf(text('Durable Name'))).not.toContain('as durable');
});

test.each([
  ['Mirror', 'Mirror'],
  ['Sources', 'Source'],
])('the settings under %s are named, and no subject is taken as certain', (label, section) => {
  const gaps = gapsOf(
    `Information for Stream X\n\n  ${label}: A\n\n${section} Information:\n\n  Subject Filter: a.x\n  Lag: 0`,
  );

  expect(gaps).toContain('Jetlab found no subjects of X');
  expect(gaps).toContain('Subject Filter a.x');
  expect(gaps).not.toContain('Lag');
});
