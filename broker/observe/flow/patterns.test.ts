import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { MAX_NAMES, Patterns } from './patterns.ts';

function patternsOf(subjects: readonly string[], known: string[] = []): string[] {
  const patterns = new Patterns(known);
  for (const subject of subjects) patterns.add(subject, 'api publishes');
  patterns.close();
  return [...new Set(subjects.map((subject) => patterns.of(subject)))];
}

test('an id is a wildcard at once, and so are tokens in the middle that are used alike', () => {
  expect(patternsOf([`payments.${randomUUID()}.captured`, 'user.42'])).toEqual(['payments.*.captured', 'user.*']);
  expect(patternsOf(['orders.eu.placed', 'orders.us.placed'])).toEqual(['orders.*.placed']);
});

test('last tokens stay names, unless they are too many', () => {
  expect(patternsOf(['orders.placed', 'orders.paid'])).toEqual(['orders.placed', 'orders.paid']);
  const rooms = Array.from({ length: 2 * MAX_NAMES }, (_, at) => `chat.${'x'.repeat(at + 1)}`);
  expect(patternsOf(rooms)).toEqual(['chat.*']);
});

test('the most exact subject of a design names a message', () => {
  expect(patternsOf(['orders.eu.paid', 'orders.us.paid'], ['orders.>', 'orders.eu.*'])).toEqual([
    'orders.eu.*',
    'orders.>',
  ]);
});
