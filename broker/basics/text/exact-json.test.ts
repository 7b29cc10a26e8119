import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isExactNumber, parseExactJson } from './exact-json.ts';

const again = (text: string, keeps: 'digits' | 'value') => JSON.stringify(parseExactJson(text, keeps));

test.each([
  '{"id":12345678901234567890,"others":[-9007199254740993,1.10,1e3,1.0,-0]}',
  '0.1234567890123456789',
  '123456789.123456789',
  '[1,2.5,"1.10",true,null,{}]',
])('%s keeps its digits', (text) => {
  expect(again(text, 'digits')).toBe(text);
});

test('in value mode, keeps the exact digits only of whole numbers above 2^53', () => {
  expect(parseExactJson('[1.10,1e3,9007199254740991]', 'value')).toEqual([1.1, 1000, 9007199254740991]);
  expect(again('[9007199254740993,1.10]', 'value')).toBe('[9007199254740993,1.1]');
  expect(isExactNumber(parseExactJson('9007199254740993', 'value'))).toBe(true);
  expect(isExactNumber(parseExactJson('{"rawJSON":"1"}', 'value'))).toBe(false);
});

test('does not change the meaning of any JSON', async () => {
  await fc.assert(
    fc.property(fc.json(), (text) => {
      expect(JSON.parse(again(text, 'digits'))).toEqual(JSON.parse(text));
    }),
  );
});
