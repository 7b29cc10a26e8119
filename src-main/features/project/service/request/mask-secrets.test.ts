import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareBody } from '../../model/request/differences.ts';
import type { StepOutcome } from '../../model/request/outcome.ts';
import { SecretMask } from './mask-secrets.ts';
import { maskedStep } from './mask-step.ts';

const inJson = (text: string) => JSON.stringify(text).slice(1, -1);
const codeOf = (letter: string) => letter.charCodeAt(0).toString(16).padStart(4, '0');
const ESCAPED = {
  plain: (text: string) => text,
  JSON: inJson,
  'JSON in JSON': (text: string) => inJson(inJson(text)),
  'JSON of .NET': (text: string) => text.replaceAll(/[^\w ]/g, (letter) => `\\u${codeOf(letter)}`),
  'JSON of PHP': (text: string) => inJson(text).replaceAll('/', String.raw`\/`),
  URL: encodeURIComponent,
  form: (text: string) => new URLSearchParams({ '': text }).toString().slice(1),
  'JSON in a URL': (text: string) => encodeURIComponent(inJson(text)),
  XML: (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&#34;'),
};
const ENCODED = {
  hex: (text: string) => Buffer.from(text).toString('hex'),
  'a hex dump': (text: string) => Buffer.from(text).toString('hex').toUpperCase().replaceAll(/..\B/g, '$& '),
};
const anySecret = fc.stringMatching(/^[G-Z][G-Z"\\/+&<% \nü€.]{2,60}[G-Z]$/, { size: 'max' });

test.each(Object.entries({ ...ESCAPED, ...ENCODED }))('a secret is masked as %s', async (_, write) => {
  await fc.assert(
    fc.property(anySecret, (secret) => {
      expect(new SecretMask([secret]).text(`key=${write(secret)};`)).toBe('key=•••;');
    }),
  );
});

test.each(['base64', 'base64url'] as const)('a secret is masked at any place of a text in %s', async (encoding) => {
  await fc.assert(
    fc.property(anySecret, fc.nat(5), fc.boolean(), (secret, before, isJson) => {
      const text = Buffer.from(`${'u'.repeat(before)}${isJson ? inJson(secret) : secret}!!!`).toString(encoding);

      const [head = '', tail = '', ...more] = new SecretMask([secret]).text(text).split('•••');

      expect(head.length).toBeLessThanOrEqual(Math.ceil((before * 4) / 3));
      expect(tail.replaceAll('=', '').length).toBeLessThanOrEqual(6);
      expect(more).toEqual([]);
    }),
  );
});

test.each(Object.entries(ESCAPED))(
  'a failure that cuts a secret as %s shows at most three letters',
  async (_, write) => {
    await fc.assert(
      fc.property(anySecret, fc.integer({ min: 120, max: 205 }), (secret, before) => {
        const answer = JSON.stringify({ token: '0'.repeat(before) + write(secret) });

        const { found } = new SecretMask([secret]).inside(compareBody('The answer', { token: 'other' }, answer));

        expect(found?.match(/[G-Z]/g)?.length ?? 0).toBeLessThan(4);
      }),
    );
  },
);

test.each([
  ['one part of a token', 'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxMjM0In0.c2lnbmF0dXJl', 'eyJzdWIiOiIxMjM0In0'],
  ['a value without its line end', 'hunter2\n', 'hunter2'],
  ['a field of a key file', '{"user":"ann","password":"hunter2"}', 'hunter2'],
  ['capital letters', 'correct-horse', 'CORRECT-HORSE'],
])('%s is masked', (_, secret, shown) => {
  expect(new SecretMask([secret]).text(`<${shown}>`)).toBe('<•••>');
});

test('a secret that contains another one is masked as a whole', () => {
  expect(new SecretMask(['admin', 'admin:pw']).text('admin:pw')).toBe('•••');
});

const step: StepOutcome = { name: 'a', subject: 'a', result: null, answer: null, checks: [] };

test('a variable whose value is a word of Jetlab does not spoil the result', () => {
  const result = { at: 'sent', tookMs: 1, node: null } as const;

  expect(maskedStep({ ...step, result }, new SecretMask(['sent'])).result).toEqual(result);
});

test('a binary answer is left out if it can have a secret', () => {
  const isKept = (bytes: Buffer) => {
    const payload = bytes.toString('base64');
    const result = { at: 'replied' as const, tookMs: 1, subject: 'a', headers: [], error: null, payload };
    const shown = maskedStep({ ...step, result }, new SecretMask(['hunter2'])).result;
    return shown?.at === 'replied' && shown.payload !== '';
  };
  const binary = (text: string) => Buffer.concat([Buffer.from([0xff]), Buffer.from(text)]);

  expect([binary('hunter2'), gzipSync('hunter2'), binary('other')].map(isKept)).toEqual([false, false, true]);
});
