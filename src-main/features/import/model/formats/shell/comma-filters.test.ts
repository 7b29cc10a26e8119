import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const script = (filters: string): string =>
  `nats stream add ORDERS --subjects "orders.a,orders.b" --defaults\nnats consumer add ORDERS billing --pull ${filters} --defaults\n`;

test.each(['--filter "orders.a,orders.b"', '--filter=orders.a,orders.b'])('%s is assumed to be a list', (filter) => {
  expect(read(script(filter)).design.consumers).toMatchObject([{ filter_subjects: ['orders.a', 'orders.b'] }]);
  expect(gapsOf(script(filter))).toMatch(/Assumed, line 2: .*orders\.a,orders\.b.*one literal filter/);
});

test('a repeated --filter needs no remark', () => {
  expect(gapsOf(script('--filter orders.a --filter orders.b'))).not.toContain('literal filter');
});
