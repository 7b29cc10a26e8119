import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { diffRows, foldSame } from './diff-rows.ts';

test('shows a changed line beside the old one', () => {
  const { rows } = diffRows('a\nb\nc\n', 'a\nX\nc\n');

  expect(rows.map((row) => row.kind)).toEqual(['same', 'changed', 'same']);
  expect(rows[1]).toMatchObject({ before: { number: 2, text: 'b' }, after: { number: 2, text: 'X' } });
});

test('shows added and removed lines without a counterpart', () => {
  expect(diffRows('a\n', 'a\nb\n').rows.at(-1)).toMatchObject({ kind: 'added', before: null });
  expect(diffRows('a\nb\n', 'a\n').rows.at(-1)).toMatchObject({ kind: 'removed', after: null });
});

test('shows all lines of both texts in their order', async () => {
  const text = fc
    .array(fc.stringMatching(/^[ab]{0,2}$/), { maxLength: 12 })
    .map((lines) => lines.map((l) => `${l}\n`).join(''));
  await fc.assert(
    fc.property(text, text, (before, after) => {
      const { rows } = diffRows(before, after);
      const side = (of: 'before' | 'after') => rows.flatMap((row) => (row[of] ? [`${row[of].text}\n`] : [])).join('');

      expect(side('before')).toBe(before);
      expect(side('after')).toBe(after);
    }),
  );
});

test('folds long equal parts and shows their number of lines', () => {
  const lines = Array.from({ length: 40 }, (_, i) => `line ${i}`);
  const { rows } = diffRows(lines.join('\n'), lines.with(20, 'other').join('\n'));

  expect(foldSame(rows).map((row) => (row.kind === 'folded' ? row.count : row.kind))).toEqual([
    17,
    'same',
    'same',
    'same',
    'changed',
    'same',
    'same',
    'same',
    16,
  ]);
});
