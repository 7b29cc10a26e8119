import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { subjectMatches } from '#basics/subject/subject.ts';
import {
  consumerFilters,
  consumerName,
  rolesOf,
  streamSubjects,
  subscriberName,
  subscriberQueue,
  type Placeholder,
} from './document.ts';
import { distinctOf, placeholderAccepts, placeholdersByName, sampleSubject, sampleValue } from './placeholder.ts';
import { checkPlannedSubject, placeholderNames, toPattern } from './tokens.ts';

test('applies the defaults for names, queues, filters, subjects and roles', () => {
  expect([subscriberName('a'), subscriberQueue('a'), subscriberName({ name: 'b', queue: 'q' })]).toEqual([
    'a',
    null,
    'b',
  ]);
  expect(subscriberQueue({ name: 'b', queue: 'q' })).toBe('q');
  expect(consumerName({ stream: 'S', name: 'n', durable_name: 'd' })).toBe('d');
  expect(consumerFilters({ stream: 'S', filter_subject: '' })).toEqual([]);
  expect(consumerFilters({ stream: 'S', filter_subjects: ['a', 'b'] })).toEqual(['a', 'b']);
  expect(streamSubjects({ name: 'S' })).toEqual(['S']);
  expect(streamSubjects({ name: 'S', sources: [{ name: 'T' }] })).toEqual([]);
  expect(rolesOf([{ name: 'a' }, { name: 'b', members: ['a'] }], 'a').map((role) => role.name)).toEqual(['b']);
  expect(rolesOf([{ name: 'a' }], 'a').map((role) => role.name)).toEqual(['a']);
});

test('turns a planned subject into a NATS pattern and checks its tokens', () => {
  expect(toPattern('orders.{region}.pre-{x}.>')).toBe('orders.*.pre-{x}.>');
  expect(placeholderNames('{a}.b.{c}')).toEqual(['a', 'c']);
  expect(checkPlannedSubject('orders.{region}.created')).toEqual([]);
  expect(checkPlannedSubject('orders..>.x')).toEqual([
    'Token 2 is empty. Remove one of the dots, or write a token.',
    'Token 3 is > and must be the last token.',
  ]);
});

test.each<[Placeholder, string, boolean]>([
  [{ name: 'p', type: 'enum', values: ['eu'] }, 'eu', true],
  [{ name: 'p', type: 'enum', values: ['eu'] }, 'us', false],
  [{ name: 'p', type: 'integer', min: 1, max: 9 }, '10', false],
  [{ name: 'p', type: 'integer' }, '-4', true],
  [{ name: 'p', type: 'uuid' }, '8f31c2', false],
  [{ name: 'p', type: 'date' }, '2026-11-21', true],
  [{ name: 'p', type: 'slug' }, 'Eu', false],
  [{ name: 'p', type: 'string' }, 'a b', false],
  [{ name: 'p', type: 'string' }, 'a.b', false],
  [{ name: 'p', type: 'pattern', pattern: '[a-z]{2}-[0-9]+' }, 'eu-12', true],
  [{ name: 'p', type: 'pattern', pattern: '[a-z]{2}-[0-9]+' }, 'xeu-12', false],
  [{ name: 'p', type: 'pattern', pattern: '(unclosed' }, 'anything', true],
  [{ name: 'p', type: 'pattern', pattern: '(a+)+$' }, `${'a'.repeat(40_000)}b`, false],
])('the placeholder %j accepts the token %s: %s', (placeholder, token, answer) => {
  expect(placeholderAccepts(placeholder, token)).toBe(answer);
});

test('derives the number of distinct values from the type unless it is given', () => {
  expect(distinctOf({ name: 'p', type: 'enum', values: ['a', 'b'] })).toBe(2);
  expect(distinctOf({ name: 'p', type: 'integer', min: 1, max: 16 })).toBe(16);
  expect(distinctOf({ name: 'p', type: 'uuid', distinct: 5 })).toBe(5);
  expect(distinctOf({ name: 'p', type: 'string' })).toBeNull();
});

test('sample values fit their type, repeat for the same seed and match the subject', async () => {
  const types = ['enum', 'string', 'slug', 'integer', 'uuid', 'date', 'pattern'] as const;
  const patterns = ['[a-z]{2}-[0-9]+', 'v\\d{1,3}(?:-rc\\d)?', '(?:north|south)_[A-F0-9]{4}', '^\\w+$'];
  await fc.assert(
    fc.property(fc.constantFrom(...types), fc.nat({ max: 2_000_000 }), (type, seed) => {
      const placeholder: Placeholder = {
        name: 'orderId',
        type,
        ...(type === 'enum' ? { values: ['a', 'b'] } : {}),
        ...(type === 'pattern' ? { pattern: patterns[seed % patterns.length] ?? '' } : {}),
      };
      const planned = 'orders.{orderId}.{unknown}.created';

      expect(placeholderAccepts(placeholder, sampleValue(placeholder, seed))).toBe(true);
      const sample = sampleSubject(planned, placeholdersByName([placeholder]), seed);
      expect(sample).toBe(sampleSubject(planned, placeholdersByName([placeholder]), seed));
      expect(subjectMatches(sample, toPattern(planned))).toBe(true);
    }),
  );
});
