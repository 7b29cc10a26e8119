import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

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

const EVENTS = [
  { name: 'events', vhost: 'shop', type: 'topic' },
  { name: 'events', vhost: 'logs', type: 'fanout' },
];
const OF_EVENTS = [
  { source: 'events', vhost: 'shop', routing_key: 'order.created', destination: 'billing' },
  { source: 'events', vhost: 'logs', routing_key: 'not.used', destination: 'all' },
];
const exchangesInTerraform = (exchanges: typeof EVENTS): string =>
  exchanges
    .map(
      ({ name, vhost, type }) =>
        `resource "rabbitmq_exchange" "${type}" {\nname = "${name}"\nvhost = "${vhost}"\nsettings {\ntype = "${type}"\n}\n}\n`,
    )
    .join('');

test.each([[EVENTS], [EVENTS.toReversed()]])(
  'an exchange has the type that it has in its virtual host',
  (exchanges) => {
    for (const text of [
      JSON.stringify({ exchanges, bindings: OF_EVENTS }),
      exchangesInTerraform(exchanges) + asTerraform(...OF_EVENTS),
    ])
      expect(read(text).design.subjects).toEqual([
        { subject: 'order.created', subscribers: ['billing'] },
        { subject: 'events', subscribers: ['all'] },
      ]);
  },
);

test('a binding in another virtual host does not bind a queue or an exchange', () => {
  const queues = ['shop', 'logs'].map((vhost) => ({ name: 'billing', vhost }));
  const gaps = gapsOf(JSON.stringify({ exchanges: EVENTS, queues, bindings: OF_EVENTS.slice(0, 1) }));

  expect(gaps.match(/(?:queue|exchange) [\w ]+(?=\. Jetlab finds no binding of it)/g)).toEqual([
    'queue billing in logs',
    'exchange events in logs',
  ]);
});

test('the type is assumed if a binding does not say which of two exchanges it means', () => {
  expect(gapsOf(JSON.stringify({ exchanges: EVENTS, bindings: [{ ...SENT, source: 'events' }] }))).toContain(
    'Jetlab cannot tell which exchange events the binding means. It takes the topic exchange.',
  );
});
