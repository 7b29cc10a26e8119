import { expect, test } from 'vitest';
import { applyChange } from '../edit/change.ts';
import { parseDesign } from '../text/parse.ts';
import { aligned, renameSubjects } from './follow-subjects.ts';

const { design } = parseDesign(`version: 1
name: shop
subjects: [{ subject: 'orders.{id}.paid' }, { subject: 'orders.{id}.sent' }]
roles: [{ name: till, publish: { allow: ['orders.>'] } }]
`);

function allowedAfter(...names: string[]) {
  const renames = new Map(names.map((name) => [name, aligned(name, name.replace('orders', 'billing'))]));
  const before = design ?? expect.unreachable();
  return applyChange(before, renameSubjects(before, renames, 'Rename')).design.roles[0]?.publish?.allow;
}

test('a role gains a renamed subject, and a whole branch only in place of its old one', () => {
  expect(allowedAfter('orders.{id}.paid')).toEqual(['orders.>', 'billing.*.paid']);
  expect(allowedAfter('orders.{id}.paid', 'orders.{id}.sent')).toEqual(['billing.>']);
});
