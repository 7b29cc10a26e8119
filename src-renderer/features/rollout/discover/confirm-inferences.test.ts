import { expect, test } from 'vitest';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { confirmInferences } from './confirm-inferences.ts';

const design: Design = {
  ...emptyDesign('found'),
  placeholders: [
    { name: 'region', type: 'enum', values: ['eu', 'us'] },
    { name: 'id', type: 'uuid' },
  ],
  subjects: [{ subject: 'orders.{region}.{id}', rate: 10 }, { subject: 'plain.one' }],
};
const inferences = [
  { path: 'orders.*', name: 'region', type: 'enum' as const, values: ['eu', 'us'], distinct: 2, because: '' },
  { path: 'orders.*.*', name: 'id', type: 'uuid' as const, values: ['x'], distinct: 400, because: '' },
];

test('keeps a confirmed placeholder under the name that the user gave it', () => {
  const next = confirmInferences(design, inferences, { names: { id: 'orderId' }, literal: new Set() });

  expect(next.subjects[0]?.subject).toBe('orders.{region}.{orderId}');
  expect(next.placeholders.map((placeholder) => placeholder.name)).toEqual(['region', 'orderId']);
});

test('replaces a rejected placeholder with a subject for each value, and divides the rate', () => {
  const next = confirmInferences(design, inferences, { names: {}, literal: new Set(['region']) });

  expect(next.subjects).toEqual([
    { subject: 'orders.eu.{id}', rate: 5 },
    { subject: 'orders.us.{id}', rate: 5 },
    { subject: 'plain.one' },
  ]);
  expect(next.placeholders.map((placeholder) => placeholder.name)).toEqual(['id']);
});

test('ignores an invalid placeholder name or one in use', () => {
  const next = confirmInferences(design, inferences, { names: { id: 'region', region: 'a.b' }, literal: new Set() });

  expect(next.subjects[0]?.subject).toBe('orders.{region}.{id}');
});
