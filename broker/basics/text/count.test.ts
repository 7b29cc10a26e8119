import { expect, test } from 'vitest';
import { formatCount, formatCountOf, formatPercent } from './count.ts';

test('writes counts with commas and the right singular or plural', () => {
  expect(formatCount(1_284_402)).toBe('1,284,402');
  expect([0, 999, 1_000, 100_000, 1_203.5, -1_234, 9_007_199_254_740_991].map(formatCount)).toEqual([
    '0',
    '999',
    '1,000',
    '100,000',
    '1,204',
    '-1,234',
    '9,007,199,254,740,991',
  ]);
  expect(formatCountOf(1, 'message')).toBe('1 message');
  expect(formatCountOf(1_204, 'message')).toBe('1,204 messages');
  expect(formatCountOf(2, 'entry', 'entries')).toBe('2 entries');
});

test('shows an unknown value as a dash and a small percentage with a decimal', () => {
  expect([formatCount(null), formatPercent(NaN)]).toEqual(['–', '–']);
  expect([0, 0.01, 0.4, 0.97, 21.4].map(formatPercent)).toEqual(['0%', '<0.1%', '0.4%', '1%', '21%']);
});
