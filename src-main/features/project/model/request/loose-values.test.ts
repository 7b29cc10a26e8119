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
