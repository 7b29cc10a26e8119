import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import { emptyDesign, type Design } from '../document.ts';
import { insertToken, mergeBranches, moveBranch, removeToken, renameToken, splitBranch } from '../move/branches.ts';
import { subjectsUnder, tokenTreeOf } from '../tree/token-tree.ts';
import { duplicateBranch, removeBranch, spreadPlaceholder } from './branches.ts';
import { applyChange, changeBetween, type Change } from './change.ts';
import { addItem, addSubjects, removeItem, removeSubjects, setField, updateItem, updateSubjects } from './items.ts';

const shop: Design = {
  ...emptyDesign('shop'),
  placeholders: [{ name: 'region', type: 'enum', values: ['eu', 'us'] }],
  subjects: ['orders.{region}.created', 'orders.{region}.paid', 'orders.cancelled', 'fleet.position'].map(
    (subject) => ({ subject, rate: 10 }),
  ),
  streams: [{ name: 'ORDERS', subjects: ['orders.>'] }],
  consumers: [{ stream: 'ORDERS', durable_name: 'billing', filter_subject: 'orders.*.paid' }],
  mappings: [{ subject: 'orders.old', to: [{ subject: 'orders.cancelled' }] }],
  roles: [{ name: 'shop', subscribe: { allow: ['orders.> workers', '_INBOX.>'] } }],
};

const after = (change: Change, context = shop): string[] =>
  applyChange(context, change).design.subjects.map((subject) => subject.subject);

describe('edits of branches', () => {
  test('renaming a token also renames it in streams, consumers, mappings and roles', () => {
    const { design } = applyChange(shop, renameToken(shop, 'orders', 'sales'));

    expect(design.subjects.map((subject) => subject.subject)).toEqual([
      'sales.{region}.created',
      'sales.{region}.paid',
      'sales.cancelled',
      'fleet.position',
    ]);
    expect(design.streams[0]?.subjects).toEqual(['sales.>']);
    expect(design.consumers[0]?.filter_subject).toBe('sales.*.paid');
    expect(design.mappings[0]).toEqual({ subject: 'sales.old', to: [{ subject: 'sales.cancelled' }] });
    expect(design.roles[0]?.subscribe?.allow).toEqual(['sales.> workers', '_INBOX.>']);
  });

  test('moves, copies, removes and splits branches, and inserts and removes tokens', () => {
    expect(after(moveBranch(shop, 'fleet', 'orders'))).toContain('orders.fleet.position');
    expect(after(moveBranch(shop, 'orders', 'orders.{region}'))).toEqual(after({ title: '', steps: [] }));
    expect(after(duplicateBranch(shop, 'orders.{region}', 'archive'))).toEqual([
      'orders.{region}.created',
      'orders.{region}.paid',
      'orders.archive.created',
      'orders.archive.paid',
      'orders.cancelled',
      'fleet.position',
    ]);
    expect(after(removeBranch(shop, 'orders.{region}'))).toEqual(['orders.cancelled', 'fleet.position']);
    expect(after(splitBranch(shop, 'orders', ['cancelled'], 'refunds'))).toContain('refunds.cancelled');
    expect(after(insertToken(shop, 'fleet.position', '{vehicle}'))).toContain('fleet.{vehicle}.position');
    expect(after(removeToken(shop, 'orders.{region}'))).toEqual([
      'orders.created',
      'orders.paid',
      'orders.cancelled',
      'fleet.position',
    ]);
  });

  test('splits a placeholder into its values and merges them again', () => {
    const spread = applyChange(shop, spreadPlaceholder(shop, 'orders.{region}')).design;
    expect(spread.subjects.slice(0, 2)).toEqual([
      { subject: 'orders.eu.created', rate: 5 },
      { subject: 'orders.us.created', rate: 5 },
    ]);

    const merged = applyChange(spread, mergeBranches(spread, ['orders.eu', 'orders.us'], '{place}')).design;

    expect(merged.subjects.map((subject) => subject.subject).slice(0, 2)).toEqual([
      'orders.{place}.created',
      'orders.{place}.paid',
    ]);
    expect(merged.placeholders[1]).toEqual({ name: 'place', type: 'enum', values: ['eu', 'us'] });
  });

  test('merges subjects that a rename makes equal', () => {
    expect(after(renameToken(shop, 'orders.{region}.paid', 'created'))).toEqual([
      'orders.{region}.created',
      'orders.cancelled',
      'fleet.position',
    ]);
  });

  test('adds a subject next to related ones and adds its placeholder', () => {
    const { design } = applyChange(shop, addSubjects(shop, [{ subject: 'orders.{region}.{id}.sent' }]));

    expect(design.subjects[2]?.subject).toBe('orders.{region}.{id}.sent');
    expect(design.placeholders.at(-1)).toEqual({ name: 'id', type: 'string' });
  });
});

