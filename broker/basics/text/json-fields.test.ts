import { expect, test } from 'vitest';
import { fieldDifferences, mergeFields, readDocument, takeFields, writeDocument } from './json-fields.ts';

const read = (text: string) => readDocument(text);

test('finds differences field by field, whatever the order and the layout', () => {
  const here = read('{"a":1,"to":{"city":"Bern","zip":3000},"list":[1,2],"id":12345678901234567890}');
  const there = read('{"to":{"zip":3001,"city":"Bern"},\n"a":1,"list":[1,2,3],"id":12345678901234567891,"x/y":null}');

  expect(fieldDifferences(here, there).map(({ path }) => path)).toEqual(['/to/zip', '/list', '/id', '/x~1y']);
  expect(fieldDifferences(here, here)).toEqual([]);
  const taken = takeFields(here, there, new Set(['/to/zip', '/x~1y']));
  expect(writeDocument(taken, '{"one":"line"}')).toBe(
    '{"a":1,"to":{"city":"Bern","zip":3001},"list":[1,2],"id":12345678901234567890,"x/y":null}',
  );
  expect(writeDocument({ a: 1 }, '{\n    "b": 2\n}')).toBe('{\n    "a": 1\n}');
});

test('a field that only the other document has can be removed by taking it from here', () => {
  expect(takeFields({ a: 1, b: 2 }, { a: 1 }, new Set(['/b']))).toEqual({ a: 1 });
});

test('merges neighbouring fields that each side has changed', () => {
  const base = { host: 'a', port: 1, old: true };

  expect(mergeFields(base, { host: 'b', port: 1 }, { host: 'a', port: 2, old: true }, 'mine')).toEqual({
    value: { host: 'b', port: 2 },
    conflicts: 0,
  });
  expect(mergeFields(base, { ...base, port: 3 }, { ...base, port: 4 }, 'theirs')).toEqual({
    value: { ...base, port: 4 },
    conflicts: 1,
  });
});

test('text, numbers and broken JSON are no documents', () => {
  expect(['1', '"a"', '{', 'a=1', 'null'].map(read)).toEqual([undefined, undefined, undefined, undefined, undefined]);
});
