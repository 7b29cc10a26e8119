import { expect, test } from 'vitest';
import { withFilledCondition } from '../mock/choose-answer.ts';
import { MockAnswer } from '../mock/mock-file.ts';
import { Filler } from './fill-in.ts';

const p = 'C:\\new "x"';
const filler = new Filler({ p, more: '"z":1' }, { index: 0, now: 0, random: () => 0 });

test.each([
  ['{"p":"{{p}}"}', { p }],
  ['{ {{more}}, "p":"{{p}}"}', { z: 1, p }],
  ['"{{p}}"', p],
])('a value is escaped in %s, alike in a body and in the condition of a mock', (body, meant) => {
  expect(JSON.parse(filler.body(body))).toEqual(meant);
  expect(withFilledCondition(MockAnswer.parse({ when: { body } }), filler).when?.body).toBe(filler.body(body));
});

test('a value is not escaped in other text', () => {
  expect(filler.body('{{more}} "k": "{{p}}" {{more}}')).toContain(p);
});

test('an empty variable is no name', () => {
  const filler = new Filler({ id: '' }, { index: 0, now: 0, random: () => 0 });

  filler.name('{{id}}');

  expect(filler.problems).toEqual(['{{id}} is empty, so it names nothing.']);
});

test('a counter keeps the digits of a long first value', () => {
  expect(new Filler({}, { index: 2, now: 0, random: () => 0 }).body({ id: '{{n 1234567890123456781}}' })).toBe(
    '{"id":1234567890123456783}',
  );
});
