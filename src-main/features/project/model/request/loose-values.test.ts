import { expect, test } from 'vitest';
import { Filler } from './fill-in.ts';
import { unsentChecks } from './loose-values.ts';
import { RequestStep } from './request-file.ts';

const fillerOf = (id: string) => new Filler({ id }, { index: 0, now: 0, random: () => 0 });
const reasons = (step: object, id: string) =>
  unsentChecks(RequestStep.parse({ subject: 'a', ...step }), fillerOf(id)).map(({ found }) => found);

test.each(['messageId', 'expectedStream', 'ttl', 'schedule', 'increment'])('an empty %s is not checked', (option) => {
  const step = { options: { [option]: '{{id}}', expectedLastSequence: 0 } };

  expect(reasons(step, '7')).toEqual([]);
  expect(reasons(step, '')).toEqual(['it is empty']);
});

test('blanks that a variable puts around a header are named', () => {
  expect(reasons({ headers: { Id: ['{{id}}'] } }, 'a b')).toEqual([]);
  expect(reasons({ headers: { Id: ['{{id}}'] } }, 'a ')).toEqual(['the blanks around it are not sent']);
});

test('an empty variable is no name', () => {
  const filler = fillerOf('');

  filler.name('{{id}}');

  expect(filler.problems).toEqual(['{{id}} is empty, so it names nothing.']);
});

test('a counter keeps the digits of a long first value', () => {
  expect(new Filler({}, { index: 2, now: 0, random: () => 0 }).body({ id: '{{n 1234567890123456781}}' })).toBe(
    '{"id":1234567890123456783}',
  );
});
