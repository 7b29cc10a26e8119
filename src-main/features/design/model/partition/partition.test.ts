import { describe, expect, test } from 'vitest';
import { applyTransform, parseTransform } from '#basics/subject/transform/transform.ts';
import { emptyDesign, type Design } from '../document.ts';
import { applyChange } from '../edit/change.ts';
import { lintDesign } from '../lint/lint-session.ts';
import { parseDesign } from '../text/parse.ts';
import { printDesign } from '../text/print.ts';
import { keysOf } from './keyed-subjects.ts';
import { OrderLedger } from './order-ledger.ts';
import { priorityOf } from './priority.ts';
import { acceptPartitions, hasPartitions, proposePartitions, type PartitionChoices } from './propose.ts';

const shop: Design = {
  ...emptyDesign('shop'),
  placeholders: [
    { name: 'region', type: 'enum', values: ['eu', 'us'] },
    { name: 'orderId', type: 'uuid' },
  ],
  subjects: [
    { subject: 'orders.{region}.{orderId}.created', durability: 'loss-critical', rate: 200 },
    { subject: 'orders.{region}.{orderId}.paid', durability: 'loss-critical', rate: 100 },
  ],
  streams: [{ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3, max_age: 86_400e9 }],
  consumers: [{ stream: 'ORDERS', durable_name: 'billing', filter_subject: 'orders.*.*.paid', ack_policy: 'explicit' }],
};
const withSubjects = (...subjects: Design['subjects']): Design => ({
  ...shop,
  subjects: [...shop.subjects, ...subjects],
});
const accepted = (design: Design, choices: PartitionChoices) =>
  applyChange(design, acceptPartitions(design, proposePartitions(design, choices))).design;

describe('the proposal', () => {
  test('takes the key with most values, copies from the stream, and has room for twice the rate', () => {
    const plan = proposePartitions(shop, {});

    expect(keysOf(shop)).toEqual(['orderId', 'region']);
    expect(plan).toMatchObject({ key: 'orderId', way: 'source', partitions: 15, perSecond: 300, warnings: [] });
    expect(plan.rules).toEqual([
      { from: 'orders.*.*.>', to: 'by-order-id.{{partition(15,2)}}.orders.{{wildcard(1)}}.{{wildcard(2)}}.>' },
    ]);
    expect(plan.stream).toMatchObject({ name: 'ORDERS_BY_ORDER_ID', num_replicas: 3, max_age: 86_400e9 });
    expect(plan.mostPerSecond).toBeGreaterThan(600);
  });

  test('puts one key into one partition, wherever it stands in the subject', () => {
    const { rules } = proposePartitions(withSubjects({ subject: 'refunds.{orderId}' }), { partitions: 64 });
    const partitions = (subject: string) =>
      rules.flatMap(
        ({ from, to }) => applyTransform(parseTransform(from, to).transform!, subject)?.split('.')[1] ?? [],
      );

    for (const key of ['a', 'b-17', 'c3']) {
      expect(partitions(`refunds.${key}`)).toHaveLength(1);
      expect(partitions(`orders.eu.${key}.created`)).toEqual(partitions(`refunds.${key}`));
      expect(partitions(`orders.us.${key}.paid`)).toEqual(partitions(`refunds.${key}`));
    }
  });

  test('leaves requests alone', () => {
    const design = withSubjects({ subject: 'orders.{region}.{orderId}.get', kind: 'request' });

    expect(proposePartitions(design, {}).rules.map(({ from }) => from)).toEqual([
      'orders.*.*.created',
      'orders.*.*.paid',
    ]);
  });

  test.each<[PartitionChoices, string]>([
    [{ way: 'mapping' }, 'no longer reach ORDERS, or the consumers billing'],
    [{ key: '{region}' }, '{region} has 2 values, so only 2 of 15 partitions'],
    [{ partitions: 3 }, 'will fall behind: 300 msg/s arrive, and they can do 136'],
    [{ partitions: 30, workers: 32 }, '2 of them can only stand by'],
  ])('warns for %j', (choices, words) => {
    expect(proposePartitions(shop, choices).warnings.join(' ')).toContain(words);
  });

  test.each<[Design, PartitionChoices, string]>([
    [shop, { key: 'sku' }, 'These can be the key: orderId, region'],
    [emptyDesign('none'), {}, 'has a placeholder'],
    [{ ...shop, streams: [{ ...shop.streams[0]!, retention: 'workqueue' }] }, { way: 'source' }, 'cannot be copied'],
    [withSubjects({ subject: 'orders.{orderId}.{region}.paid' }), {}, 'overlap'],
    [{ ...shop, mappings: [{ subject: 'orders.>', to: [{ subject: 'o.>' }] }] }, { way: 'mapping' }, 'already maps'],
    [{ ...emptyDesign('any'), subjects: [{ subject: '{a}.{b}' }] }, {}, 'requests of JetStream'],
  ])('refuses what cannot work (%#)', (design, choices, words) => {
    expect(() => proposePartitions(design, choices)).toThrow(words);
  });

  test.each([
    ['source', shop],
    ['mapping', { ...shop, streams: [], consumers: [] }],
  ] as const)('as a %s gives a design without violations, which a second plan replaces', (way, design) => {
    const first = parseDesign(printDesign(accepted(design as Design, { way, partitions: 12 }))).design!;
    const second = accepted(first, { partitions: 6 });

    expect(lintDesign(first).map(({ text }) => text)).toEqual([]);
    expect(hasPartitions(first, proposePartitions(first, {}))).toBe(true);
    expect(hasPartitions(first, proposePartitions(first, { partitions: 6 }))).toBe(false);
    expect(second).toEqual(accepted(design as Design, { way, partitions: 6 }));
  });
});

test('each partition has one owner, and the partitions of a dead worker go to different ones', () => {
  const holder = (partition: number, alive: number[]) =>
    alive.toSorted((a, b) => priorityOf(partition, a, 4) - priorityOf(partition, b, 4))[0];
  const partitions = Array.from({ length: 12 }, (_, at) => at);

  expect(partitions.map((partition) => holder(partition, [0, 1, 2, 3]))).toEqual(
    partitions.map((partition) => partition % 4),
  );
  expect(new Set([1, 5, 9].map((item) => holder(item, [0, 2, 3]))).size).toBe(3);
  expect(priorityOf(0, 40, 64)).toBe(9);
});

test.each([
  [[1, 2, 3], 'held', null],
  [[1, 2, 2, 3], 'held', null],
  [[1, 2], 'unproved', null],
  [[], 'unproved', null],
  [[1, 3, 2], 'broken', { number: 3, expected: 2 }],
  [[1, 2, 3, 2], 'broken', { number: 2, expected: 4 }],
])('the ledger judges %j of three messages as %s', (numbers, verdict, first) => {
  const ledger = new OrderLedger(['a']);
  ledger.published('a', 3);

  for (const number of numbers) ledger.finished({ key: 'a', number, partition: 0, sequence: number, member: 0 });

  expect({ verdict: ledger.verdict, first: ledger.first }).toMatchObject({ verdict, first });
});
