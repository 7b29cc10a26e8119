import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { tokensOf } from './code-tokens.ts';

test('separates options, values and strings of a command', () => {
  expect(tokensOf('  --max-age 7d \\').filter((token) => token.kind !== 'plain')).toEqual([
    { kind: 'word', text: '--max-age' },
    { kind: 'number', text: '7d' },
  ]);
  expect(tokensOf(`  --subjects "orders.>" \\`).find((token) => token.kind === 'string')?.text).toBe('"orders.>"');
});

test('a comment is one token', () => {
  expect(tokensOf('# it is 7d old')).toEqual([{ kind: 'comment', text: '# it is 7d old' }]);
});

test('no letter is lost, whatever the text', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (line) => {
      expect(
        tokensOf(line)
          .map((token) => token.text)
          .join(''),
      ).toBe(line);
    }),
  );
});
