import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import type { Design } from '../document.ts';
import { applyChange, type Change } from '../edit/change.ts';
import {
  addItem,
  addSubjects,
  removeItem,
  removeSubjects,
  setField,
  updateItem,
  updateSubjects,
} from '../edit/items.ts';
import { renameToken } from '../move/branches.ts';
import { printChanged, type DesignText } from './keep-lines.ts';
import { parseDesign } from './parse.ts';
import { printDesign, printDesignJson } from './print.ts';

const TEXT = `# Our shop
version: 1
name: shop   # as in the contract

placeholders:
- { name: id, type: uuid }      # from the database

# Orders come first.
subjects:

  - subject: orders.{id}.created  # by the shop
    owner: shop

  - { subject: "orders.{id}.paid", owner: "billing" }
  # Not yet in use.
  - subject: stock.counted

streams: [{ name: ORDERS, subjects: [orders.>] }]
# The end.
`;

const read = (text: string): DesignText => {
  const { design, locate } = parseDesign(text);
  if (design === null) throw new Error('no design');
  return { text, design, locate };
};
const source = read(TEXT);
const edited = (change: (design: Design) => Change): string =>
  printChanged(source, applyChange(source.design, change(source.design)).design);

test('changes only the lines of a renamed branch', () => {
  expect(edited((design) => renameToken(design, 'orders', 'sales'))).toBe(TEXT.replaceAll('orders.', 'sales.'));
  expect(edited(() => setField('name', 'store'))).toBe(TEXT.replace('name: shop ', 'name: store '));
});

test('keeps the other lines when something is added, removed or set', () => {
  expect(edited((design) => addSubjects(design, [{ subject: 'stock.moved' }]))).toBe(
    TEXT.replace('- subject: stock.counted\n', '- subject: stock.counted\n  - subject: stock.moved\n'),
  );
  expect(edited((design) => removeSubjects(design, [1]))).toBe(
    TEXT.replace('\n  - { subject: "orders.{id}.paid", owner: "billing" }\n', ''),
  );
  expect(edited((design) => addItem(design, 'roles', { name: 'till' }))).toBe(
    TEXT.replace('\n# The end.', '\n\nroles:\n  - name: till\n# The end.'),
  );
  expect(edited((design) => updateItem(design, 'placeholders', 0, { type: 'slug' }))).toBe(
    TEXT.replace('uuid', 'slug'),
  );
});

const HANDMADE = `version: 1
name: 'shop'

subjects:

    # Orders come first.
    - subject: orders.{id}.created  # by the shop

      rate: 24      # at noon
      publishers: [checkout, "web"]   # two
      subscribers:
          - billing     # pays
          - { name: stock, queue: q }

    - { subject: "orders.{id}.paid", owner: "billing" }   # flow

    - purpose: 'A long
        text'
      subject: stock.counted

streams:
  - name: ORDERS
    num_replicas: 3   # three

    max_age: 24h
roles: [{ name: till, publish: { allow: [orders.>] } }]   # one
`;

test.each<[what: string, change: (design: Design) => Change, before: string, after: string]>([
  ['a figure', (design) => updateSubjects(design, [0], { rate: 30 }), 'rate: 24 ', 'rate: 30 '],
  [
    'a new field',
    (design) => updateSubjects(design, [0], { owner: 'x' }),
    '24      # at noon\n',
    '24      # at noon\n      owner: x\n',
  ],
  ['a field less', (design) => updateSubjects(design, [0], { rate: undefined }), '      rate: 24      # at noon\n', ''],
  [
    'an item in brackets',
    (design) => updateSubjects(design, [0], { publishers: ['checkout', 'web', 'app'] }),
    '"web"]',
    '"web", app]',
  ],
  [
    'an item on a line',
    (design) => updateSubjects(design, [0], { subscribers: ['billing', { name: 'stock', queue: 'q' }, 'mail'] }),
    'queue: q }\n',
    'queue: q }\n          - mail\n',
  ],
  [
    'fields in braces',
    (design) => updateSubjects(design, [1], { owner: undefined, purpose: 'Paid, in full' }),
    'owner: "billing"',
    'purpose: "Paid, in full"',
  ],
  [
    'a text of several lines',
    (design) => updateSubjects(design, [2], { purpose: 'short' }),
    "'A long\n        text'",
    "'short'",
  ],
  ['a duration', (design) => updateItem(design, 'streams', 0, { max_age: 3600e9 }), '24h', '1h'],
  [
    'a role in brackets',
    (design) => addItem(design, 'roles', { name: 'r', publish: { allow: ['a'] } }),
    '[orders.>] } }]',
    '[orders.>] } }, { name: r, publish: { allow: [a] } }]',
  ],
])('changes %s and no other letter of a text written by hand', (_, change, before, after) => {
  const from = read(HANDMADE);

  expect(printChanged(from, applyChange(from.design, change(from.design)).design)).toBe(
    HANDMADE.replace(before, () => after),
  );
});

test('keeps the usual form of a text that Jetlab wrote', () => {
  const text = printDesign(source.design);
  const { design } = applyChange(source.design, removeSubjects(source.design, [0]));
  expect(printChanged({ ...read(text), design: source.design }, design)).toBe(printDesign(design));
});

test('writes a text that means the design after any edits', async () => {
  const edit = fc.oneof(
    fc
      .constantFrom('a.b', 'orders.{id}.paid', 'x: y', '"q"', '{z}.#')
      .map((subject) => (design: Design) => addSubjects(design, [{ subject, purpose: 'orders' }])),
    fc.nat({ max: 3 }).map((at) => (design: Design) => removeSubjects(design, [at])),
    fc.tuple(fc.nat({ max: 3 }), fc.constantFrom('shop', '# no', 'a, b', undefined)).map(
      ([at, owner]) =>
        (design: Design) =>
          updateSubjects(design, [at], { owner }),
    ),
    fc.constantFrom('orders', 'stock').map((token) => (design: Design) => renameToken(design, token, 'new: token')),
    fc
      .constantFrom('streams' as const, 'placeholders' as const)
      .map((list) => (design: Design) => removeItem(design, list, 0)),
    fc.constantFrom('shop: 2', 'other').map((name) => () => setField('name', name)),
    fc.constant(() => setField('description', 'two\nlines')),
  );
  await fc.assert(
    fc.property(fc.array(edit, { maxLength: 5 }), (edits) => {
      let { design } = source;
      for (const edit of edits) design = applyChange(design, edit(design)).design;
      const again = parseDesign(printChanged(source, design)).design;
      // Compare as JSON, which has no comments, because an edit that removes a line also removes the comment at its
      // end.
      expect(again && JSON.parse(printDesignJson(again))).toEqual(JSON.parse(printDesignJson(design)));
    }),
    { numRuns: caseCount(300) },
  );
});
