import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { readYamlFile } from './read-yaml-file.ts';

const File = z.object({
  kind: z.enum(['plain', 'other']).optional(),
  text: z.string().optional(),
  count: z.number().optional(),
  any: z.unknown().optional(),
});
const read = (text: string) =>
  readYamlFile(
    text,
    File,
    () => [],
    () => [],
  );

const digits = (max: number) => fc.stringMatching(new RegExp(`^[0-9]{1,${max}}$`));
const spelling = fc
  .tuple(fc.constantFrom('', '-', '+'), digits(25), fc.option(digits(5)), fc.option(digits(2), { freq: 2 }))
  .map(
    ([sign, whole, fraction, power]) => sign + whole + (fraction ? `.${fraction}` : '') + (power ? `e${power}` : ''),
  );

test('a number arrives with the characters that were typed, and as its value where a number is wanted', async () => {
  await fc.assert(
    fc.property(spelling, (written) => {
      const { file } = read(`text: ${written}\ncount: ${written}\nany: [${written}, { ${written}: x }]`);

      expect(file).toMatchObject({ text: written, count: Number(written) + 0 });
      expect(JSON.stringify(file?.any).replaceAll('"', '')).toBe(`[${written},{${written}:x}]`);
    }),
    { seed: 43, numRuns: 300 },
  );
});

test.each([
  ['alone', 'any: {{id}}', '{{id}}'],
  ['at the start of a text', 'any: {{a}}.{{b}}', '{{a}}.{{b}}'],
  ['inside braces', 'any: { a: x.{{id}}, b: {{choice a,b c}}}', { a: 'x.{{id}}', b: '{{choice a,b c}}' }],
  ['as a key', 'any:\n  {{id}}: 1', { '{{id}}': 1 }],
  ['in quotes and blocks', 'any:\n  - "{{a}}"\n  - |\n    {"a":{{a}}}', ['{{a}}', '{"a":{{a}}}\n']],
])('a template field %s is text', (_, text, value) => {
  expect(read(text).file?.any).toEqual(value);
});

test.each(['\n', '\r\n', '\r'])('lines may end with %j, and words have any letter case', (end) => {
  const result = read(['kind: Plain', 'text: True', 'cuont: 1', ''].join(end));

  expect(result).toMatchObject({
    file: { kind: 'plain', text: 'True' },
    remarks: [{ line: 3, text: 'Jetlab does not know the field cuont. The nearest known name is count' }],
  });
});

test('an error names the value as it was written', () => {
  expect(read('kind: Third\ncount: Yes').problems.map(({ text }) => text)).toEqual([
    'it must be plain or other, not "Third"',
    'it must be a number, not "Yes"',
  ]);
});

test.each([
  ['count: 1\ntext: !important note', 'drops a first word'],
  ['count: 1\nany: {hello}', 'hello is null'],
  ['count: 1\nany: { "a": 1 /* cents */ }', 'Begin a comment with #'],
  ['count: 1\ntext: &more text', 'begins with “&”'],
  ['count: 1\nany: { price: 12,50 }', '50 is read as a field of its own'],
  ['count: 1\nany: [{ note: hello, world }]', 'world is read as a field of its own'],
])('names text that YAML takes for syntax: %j', (text, says) => {
  expect(read(text)).toMatchObject({ remarks: [{ line: 2, text: expect.stringContaining(says) }] });
});

test.each(['text: "!important note"', 'text: !!str 12', 'any: { price: "12,50", note: , id: {{id}} }', 'any: [a, b]'])(
  'has no remark on %j',
  (text) => {
    expect(read(text)).toEqual({ file: expect.anything(), problems: [] });
  },
);

test('a key that YAML reads as null keeps its characters', () => {
  expect(read('any: [{ null: 1 }, { ~: null }]').file?.any).toEqual([{ null: 1 }, { '~': null }]);
});

test('a number that begins or ends with a dot keeps its digits', () => {
  const { file } = read('any: [.50, -.12345678901234567890, 1234567890123456789.]');

  expect(JSON.stringify(file?.any)).toBe('[0.50,-0.12345678901234567890,1234567890123456789]');
});

test.each(['{{{id}}}', '{ {{id}}, a: 1 }', '{[a, b]}', '{ ? [1, 2] : 3 }', '[[1]: 2]', '{ *one : 2 }'])(
  '%s is refused, because JSON has no such key',
  (value) => {
    expect(read(`count: &one 1\nany: ${value}`).problems).toMatchObject([
      { line: 2, text: expect.stringContaining('YAML reads') },
    ]);
  },
);

test('a check that throws refuses the file, and names the error', () => {
  const { problems } = readYamlFile('count: 1', File, () => {
    throw new TypeError('no such field');
  });

  expect(problems).toMatchObject([{ text: expect.stringContaining('no such field') }]);
});
