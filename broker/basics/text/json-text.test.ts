import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatJson } from './json-text.ts';

const text = (source: string, layout = {}): string => {
  const reading = formatJson(source, layout);
  return reading.isJson ? reading.text : `${reading.problem.line}:${reading.problem.column} ${reading.problem.text}`;
};

test('formats any JSON without changing its content', async () => {
  await fc.assert(
    fc.property(fc.json(), (source) => {
      expect(text(source, { indent: 0 })).toBe(source.replaceAll(/("(?:[^"\\]|\\.)*")|\s/g, '$1'));
      expect(JSON.parse(text(source))).toEqual(JSON.parse(source));
    }),
  );
});

test('accepts exactly the texts that JSON.parse accepts', async () => {
  const bits = ['{', '}', '[', ']', ',', ':', '"a"', '"\\u00e9"', '1', '-0.5e+3', '01', 'true', 'nul', ' ', '\n', "'"];
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...bits), { maxLength: 9 }), (parts) => {
      const source = parts.join('');
      let isJson = true;
      try {
        JSON.parse(source);
      } catch {
        isJson = false;
      }
      expect(formatJson(source).isJson).toBe(isJson);
    }),
    { numRuns: 2_000 },
  );
});

test('keeps every digit of a number and duplicate keys', () => {
  expect(text('{"id":12345678901234567890,"id":1.0}', { indent: 0 })).toBe('{"id":12345678901234567890,"id":1.0}');
});

test('treats __proto__ and constructor as normal keys', () => {
  expect(text('{"__proto__":{"polluted":1},"constructor":2}', { indent: 0 })).toBe(
    '{"__proto__":{"polluted":1},"constructor":2}',
  );
  expect(({} as { polluted?: unknown }).polluted).toBeUndefined();
});

test('an empty object and an empty list stay on one line', () => {
  expect(text('{"a":{},"b":[ ],"c":[1,2]}')).toBe('{\n  "a": {},\n  "b": [],\n  "c": [\n    1,\n    2\n  ]\n}');
});

test.each([
  ['', '1:1 a value is missing'],
  ['{"a":1,}', '1:8 a key in double quotes is missing before }'],
  ['{"a" 1}', '1:6 a colon is missing before 1'],
  ['[1 2]', '1:4 a comma is missing before 2'],
  ['[1]\n x', '2:2 there is extra text after the value: x'],
  ['"ab', '1:1 a string has no closing quote'],
  ['"a\nb"', '1:3 a string contains a control character; write it as an escape'],
  ['"\\x"', '1:2 \\x is not an escape of JSON'],
  ['NaN', '1:1 NaN is not a valid JSON value'],
])('refuses %j with the position and the reason', (source, problem) => {
  expect(text(source)).toBe(problem);
});

test('refuses a million nested brackets after 512 levels', () => {
  expect(text('['.repeat(1_000_000))).toBe('1:513 it has more than 512 levels');
});

test('cuts long output, reports the cut and still checks the rest', () => {
  const list = `[${'1,'.repeat(1_000)}1]`;

  const cut = formatJson(list, { maxChars: 100 });
  const wrong = formatJson(`${list}]`, { maxChars: 100 });

  expect(cut).toMatchObject({ isJson: true, isCut: true });
  expect(cut.isJson && cut.text).toHaveLength(100);
  expect(wrong.isJson).toBe(false);
});
