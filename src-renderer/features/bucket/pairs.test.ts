import { expect, test } from 'vitest';
import { parsePairs, writePairs } from './pairs.ts';

test('pairs are read line by line and written back', () => {
  const values = { version: '7.2.1', note: 'a = b' };

  expect(parsePairs('version = 7.2.1\n\nnote = a = b')).toEqual({ values, problem: null });
  expect(parsePairs(writePairs(values)).values).toEqual(values);
});

test('reports a line without a value, and a name that appears twice', () => {
  expect(parsePairs('a = 1\nb').problem).toBe('Line 2 must have the form name = value.');
  expect(parsePairs('a = 1\na = 2').problem).toBe('Line 2: the name a appears twice.');
});

test('accepts __proto__ as a name', () => {
  const { values } = parsePairs('__proto__ = x');

  expect(Object.entries(values)).toEqual([['__proto__', 'x']]);
  expect(({} as Record<string, unknown>)['x']).toBeUndefined();
});
