import { expect, test } from 'vitest';
import { withPasted } from './pasted-subjects.ts';

test('puts the subjects of a pasted list into the field', () => {
  expect(withPasted('', 'orders.created\n- orders.paid\n')).toBe('orders.created, orders.paid');
  expect(withPasted('orders.', 'stock.a\nstock.b')).toBe('stock.a, stock.b');
  expect(withPasted('orders.', 'created\npaid')).toBe('orders.created, orders.paid');
  expect(withPasted('a.b', 'c.d\ne.f')).toBe('a.b, c.d, e.f');
});

test('leaves the paste of a single subject to the browser', () => {
  expect(withPasted('', 'orders.created')).toBeNull();
  expect(withPasted('', 'orders.created\n')).toBeNull();
});
