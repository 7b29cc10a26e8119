import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scanJson } from './scan-json.ts';

const cut = (text: string) => {
  const cursor = text.indexOf('|');
  return scanJson(text.replace('|', ''), cursor).spot;
};

test('values are found under their paths', () => {
  const text = '{ "name": "A", "mirror": { "external": { "api": "x" } }, "subjects": ["a", "b"] }';

  const found = new Map(scanJson(text).positions.map(({ path, value }) => [path, text.slice(value.from, value.to)]));

  expect(found.get('name')).toBe('"A"');
  expect(found.get('mirror.external.api')).toBe('"x"');
  expect(found.get('subjects.1')).toBe('"b"');
  expect(found.get('subjects')).toBe('["a", "b"]');
});

test('finds out whether a name or a value is typed at the cursor', () => {
  expect(cut('{|}')).toMatchObject({ at: 'key', parent: '' });
  expect(cut('{ "ma|')).toMatchObject({ at: 'key', parent: '', isQuoted: true, from: 2 });
  expect(cut('{ "retention": |')).toMatchObject({ at: 'value', path: 'retention' });
  expect(cut('{ "retention": "li|')).toMatchObject({ at: 'value', path: 'retention', from: 15 });
  expect(cut('{ "mirror": { "na|" } }')).toMatchObject({ at: 'key', parent: 'mirror' });
  expect(cut('{ "sources": [{ "na| }] }')).toMatchObject({ at: 'key', parent: 'sources.0' });
  expect(cut('{ "a": 1 |}')).toMatchObject({ at: 'other' });
  expect(cut('{ "a": 1, |}')).toMatchObject({ at: 'key' });
});

test('never throws, whatever the text, and stops at deep nesting', async () => {
  await fc.assert(
    fc.property(fc.string(), fc.nat(60), (text, cursor) => {
      scanJson(text, cursor);
    }),
  );
  expect(scanJson('['.repeat(100_000)).positions).toEqual([]);
});
