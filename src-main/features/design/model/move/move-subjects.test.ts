import { expect, test } from 'vitest';
import { applyChange } from '../edit/change.ts';
import { parseDesign } from '../text/parse.ts';
import { insertToken } from './branches.ts';
import { aligned } from './follow-subjects.ts';
import { moveSubjects } from './move-subjects.ts';

test('a move asks before it makes two streams overlap, also if they already overlap elsewhere', () => {
  const { design } = parseDesign(`version: 1
name: shop
placeholders: [{ name: region, values: [us, asia] }]
subjects: [{ subject: payments.mail.captured }, { subject: payments.card.captured }]
streams:
  - { name: ORDERS, subjects: ['returns.eu.>', '*.sales.done'] }
  - { name: PAY, subjects: ['payments.>'] }
`);
  const renamed = aligned('payments.mail.captured', 'returns.{region}.mail.captured');

  const { sideEffects } = moveSubjects(design, new Map([['payments.mail.captured', renamed]]), 'Move');

  expect(sideEffects).not.toEqual([]);
});

test('an inserted token keeps a message stored that a stream selects by several values', () => {
  const { design } = parseDesign(`version: 1
name: shop
placeholders:
  - { name: region, type: enum, values: [eu, us] }
  - { name: kind, type: enum, values: [paid, cancelled] }
  - { name: tenant, type: string }
  - { name: id, type: string }
subjects: [{ subject: 'orders.{tenant}.{region}.{id}.{kind}' }]
streams: [{ name: ORDERS, subjects: [orders.k1.us.k1.cancelled, returns.eu] }]
`);

  const move = insertToken(design, 'orders.{tenant}', 'v2');

  expect(move.sideEffects).toEqual([]);
  expect(applyChange(design, move).design.streams[0]?.subjects).toContain('orders.v2.k1.us.k1.cancelled');
});
