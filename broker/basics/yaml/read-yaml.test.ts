import { expect, test } from 'vitest';
import { dataOf } from './document-data.ts';
import { parseYaml } from './parse-yaml.ts';
import { readQuickly } from './quick-data.ts';
import { readYaml } from './read-yaml.ts';
import { jsonValueAsWritten, type MakeScalar } from './spelling.ts';

test.each([
  { parser: 'JSON.parse', text: '{ "name": "a", "version": 1.10 }', isTyped: false },
  { parser: 'js-yaml', text: 'name: a\nversion: 1.10\n', isTyped: false },
  { parser: 'yaml', text: 'name: a\n<<: &base { version: 1.10 }\n', isTyped: false },
  { parser: 'the parser of typed text', text: 'name: &a a\nversion: 1.10\n', isTyped: true },
])('$parser gives value, place and spelling', ({ text, isTyped }) => {
  const read = readYaml(text, { isTyped });

  const [value] = read.values;
  expect(value).toEqual({ name: 'a', version: 1.1 });
  expect(read.offsetOf(value, 'version')).toBe(text.search(/"?version/));
  expect(read.writtenOf(value, 'version')).toBe('1.10');
  expect(read.writtenOf(value, 'name')).toBeNull();
});

test('both YAML parsers pass on the same value, spelling and place of each scalar', () => {
  const text = '01: 007\n~: [True, "x", ~, 0x1F]\n';
  const scalar: MakeScalar = (...all) => all;

  expect(dataOf(parseYaml(text), { scalar })).toEqual(readQuickly(text, scalar)?.value);
});

test('JSON gets the digits as they are written, and the document stays as it was', () => {
  const document = parseYaml('01: [007, 1.10, 5, 1234567890123456789, True]');
  const before: unknown = document.toJS();

  const data = dataOf(document, { scalar: jsonValueAsWritten });

  expect(JSON.stringify(data)).toBe('{"01":["007",1.10,5,1234567890123456789,true]}');
  expect(document.toJS()).toEqual(before);
});
