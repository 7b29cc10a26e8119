import { expect, test } from 'vitest';
import { importDesign } from '../index.ts';
import { accountOf } from '../remarks/account.ts';

test.each([
  ['const SubjectPaid = "orders.paid"', ['not-parsed']],
  ['nats:\n  subjects: [orders.paid]', ['by-keys']],
  ['topics: [orders.paid]', []],
])('the import of %j says whether it has to guess what the file means', (text, expected) => {
  const { imported } = importDesign(text, 'file');
  const account = imported && accountOf(imported);

  expect(account?.filter(({ kind }) => kind === 'assumed').map(({ code }) => code)).toEqual(expected);
});
