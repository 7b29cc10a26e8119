import { expect, test } from 'vitest';
import { gapsOf, read } from './testing/read-import.ts';

type Binding = Record<string, string>;

const asJson = (...bindings: Binding[]): string => JSON.stringify({ bindings });
const asTerraform = (...bindings: Binding[]): string =>
  bindings
    .flatMap((binding, at) => [
      `resource "rabbitmq_binding" "b${at}" {`,
      ...Object.entries(binding).map(([key, value]) => `${key} = "${value}"`),
      '}',
    ])
    .join('\n');
const FORMS = [
  ['JSON', asJson],
  ['Terraform', asTerraform],
] as const;
const SENT = { source: 'depot', routing_key: 'parcel.sent', destination: 'billing' };

test.each(FORMS)('%s: an exchange that is not in its subjects is named once', (_, write) => {
  expect(gapsOf(write(SENT, { ...SENT, routing_key: 'parcel.lost' }))).toBe(
    'Left out, line 1: Jetlab left out the name of the exchange depot, and took its keys as subjects.',
  );
});

test.each(FORMS)('%s: one key in two exchanges gives two subjects', (_, write) => {
  const { subjects } = read(write(SENT, { ...SENT, source: 'shop' })).design;

  expect(subjects.map(({ subject }) => subject)).toEqual(['depot.parcel.sent', 'shop.parcel.sent']);
});

test.each(FORMS)('%s: an exchange as the destination is named, and is no subscriber', (_, write) => {
  const text = write({ ...SENT, destination_type: 'exchange' });

  expect(read(text).design.subjects).toEqual([{ subject: 'parcel.sent' }]);
  expect(gapsOf(text)).toContain('exchange billing');
});

test.each(FORMS)('%s: the fanout exchange of the broker uses no key', (_, write) => {
  expect(gapsOf(write({ ...SENT, source: 'amq.fanout' }))).toContain('does not use the key');
});

test('a binding with an unknown key is left out', () => {
  const text = asTerraform(SENT, { ...SENT, routing_key: '${var.key}' });

  expect(read(text).design.subjects).toHaveLength(1);
  expect(gapsOf(text)).toContain('routing_key');
});

test.each(FORMS)('%s: a binding that is left out names its exchange', (_, write) => {
  expect(gapsOf(write(SENT, { ...SENT, source: 'shop', routing_key: '#.paid' }))).toContain('the exchange shop');
});
