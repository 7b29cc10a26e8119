import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { changeBetween, clampProblem, nestsTooDeep } from './editor-text.ts';

test('the change between two texts turns the first into the second', async () => {
  await fc.assert(
    fc.property(fc.string(), fc.string(), (before, after) => {
      const { from, to, insert } = changeBetween(before, after);

      expect(before.slice(0, from) + insert + before.slice(to)).toBe(after);
    }),
  );
});

test('finds a single inserted letter', () => {
  expect(changeBetween('abcd', 'abXcd')).toEqual({ from: 2, to: 2, insert: 'X' });
});

test('marks the last letter for a problem after the end of the text', () => {
  expect(clampProblem({ from: 9, to: 12, severity: 'error', text: 'x' }, 5)).toMatchObject({ from: 4, to: 5 });
});

test('marks one letter for a problem without a length', () => {
  expect(clampProblem({ from: 2, to: 2, severity: 'error', text: 'x' }, 5)).toMatchObject({ from: 2, to: 3 });
});

test('keeps a problem inside an empty text', () => {
  expect(clampProblem({ from: 0, to: 3, severity: 'error', text: 'x' }, 0)).toMatchObject({ from: 0, to: 0 });
});

test('recognises text that is nested too deeply', () => {
  expect(nestsTooDeep('['.repeat(5_000))).toBe(true);
  expect(nestsTooDeep('{"a":'.repeat(400))).toBe(true);
  expect(nestsTooDeep('- '.repeat(400))).toBe(true);
  expect(nestsTooDeep('- a\n'.repeat(5_000))).toBe(false);
  expect(nestsTooDeep('[1],'.repeat(5_000))).toBe(false);
});
