import { expect, test } from 'vitest';
import { hasGaps } from '#features/import/model/remarks/account.ts';
import { read } from '#features/import/model/testing/read-import.ts';
import { parseDesign } from './parse.ts';

const ROUNDED = 'The number 1234567890123456789 is too long for a design, which has it as 1234567890123456800';

const DESIGN = `version: 1
name: shop
subjects:
  - { subject: a.b, example: { id: 1234567890123456789, text: '1234567890123456789' } }
streams:
  - { name: A, subjects: [a.b], max_age: 31536000000000000, metadata: { id: 9007199254740993 } }
`;

const ASYNC_API = `asyncapi: 2.6.0
info: { title: shop }
channels:
  a.b: { subscribe: { message: { payload: { type: integer, const: 1234567890123456789 } } } }
`;

test('a design warns of a number that it rounds, and of no other long one', () => {
  expect(parseDesign(DESIGN).problems).toMatchObject([{ line: 4, severity: 'warning', text: ROUNDED }]);
});

test.each([
  ['a design', DESIGN],
  ['AsyncAPI', ASYNC_API],
])('the import of %s names a number that it rounds', (_, text) => {
  const account = read(text).account;

  expect(account.filter(({ kind, line }) => kind === 'assumed' && line === 4)).toMatchObject([
    { line: 4, text: `${ROUNDED}.` },
  ]);
  expect(hasGaps(account)).toBe(true);
});
