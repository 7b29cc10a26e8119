import fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareBody } from '../../model/request/differences.ts';
import { masked } from './mask-secrets.ts';

test('a failure shows no four characters of a secret, wherever a long value is cut', () => {
  const anySecret = fc.stringMatching(/^[A-Z]{4,300}$/, { size: 'max' });
  fc.assert(
    fc.property(anySecret, fc.nat(220), (secret, before) => {
      const check = compareBody(
        'The answer',
        { token: 'other' },
        JSON.stringify({ token: '0'.repeat(before) + secret }),
      );

      expect(masked(check, [secret]).found).not.toMatch(/[A-Z]{4}/);
    }),
  );
});
