import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isBase64 } from './is-base64.ts';

test('any bytes are Base64 in both alphabets', async () => {
  await fc.assert(
    fc.property(fc.uint8Array(), fc.constantFrom('base64', 'base64url'), (bytes, alphabet) => {
      expect(isBase64(Buffer.from(bytes).toString(alphabet))).toBe(true);
    }),
  );
});

test.each(['hello', 'helloworld', 'aGk=aGk=', 'a b', 'aGk*'])(
  '%s is no Base64, because a part would be dropped',
  (text) => {
    expect(isBase64(text)).toBe(false);
  },
);
