import { expect, test } from 'vitest';
import { processorMs } from '#broker/testing/processor-time.ts';
import type { SearchQuery } from '../../model/message.ts';
import type { StoredMessage } from '../stored-message.ts';
import { matcherOf } from './matcher.ts';

const none: SearchQuery = {
  filter: null,
  text: null,
  regex: null,
  jsonPath: null,
  header: null,
  size: null,
  time: null,
};

function message(data: string, headers: [string, string][] = [], time = 0): StoredMessage {
  return { seq: 1, subject: 's', data: Buffer.from(data), headers, headerBytes: 0, time: new Date(time).toISOString() };
}

const judge = (query: Partial<SearchQuery>, ...context: Parameters<typeof message>) =>
  matcherOf({ ...none, ...query })(message(...context));

test.each<[Partial<SearchQuery>, string, string]>([
  [{ text: { value: 'Paid', isCaseSensitive: true } }, 'x Paid', 'match'],
  [{ text: { value: 'Paid', isCaseSensitive: true } }, 'x paid', 'no match'],
  [{ text: { value: 'Paid', isCaseSensitive: false } }, 'x PAID', 'match'],
  [{ text: { value: 'Ärger', isCaseSensitive: false } }, 'viel ärger', 'match'],
  [{ regex: { pattern: '"n":\\d{2}\\b', isCaseSensitive: true } }, '{"n":42}', 'match'],
  [{ regex: { pattern: '^X', isCaseSensitive: true } }, '{"n":42}', 'no match'],
  [{ jsonPath: { path: '$.a.b', equals: null } }, '{"a":{"b":null}}', 'match'],
  [{ jsonPath: { path: '$.a[*].id', equals: '42' } }, '{"a":[{"id":41},{"id":42}]}', 'match'],
  [{ jsonPath: { path: '$.a', equals: '42' } }, '{"a":"42"}', 'match'],
  [{ jsonPath: { path: '$.a', equals: 'x' } }, '{"a":["x"]}', 'no match'],
  [{ jsonPath: { path: '$.__proto__.x', equals: '1' } }, '{"__proto__":{"x":1}}', 'match'],
  [{ jsonPath: { path: '$.toString', equals: null } }, '{}', 'no match'],
  [{ jsonPath: { path: '$.id', equals: '12345678901234567890' } }, '{"id":12345678901234567890}', 'match'],
  [{ jsonPath: { path: '$.id', equals: '12345678901234567891' } }, '{"id":12345678901234567890}', 'no match'],
  [{ jsonPath: { path: '$.price', equals: '1.1' } }, '{"id":12345678901234567890,"price":1.10}', 'match'],
  [{ jsonPath: { path: '$.a', equals: null } }, 'not JSON', 'unjudged'],
  [{ size: { min: 3, max: 4 } }, 'abc', 'match'],
  [{ size: { min: 4, max: null } }, 'abc', 'no match'],
  [{ size: { min: null, max: 2 } }, 'abc', 'no match'],
])('%j with %s gives "%s"', (query, data, verdict) => {
  expect(judge(query, data)).toBe(verdict);
});

test('headers are found by name in either case and by a part of their value', () => {
  const headers: [string, string][] = [['Traceparent', '00-4bf9']];

  expect(judge({ header: { name: 'traceparent', contains: '4BF' } }, '', headers)).toBe('match');
  expect(judge({ header: { name: 'traceparent', contains: '' } }, '', headers)).toBe('match');
  expect(judge({ header: { name: 'trace', contains: '' } }, '', headers)).toBe('no match');
});

test('times include both ends', () => {
  for (const [at, verdict] of [
    [9, 'no match'],
    [10, 'match'],
    [20, 'match'],
    [21, 'no match'],
  ] as const) {
    expect(judge({ time: { from: 10, to: 20 } }, '', [], at)).toBe(verdict);
  }
});

test('requires all conditions, and a false one decides even if another cannot be judged', () => {
  const both = { text: { value: 'x', isCaseSensitive: true }, jsonPath: { path: '$.a', equals: null } };

  expect(judge(both, '{"a":"x"}')).toBe('match');
  expect(judge(both, 'x')).toBe('unjudged');
  expect(judge(both, 'y')).toBe('no match');
});

test.each([
  [{ regex: { pattern: '(?=a)', isCaseSensitive: true } }, 'regex'],
  [{ jsonPath: { path: '$..[', equals: null } }, 'jsonPath'],
])('refuses %j and names the wrong field', (query, field) => {
  expect(() => judge(query, '')).toThrow(
    expect.objectContaining({ code: 'bad-query', details: expect.objectContaining({ field }) }) as Error,
  );
});

test('runs a regular expression with nested repeats in linear time', () => {
  const ms = processorMs(() =>
    expect(judge({ regex: { pattern: '(a+)+$', isCaseSensitive: true } }, `${'a'.repeat(20_000)}b`)).toBe('no match'),
  );

  expect(ms).toBeLessThan(5_000);
});
