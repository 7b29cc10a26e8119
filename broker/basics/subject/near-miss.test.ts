import { expect, test } from 'vitest';
import { isSlip } from './near-miss.ts';

test.each([
  ['orders.new', 'order.>'],
  ['order.new', 'orders.new'],
  ['Orders.new', 'orders.*'],
  ['orders_new', 'orders.new'],
  ['oredrs.new', 'orders.new'],
  ['shop.piad', 'shop.paid'],
  ['shop.payed', 'shop.paid'],
  ['orders.eu.new', 'orders.*'],
  ['orders', 'orders.*'],
])('%s misses %s by a slip', (subject, pattern) => expect(isSlip(subject, pattern)).toBe(true));

test.each([
  ['orders.eu', 'orders.us'],
  ['orders.1', 'orders.2'],
  ['orders.created', 'orders.cancelled'],
  ['orders.deleted', 'orders.delayed'],
  ['payments.new', 'orders.>'],
  ['payments.new', 'orders.new'],
  ['orders.new', 'orders.>'],
  ['a.b', 'c.b'],
  ['orders.a.b.c', 'orders.*'],
])('%s has another meaning than %s, or matches it', (subject, pattern) => expect(isSlip(subject, pattern)).toBe(false));
