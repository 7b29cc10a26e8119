import { expect, test } from 'vitest';
import { maskOf } from './mask.ts';

test('a mask keeps the digits of the numbers that it does not name', () => {
  const given = '{"id":1234567890123456789,"v":1.10,"card":4000000000000000002,"l":[{"n":2.50,"email":"a"}]}';

  const masked = maskOf(['$.card', '$.l[?@.n > 2].email']).payload(Buffer.from(given));

  expect(String(masked)).toBe('{"id":1234567890123456789,"v":1.10,"card":0,"l":[{"n":2.50,"email":"***"}]}');
});
