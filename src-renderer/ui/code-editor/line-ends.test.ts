import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { editedText } from './line-ends.ts';

test('keeps Windows line ends, and finds the right place in the text', () => {
  const text = 'one\r\ntwo\r\n';
  const { inner, outer, positionOf } = editedText(text);

  expect(inner).toBe('one\ntwo\n');
  expect(outer('one\nnew\ntwo\n')).toBe('one\r\nnew\r\ntwo\r\n');
  expect(inner[positionOf(text.indexOf('w'))]).toBe('w');
  expect(positionOf(text.length)).toBe(inner.length);
});

test.each(['a\nb', 'a\r\nb\nc', 'a\rb\r\n', '\n\r\n', '', 'a'])('edits %j unchanged', (text) => {
  expect(editedText(text).inner).toBe(text);
});

test('changes nothing that the user did not edit', async () => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom('a', '\r', '\n', '\r\n')), (parts) => {
      const text = parts.join('');
      const { inner, outer, positionOf } = editedText(text);

      expect(outer(inner)).toBe(text);
      for (let at = text.indexOf('a'); at !== -1; at = text.indexOf('a', at + 1))
        expect(inner[positionOf(at)]).toBe('a');
    }),
  );
});
