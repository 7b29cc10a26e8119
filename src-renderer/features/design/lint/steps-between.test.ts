import { expect, test } from 'vitest';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { renameToken } from '#features/design/model/move/branches.ts';
import { stepsBetween } from './steps-between.ts';

const shop: Design = {
  ...emptyDesign('shop'),
  subjects: ['a.b', 'orders.x', 'orders.y', 'c.d'].map((subject) => ({ subject })),
  streams: [{ name: 'ORDERS', subjects: ['orders.>'] }],
};

test('finds the steps that turn one design into another', () => {
  const after = applyChange({ ...shop, description: 'old' }, renameToken(shop, 'orders', 'sales')).design;
  const steps = stepsBetween({ ...shop, description: 'old' }, after);

  expect(applyChange(structuredClone({ ...shop, description: 'old' }), { title: '', steps }).design).toEqual(after);
});

test('creates steps only for entries that differ', () => {
  const after = applyChange(shop, renameToken(shop, 'orders', 'sales')).design;

  expect(stepsBetween(shop, after)).toMatchObject([
    { list: 'subjects', at: 1, remove: 2, insert: [{ subject: 'sales.x' }, { subject: 'sales.y' }] },
    { list: 'streams', at: 0, remove: 1 },
  ]);
  expect(stepsBetween(shop, shop)).toEqual([]);
});

test('creates a step for a removed field', () => {
  const { description: _, ...without } = { ...shop, description: 'x' };

  expect(stepsBetween({ ...shop, description: 'x' }, without as Design)).toEqual([
    { field: 'description', value: undefined },
  ]);
});
