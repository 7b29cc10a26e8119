import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { KeyTable } from './key-table.ts';
import { KeyTree } from './key-tree.ts';

function treeOf(keys: readonly string[], delimiter = '.') {
  const table = new KeyTable();
  const tree = new KeyTree(table, delimiter);
  for (const key of keys) put(table, tree, key);
  return { table, tree };
}

function put(table: KeyTable, tree: KeyTree, key: string, operation = 'p'): void {
  const id = table.add(key);
  const row = { revision: 1, time: 0, size: 0, operation: operation.charCodeAt(0) };
  if (id >= 0) {
    table.set(id, row, 0);
    tree.add(id);
    return;
  }
  const known = -1 - id;
  const wasLive = table.isLive(known);
  table.set(known, row, 0);
  if (wasLive !== table.isLive(known)) tree.turned(known, !wasLive);
}

const names = (tree: KeyTree) => tree.rows.map((row) => tree.nameOf(row));

test('keys are split at the delimiter, counted by branch, and open one level at a time', () => {
  const { tree } = treeOf([
    'vehicle.truck-2.route',
    'vehicle.truck-1.route',
    'vehicle.truck-1.driver',
    'depot',
    'policy.max',
  ]);

  expect(names(tree)).toEqual(['depot', 'policy', 'vehicle']);
  expect(tree.branchOf('vehicle')?.live).toBe(3);
  tree.toggle('vehicle', true);
  tree.toggle('vehicle.truck-1', true);
  expect(names(tree)).toEqual(['depot', 'policy', 'vehicle', 'truck-1', 'driver', 'route', 'truck-2']);
});

test('shows a key that is also a branch twice', () => {
  const { tree } = treeOf(['a', 'a.b']);

  expect(tree.rows.map((row) => typeof row)).toEqual(['number', 'object']);
});

test('hides deleted keys and empty branches, and shows them on request', () => {
  const { table, tree } = treeOf(['a.one', 'a.two', 'b.one']);
  put(table, tree, 'b.one', 'd');
  put(table, tree, 'a.two', 'g');

  expect(names(tree)).toEqual(['a']);
  expect(tree.branchOf('a')).toMatchObject({ live: 1, gone: 1 });
  tree.showGone(true);
  expect(names(tree)).toEqual(['a', 'b']);
  put(table, tree, 'b.one', 'p');
  tree.showGone(false);
  expect(names(tree)).toEqual(['a', 'b']);
});

test('sorts new keys into the tree', () => {
  const { table, tree } = treeOf(['b', 'd']);
  expect(names(tree)).toEqual(['b', 'd']);

  for (const key of ['c', 'a', 'e']) put(table, tree, key);

  expect(names(tree)).toEqual(['a', 'b', 'c', 'd', 'e']);
});

test('groups keys by another delimiter', () => {
  const { tree } = treeOf(['a/b.c', 'a/d'], '/');

  expect(names(tree)).toEqual(['a']);
  tree.reveal(0);
  expect(names(tree)).toEqual(['a', 'b.c', 'd']);
});

test('has the same counts and keys as a simple tree after any changes', async () => {
  const token = fc.constantFrom('a', 'b', 'c', 'aa');
  const key = fc.array(token, { minLength: 1, maxLength: 4 }).map((tokens) => tokens.join('.'));
  const step = fc.record({ key, operation: fc.constantFrom('p', 'p', 'd') });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const { table, tree } = treeOf([]);
      const state = new Map<string, string>();
      for (const { key: name, operation } of steps) {
        put(table, tree, name, operation);
        state.set(name, operation);
        expect(new Set(tree.rows).size).toBe(tree.rows.length);
      }
      const live = [...state].filter(([, operation]) => operation === 'p').map(([name]) => name);
      expect(tree.root.live).toBe(live.length);
      for (const name of live) tree.reveal(table.idOf(name));
      const shown = tree.rows.filter((row) => typeof row === 'number').map((id) => table.keyOf(id));
      expect(shown.toSorted()).toEqual(live.toSorted());
      const branches = tree.rows.filter((row) => typeof row !== 'number');
      for (const { path, live: count } of branches)
        expect(count).toBe(live.filter((name) => name.startsWith(`${path}.`)).length);
    }),
  );
});
