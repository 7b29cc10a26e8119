import { expect, test } from 'vitest';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { discover } from '../discover.ts';
import { fieldLines, PayloadShape } from './payload-shape.ts';
import { SeenTree } from './seen-tree.ts';

const nothing: LiveAssets = { streams: [], consumers: [], mappings: [], roles: [], silent: [], messages: {} };

test('keeps a million ids as one branch, and each word as its own', () => {
  const tree = new SeenTree();
  for (let id = 0; id < 20_000; id += 1) {
    tree.add(`orders.${id}.created`, { bytes: 10 });
    if (id % 2 === 0) tree.add(`orders.${id}.paid`, { bytes: 30 });
  }
  tree.add('stock.level');

  const { design, inferences } = discover(nothing, { tree, seconds: 100 }, 'x');

  expect(tree.left).toBe(0);
  expect(design.subjects.map(({ subject, rate, size }) => [subject, rate, size])).toEqual([
    ['orders.{orderId}.created', 200, 10],
    ['orders.{orderId}.paid', 100, 30],
    ['stock.level', 0.01, undefined],
  ]);
  expect(inferences).toMatchObject([{ name: 'orderId', type: 'integer', distinct: 1_000 }]);
});

test('counts messages for which it has no space', () => {
  const tree = new SeenTree();
  for (let a = 0; a < 190; a += 1) for (let b = 0; b < 190; b += 1) for (const c of 'xy') tree.add(`t.${a}.${b}.${c}`);

  expect(tree.left).toBeGreaterThan(0);
});

test('describes payloads by their fields, without a value', () => {
  const shape = new PayloadShape();
  for (const text of [
    '{"id":12345678901234567890,"to":{"city":"Bern"},"items":[{"sku":"a"}]}',
    '{"id":2,"to":{"city":null},"items":[],"note":"x"}',
  ]) {
    shape.add(text);
  }

  expect(shape.form).toBe('JSON');
  expect(fieldLines(shape.schema ?? {})).toEqual([
    'id: integer',
    'to.city: string or null',
    'items[].sku: string',
    'note: string, sometimes',
  ]);
  expect(JSON.stringify(shape.schema)).not.toContain('Bern');
  shape.add('hello');
  expect([shape.form, shape.schema]).toEqual(['JSON, text', null]);
});

test('an object whose keys are data has no fields', () => {
  const shape = new PayloadShape();
  for (let id = 0; id < 60; id += 1) shape.add(`{"customer-${id}":1}`);

  expect(shape.schema).toEqual({ type: 'object' });
});
