import { expect, test } from 'vitest';
import { parseDesign } from '../text/parse.ts';
import { aligned } from './follow-subjects.ts';
import { moveSubjects } from './move-subjects.ts';

function sideEffects(from: string, to: string, renamed: string): string[] {
  const { design } = parseDesign(`version: 1
name: shop
subjects: [{ subject: 'orders.{id}.paid' }, { subject: 'orders.{id}.sent' }]
streams: [{ name: ORDERS, subjects: ['orders.>'] }]
consumers: [{ stream: ORDERS, durable_name: billing, filter_subject: 'orders.*.paid' }]
mappings: [{ subject: '${from}', to: [{ subject: '${to}' }] }]
`);
  const renames = new Map([['orders.{id}.paid', aligned('orders.{id}.paid', renamed)]]);
  return moveSubjects(design, renames, 'Rename').sideEffects;
}

test.for([
  ['shop.*.*', 'orders.{{wildcard(1)}}.{{wildcard(2)}}'],
  ['shop.*.v1.*', 'orders.$2.$1'],
  ['shop.>', 'orders.>'],
])('a rename asks first if the mapping of %s cannot follow it', ([from = '', to = '']) => {
  expect(sideEffects(from, to, 'orders.{id}.settled')).toEqual([
    `The consumer billing of ORDERS would no longer get orders.{id}.paid through the mapping of ${from}.`,
  ]);
});

test.for(['orders.$1.paid', 'orders.$1.sent'])('a rename does not ask because of a mapping to %s', (to) => {
  expect(sideEffects('shop.*', to, 'orders.{id}.settled')).toEqual([]);
});
