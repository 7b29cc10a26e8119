import { expect, test } from 'vitest';
import { importDesign } from '../index.ts';

test.each([
  ['const SubjectPaid = "orders.paid"', [expect.stringContaining('does not parse the program')]],
  ['nats:\n  subjects: [orders.paid]', [expect.stringContaining('has no schema of this file')]],
  ['topics: [orders.paid]', []],
])('the import of %j says whether it has to guess what the file means', (text, expected) => {
  const remarks = importDesign(text, 'file').imported?.remarks;

  expect(remarks?.filter(({ kind }) => kind === 'assumed').map((remark) => remark.text)).toEqual(expected);
});
