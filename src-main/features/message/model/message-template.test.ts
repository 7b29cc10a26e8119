import { expect, test } from 'vitest';
import { seededRandom } from '#basics/seeded-random.ts';
import { parseTemplate, TEMPLATE_FIELDS } from './message-template.ts';

const at = (index: number) => ({ index, now: Date.UTC(2026, 10, 21, 5, 0, 0, 7), random: seededRandom(index + 1) });

test('renders a text without fields unchanged', () => {
  const template = parseTemplate('{"a": {"b": {}}}');

  expect(template.isFixed).toBe(true);
  expect(template.render(at(3))).toBe('{"a": {"b": {}}}');
});

test.each([
  ['{{n}}', ['1', '2', '3']],
  ['{{n 100}}', ['100', '101', '102']],
  ['{{ n 0 10 }}', ['0', '10', '20']],
  ['{{cycle a b}}-', ['a-', 'b-', 'a-']],
  ['{{now}}', Array(3).fill('2026-11-21T05:00:00.007Z')],
  ['{{unix}} {{unixMs}}', Array(3).fill('1795237200 1795237200007')],
  ['\\{{n}} {{n}}', ['{{n}} 1', '{{n}} 2', '{{n}} 3']],
])('%s gives %j', (text, wanted) => {
  const template = parseTemplate(text);

  expect([0, 1, 2].map((index) => template.render(at(index)))).toEqual(wanted);
  expect(template.problems).toEqual([]);
});

test.each([
  ['{{uuid}}', /^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/],
  ['{{int 3 5}}', /^[345]$/],
  ['{{float 1 2 2}}', /^1\.\d\d$|^2\.00$/],
  ['{{choice red green}}', /^(red|green)$/],
  ['{{hex 12}}', /^[0-9a-f]{12}$/],
  ['{{bytes 10000}}', /^[a-z]{10000}$/],
  ['{{bytes 40}}', /^[a-z]{40}$/],
])('%s gives valid random values, and the same values for the same seed', (text, wanted) => {
  const template = parseTemplate(text);

  for (let index = 0; index < 50; index++) {
    expect(template.render(at(index))).toMatch(wanted);
    expect(template.render(at(index))).toBe(template.render(at(index)));
  }
});

test.each([
  ['{{nope}}', 'There is no field nope.'],
  ['{{}}', 'The field is empty.'],
  ['{{int a}}', 'a is not a number.'],
  ['{{int 5 1}}', 'int: the second number, 1, must not be less than the first, 5'],
  ['{{n 1 2 3}}', 'Write at most 2 numbers here.'],
  ['{{choice}}', 'choice needs words: {{choice red green}}'],
  ['{{hex 0}}', 'The length must be a whole number from 1 to 1000000.'],
  ['{{float 0 1 99}}', 'float: choose 0 to 15 decimals'],
])('reports the position of the invalid field %s and does not replace it', (field, text) => {
  const template = parseTemplate(`a ${field} b`);

  expect(template.problems).toMatchObject([{ from: 2, to: 2 + field.length, text }]);
  expect(template.render(at(0))).toBe(`a ${field} b`);
});

test('every template field in the help works', () => {
  for (const { write } of TEMPLATE_FIELDS) {
    expect(parseTemplate(write).problems).toEqual([]);
    expect(parseTemplate(write).render(at(1))).not.toContain('{{');
  }
});
