import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { importFormatOf } from '../../../model/import-format.ts';
import type { KvImportFormat } from '../../../model/kv-bulk.ts';
import { parseText } from '../parse-text.ts';

const parse = (format: KvImportFormat, text: string) => parseText(format, text, { delimiter: '.' });
const read = (format: KvImportFormat, text: string) =>
  Object.fromEntries(parse(format, text).keys.map(({ key, value }) => [key, Buffer.from(value).toString()]));

test.each([
  [
    'lines of another system at the end',
    'key,value\r\na,1\r\nb,"x\r\ny"\r\nc,3\nd,4',
    { a: '1', b: 'x\r\ny', c: '3', d: '4' },
  ],
  ['fewer cells in some lines', 'key,value,note\r\na,1,x\r\nb,2\nc,3\n', { a: '1', b: '2', c: '3' }],
  ['a line of blanks', 'key,value\na,1\n   \nb,2\n', { a: '1', b: '2' }],
  ['blanks after the commas', 'key, value\na, 1\nb, "x, y"\n', { a: '1', b: 'x, y' }],
  ['blanks in the values', 'key,value\na, 1\nb,5" disk\r\n', { a: ' 1', b: '5" disk' }],
])('reads CSV with %s', (_, text, values) => {
  expect(read('csv', text)).toEqual(values);
});

test('reads sections and names of an INI file', () => {
  const text = '[app]\ntitle = "Shop"\nport: 8080\n; note\n\n[db]\nhost = db1 ; main\n';

  expect(importFormatOf('settings', text)).toBe('ini');
  expect(read('ini', text)).toEqual({ 'app.title': 'Shop', 'app.port': '8080', 'db.host': 'db1 ; main' });
  expect(() => read('ini', '[a]\nword\n')).toThrow('line 2: Write name = value');
});

test('a null is an empty value, and is named', () => {
  for (const [format, text] of [
    ['json', '{"a":null,"b":{"c":null},"d":""}'],
    ['yaml', 'a: null\nb:\n  c: ~\nd:\n'],
  ] as const) {
    expect(read(format, text)).toEqual({ a: '', 'b.c': '', d: '' });
    expect(parse(format, text).remarks).toContain('These values are null, and become empty: a, b.c.');
  }
});

test('reads what was copied from a page, and names with capitals', () => {
  expect(read('yaml', '```yaml\na:\n\u00a0 b:\u00a0 x\n```\n')).toEqual({ 'a.b': 'x' });
  expect(read('json', '[{"Key":"a","Value":"1"},{"KEY":"b","VALUE":"2"}]')).toEqual({ a: '1', b: '2' });
});

test('every cell of a table is a key or a value, or its column is named', async () => {
  const value = fc.stringMatching(/^[a-zA-Z0-9.;:'"=, äß-]{0,12}$/).map((text) => text.trim());
  const file = fc.record({
    columns: fc.shuffledSubarray(['Key', 'VALUE', 'note', 'changed by'], { minLength: 4 }),
    values: fc.array(value, { minLength: 1, maxLength: 6 }),
    separator: fc.constantFrom(',', ';', '\t', '|', ', '),
    ends: fc.array(fc.constantFrom('\n', '\r\n', '\n   \n'), { minLength: 8, maxLength: 8 }),
  });
  await fc.assert(
    fc.property(file, ({ columns, values, separator, ends }) => {
      const quoted = (cell: string): string => (/[,;"]|^$/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
      const cellOf = (column: string, row: number): string =>
        column === 'Key' ? `k${row}` : column === 'VALUE' ? quoted(values[row] ?? '') : `x${row}`;
      const lines = [columns, ...values.map((_, row) => columns.map((column) => cellOf(column, row)))];
      const text = lines.map((cells, at) => cells.join(separator) + (ends[at] ?? '\n')).join('');

      expect(read('csv', text)).toEqual(Object.fromEntries(values.map((value, row) => [`k${row}`, value])));
      const remark = parse('csv', text).remarks.join(' ');
      expect([remark.includes('note'), remark.includes('changed by')]).toEqual([true, true]);
    }),
    { numRuns: 500 },
  );
});
