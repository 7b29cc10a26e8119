import { expect, test } from 'vitest';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { discover } from './discover.ts';
import { SeenTree } from './traffic/seen-tree.ts';

const nothing: LiveAssets = { streams: [], consumers: [], mappings: [], roles: [], silent: [], messages: {} };
function seen(subjects: string[]) {
  const tree = new SeenTree();
  for (const subject of subjects) tree.add(subject, { messages: 2, bytes: 200 });
  return { tree, seconds: 1 };
}

test('turns numbers, ids and dates into typed placeholders and keeps words', () => {
  const uuid = (n: number): string => `3f0c6b1e-8a52-4d0e-9a35-0d1d5c4f7a1${n}`;
  const { design, inferences } = discover(
    {
      ...nothing,
      streams: [
        { name: 'O', subjects: ['orders.>'] },
        { name: 'KV_x', subjects: ['$KV.x.>'] },
      ],
    },
    seen([
      ...[1, 2].flatMap((n) => [`orders.${uuid(n)}.created`, `orders.${uuid(n)}.paid`]),
      'sensors.1.t',
      'sensors.2.t',
      'days.2026-01-01.sum',
      'days.2026-01-02.sum',
    ]),
    'x',
  );

  expect(design.subjects).toEqual([
    { subject: 'orders.{orderId}.created', rate: 4, size: 100, durability: 'loss-critical' },
    { subject: 'orders.{orderId}.paid', rate: 4, size: 100, durability: 'loss-critical' },
    { subject: 'sensors.{sensorId}.t', rate: 4, size: 100, durability: 'loss-tolerant' },
    { subject: 'days.{dayDate}.sum', rate: 4, size: 100, durability: 'loss-tolerant' },
  ]);
  expect(inferences.map((inference) => [inference.name, inference.type, inference.distinct])).toEqual([
    ['orderId', 'uuid', 2],
    ['sensorId', 'integer', 2],
    ['dayDate', 'date', 2],
  ]);
  expect(design.streams.map((stream) => stream.name)).toEqual(['O']);
});

test('turns sibling tokens into one placeholder only if the same tokens follow them', () => {
  const { design } = discover(
    nothing,
    seen([
      'orders.eu.created',
      'orders.eu.paid',
      'orders.us.created',
      'orders.us.paid',
      'fleet.trip.ended',
      'fleet.cmd.stop',
    ]),
    'x',
  );

  expect(design.subjects.map((subject) => subject.subject)).toEqual([
    'orders.{orderName}.created',
    'orders.{orderName}.paid',
    'fleet.trip.ended',
    'fleet.cmd.stop',
  ]);
  expect(design.placeholders[0]).toEqual({ name: 'orderName', type: 'enum', values: ['eu', 'us'] });
});

test('turns many sibling words into one placeholder', () => {
  const words = Array.from(
    { length: 40 },
    (_, i) => `stock.${String.fromCharCode(97 + (i % 26))}${String.fromCharCode(97 + Math.floor(i / 26))}x.level`,
  );

  expect(discover(nothing, seen(words), 'x').design.subjects.map((subject) => subject.subject)).toEqual([
    'stock.{stockId}.level',
  ]);
});