const anyChange = (design: Design): fc.Arbitrary<Change> => {
  const paths = tokenTreeOf(design.subjects).nodes.map((node) => node.path);
  const path = fc.constantFrom(...(paths.length > 0 ? paths : ['a']));
  const token = fc.constantFrom('x', 'orders', '{region}', '{n}', 'paid');
  const index = fc.nat({ max: Math.max(0, design.subjects.length - 1) });
  return fc.oneof(
    fc.tuple(path, token).map(([p, t]) => renameToken(design, p, t)),
    fc.tuple(path, path).map(([p, t]) => moveBranch(design, p, t)),
    fc.tuple(path, token).map(([p, t]) => duplicateBranch(design, p, t)),
    path.map((p) => removeBranch(design, p)),
    fc.tuple(path, token, token).map(([p, c, t]) => splitBranch(design, p, [c], t)),
    path.map((p) => spreadPlaceholder(design, p)),
    fc.tuple(path, path, token).map(([p, q, t]) => mergeBranches(design, [p, q], t)),
    fc.tuple(path, token).map(([p, t]) => insertToken(design, p, t)),
    path.map((p) => removeToken(design, p)),
    fc.tuple(index, index).map(([a, b]) => removeSubjects(design, [a, b])),
    index.map((at) => updateSubjects(design, [at], { rate: 5, owner: 'me' })),
    fc.constant(removeItem(design, 'streams', 0)),
    fc.constant(addItem(design, 'streams', { name: 'NEW' })),
    fc.constant(updateItem(design, 'streams', 0, { subjects: ['x'] })),
    fc.constant(setField('limits', { max_payload: 5 })),
  );
};

describe('undo', () => {
  test('undoing any series of changes restores the original design', async () => {
    await fc.assert(
      fc.property(fc.iterator(fc.nat()), async (seeds) => {
        let design = shop;
        const back: Change[] = [];
        for (let i = 0; i < 8; i += 1) {
          const [change] = await fc.sample(anyChange(design), { numRuns: 1, seed: seeds.next().value as number });
          const done = applyChange(design, change as Change);
          design = done.design;
          back.push(done.inverse);
        }
        for (const change of back.toReversed()) design = applyChange(design, change).design;

        expect(design).toEqual(shop);
      }),
      { numRuns: caseCount(100) },
    );
  });

  test('the change between two designs turns the first into the second', async () => {
    await fc.assert(
      fc.property(fc.nat(), async (seed) => {
        const [change] = await fc.sample(anyChange(shop), { numRuns: 1, seed });
        const target = applyChange(shop, change as Change).design;

        const { design, inverse } = applyChange(shop, changeBetween(shop, target, 'Edit the text'));

        expect(design).toEqual(target);
        expect(applyChange(design, inverse).design).toEqual(shop);
      }),
      { numRuns: caseCount(100) },
    );
  });
});

test('the tree counts the subjects under each token', () => {
  const { roots, at } = tokenTreeOf(shop.subjects);

  expect(roots.map((node) => [node.token.text, node.count])).toEqual([
    ['orders', 3],
    ['fleet', 1],
  ]);
  expect(subjectsUnder(at('orders.{region}') ?? (roots[0] as never))).toEqual([0, 1]);
});
