import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const table = (cell: string): string => `| Subject | Publisher |\n|---|---|\n| ${cell} | pay |\n`;
const subjectsOf = (cell: string): string[] => read(table(cell)).design.subjects.map(({ subject }) => subject);

test.each([
  ['`pay.v1`.*', 'pay.v1.*'],
  ['`pay.refund`.{tenant}', 'pay.refund.{tenant}'],
  ['{env}.`pay.audit`', '{env}.pay.audit'],
  ['`pay`.>', 'pay.>'],
  ['**`pay.new`**', 'pay.new'],
  ['`pay.new`.', 'pay.new'],
])('the cell %s is the subject %s', (cell, subject) => {
  expect(subjectsOf(cell)).toEqual(subjectsOf(`\`${subject}\``));
  expect(gapsOf(table(cell))).toBe(gapsOf(table(`\`${subject}\``)));
});

test.each([
  ['`pay.old` (removed in v2)', 'removed in v2'],
  ['all of `pay.ok`', 'all of'],
  ['`pay.created`, `updated`', 'takes updated as written'],
])('the account of the cell %s says %j', (cell, said) => {
  expect(gapsOf(table(cell))).toContain(said);
});

test('what only separates names is not named', () => {
  expect(gapsOf(table('`pay.a`, `pay.b`<br>`pay.c` and `pay.d`'))).toBe('');
});
