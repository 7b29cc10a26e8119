import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { EXPORTS, type ExportFormat } from '#features/design/model/export/index.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { importDesign } from './index.ts';

const word = fc.constantFrom('till', 'stock', 'mail', 'web-app', 'Ärzte');
const sentence = fc.constantFrom('A customer paid', 'Sent | kept', 'For <id>, at 5 %', 'One');
const maybe = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> => fc.option(value, { nil: undefined });
const schema = fc.oneof(
  fc.constant('Payload'),
  fc.boolean(),
  fc.constant({ type: 'object', properties: { id: { type: 'string' } } }),
);
const subscriber = fc.oneof(word, fc.record({ name: word, queue: fc.constantFrom('q', 'workers') }));
/** Drops the fields that are `undefined`, as writing the value to a file would. */
const plain = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

const planned = fc
  .record({
    purpose: maybe(sentence),
    kind: maybe(fc.constantFrom('event' as const, 'command' as const, 'request' as const, 'state' as const)),
    durability: maybe(fc.constantFrom('loss-critical' as const, 'loss-tolerant' as const)),
    rate: maybe(fc.constantFrom(0.5, 24, 1200)),
    size: maybe(fc.constantFrom(80, 620)),
    owner: maybe(word),
    publishers: maybe(fc.uniqueArray(word, { minLength: 1, maxLength: 2 })),
    subscribers: maybe(
      fc.uniqueArray(subscriber, { minLength: 1, maxLength: 3, selector: (one) => JSON.stringify(one) }),
    ),
    schema: maybe(schema),
    example: maybe(fc.constantFrom<unknown>({ id: 'x' }, 'text', 5, [1])),
  })
  .map(plain);

const SUBJECTS = [
  'orders.{region}.paid',
  'orders.{id}',
  'stock.*.moved',
  'stock.>',
  'audit',
  '{id}.{region}',
  'a-b.C_d',
];
const designs: fc.Arbitrary<Design> = fc
  .record({
    subjects: fc
      .uniqueArray(fc.tuple(fc.constantFrom(...SUBJECTS), planned), { minLength: 1, selector: ([subject]) => subject })
      .map((all) => all.map(([subject, facts]) => ({ subject, ...facts }))),
    description: maybe(fc.constant('Our shop.')),
    limits: maybe(fc.constant({ max_payload: 1_000 })),
    streams: fc.subarray<Design['streams'][number]>([
      { name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3, max_age: 86_400e9 },
      { name: 'STOCK', subjects: ['stock.*.moved', 'audit'], retention: 'workqueue', storage: 'memory' },
      { name: 'COPY', mirror: { name: 'ORDERS' }, description: 'copies "all"' },
    ]),
    consumers: fc.subarray<Design['consumers'][number]>([
      {
        stream: 'ORDERS',
        durable_name: 'billing',
        filter_subject: 'orders.*.paid',
        ack_policy: 'explicit',
        max_deliver: 5,
      },
      { stream: 'ORDERS', durable_name: 'mail', filter_subjects: ['orders.a', 'orders.b'], ack_policy: 'explicit' },
      { stream: 'STOCK', durable_name: 'all', ack_policy: 'explicit', ack_wait: 60e9 },
    ]),
    mappings: fc.subarray<Design['mappings'][number]>([
      { subject: 'shop.*.*', to: [{ subject: 'orders.{{wildcard(1)}}' }] },
      {
        subject: 'old',
        to: [
          { subject: 'a', weight: 40 },
          { subject: 'b', weight: 60 },
        ],
      },
    ]),
    roles: fc.subarray<Design['roles'][number]>([
      { name: 'till', publish: { allow: ['orders.>'], deny: ['orders.x'] }, subscribe: { allow: ['_INBOX.>'] } },
      { name: 'mail', subscribe: { allow: ['orders.* workers'] } },
    ]),
    notes: fc.subarray([{ on: 'orders', text: 'Ask the team.' }]),
  })
  .map((parts) => ({
    ...emptyDesign('shop'),
    ...plain(parts),
    placeholders: [
      { name: 'region', type: 'enum' as const, values: ['eu', 'us'] },
      { name: 'id', type: 'pattern' as const, pattern: 'x[0-9]+', examples: ['x1'], distinct: 20 },
    ],
    schemas: [{ name: 'Payload', schema: { type: 'object' } }],
  }));

const again = (text: string): Design => {
  const { imported, fault } = importDesign(text, 'shop');
  if (imported === null) throw new Error(fault);
  return imported.design;
};
const each = (check: (design: Design) => void): void =>
  fc.assert(fc.property(designs, check), { seed: 18, numRuns: caseCount(60) });

test('the design and its AsyncAPI export read back as the same design', () => {
  each((design) => {
    expect(printDesign(again(printDesign(design)))).toBe(printDesign(design));
    expect(printDesign(again(EXPORTS.asyncapi.text(design)))).toBe(printDesign(design));
  });
});

/** For each export format that the next test imports again, the parts of a design that the format contains. */
const PARTS = {
  nack: ['streams', 'consumers'],
  terraform: ['streams', 'consumers'],
  'nats-cli': ['streams', 'consumers'],
  'server-conf': ['mappings', 'roles'],
  markdown: ['subjects', 'placeholders', 'streams', 'consumers', 'mappings', 'roles', 'description'],
} as const satisfies Partial<Record<ExportFormat, readonly (keyof Design)[]>>;

test.each(Object.keys(PARTS) as (keyof typeof PARTS)[])('the export %s reads back as the same text', (format) => {
  each((design) => {
    const text = EXPORTS[format].text(design);
    const hasParts = PARTS[format].some((part) => (design[part] as readonly unknown[] | undefined)?.length);
    if (!hasParts) return;
    const read = again(text);
    const parts = Object.fromEntries(PARTS[format].map((part) => [part, read[part]]));

    expect(EXPORTS[format].text({ ...design, ...parts })).toBe(text);
  });
});
