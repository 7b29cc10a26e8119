import { expect, test } from 'vitest';
import { canMatch, storedSubjects } from './stored-subjects.ts';

const orders = { subjects: ['orders.*'] };

test.each([
  ['its own', orders, ['orders.*']],
  ['renamed', { ...orders, subject_transform: { src: 'orders.*', dest: 'v2.{{wildcard(1)}}' } }, ['v2.*']],
  ['partly renamed', { ...orders, subject_transform: { src: 'orders.eu', dest: 'eu' } }, ['orders.*', 'eu']],
  ['those of its origin', { mirror: { name: 'ORDERS' } }, ['orders.*']],
  ['a part of its origin', { sources: [{ name: 'ORDERS', filter_subject: 'orders.eu' }] }, ['orders.eu']],
  ['nothing of its origin', { sources: [{ name: 'ORDERS', filter_subject: 'other' }] }, []],
  [
    'renamed on the way',
    { sources: [{ name: 'ORDERS', subject_transforms: [{ src: 'orders.*', dest: 'all.{{wildcard(1)}}' }] }] },
    ['all.*'],
  ],
  ['those of an unknown origin', { mirror: { name: 'ELSEWHERE' } }, null],
  ['copied in a circle', { sources: [{ name: 'CIRCLE' }] }, ['circle']],
])('a stream stores %s', (_, config, stored) => {
  const circle = { subjects: ['circle'], sources: [] as { name: string }[] };
  circle.sources.push({ name: 'CIRCLE' });

  expect(storedSubjects(config, new Map(Object.entries({ ORDERS: orders, CIRCLE: circle })))).toEqual(stored);
});

test.each([
  [[], [], true],
  [['orders.*'], ['orders.eu'], true],
  [['orders.*'], ['v2.*'], false],
  [['orders.*', 'v2.eu'], ['v2.*'], true],
  [['orders.*'], null, null],
])('whether %j can match a message on %j: %s', (filters, stored, answer) => {
  expect(canMatch(filters, stored)).toBe(answer);
});
