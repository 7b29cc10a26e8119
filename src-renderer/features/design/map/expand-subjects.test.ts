import { expect, test } from 'vitest';
import { expandSubjects } from './expand-subjects.ts';

test('expands alternatives in brackets to several subjects', () => {
  expect(expandSubjects('orders.{region}.(created|paid)')).toEqual(['orders.{region}.created', 'orders.{region}.paid']);
  expect(expandSubjects('(a|b).(c|d)')).toEqual(['a.c', 'a.d', 'b.c', 'b.d']);
});

test('reads a text without complete brackets as one subject', () => {
  expect(expandSubjects(' orders.created ')).toEqual(['orders.created']);
  expect(expandSubjects('orders.(created')).toEqual(['orders.(created']);
  expect(expandSubjects('  ')).toEqual([]);
});

test('separates subjects at commas', () => {
  expect(expandSubjects('orders.(created|paid), stock.counted,')).toEqual([
    'orders.created',
    'orders.paid',
    'stock.counted',
  ]);
});

test('expands to at most 200 subjects', () => {
  expect(expandSubjects('(a|b|c|d).(a|b|c|d).(a|b|c|d).(a|b|c|d).(a|b|c|d)')).toHaveLength(200);
});
