import { expect, test } from 'vitest';
import { applyChange } from '#features/design/model/edit/change.ts';
import { lintDesign } from '#features/design/model/lint/lint-session.ts';
import { renameToken } from '#features/design/model/move/branches.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import type { Canvas } from '#features/design/model/wiring/offer.ts';
import { after, canvasOf, WIRED } from '../testing/gestures.ts';
import { connect } from './connect.ts';
import { renameBox } from './rename.ts';

const read = (text: string): Canvas => canvasOf(parseDesign(text).design ?? {});
const renamed = (canvas: Canvas, element: ElementId, name: string) => after(canvas, renameBox(canvas, element, name));
const wired = read(WIRED);
const FULL = `${WIRED.replace('max_deliver: 3', '$&, environments: { prod: { description: x } }').replace(
  'filter_subject: pay.failed',
  '$&, environments: { prod: { filter_subject: pay.done } }',
)}environments: [{ name: prod }]
accounts: [{ name: A, exports: [{ stream: pay.> }] }, { name: B, imports: [{ stream: { account: A, subject: pay.done } }] }]
roles:
  - { name: ops, publish: { allow: [$JS.API.CONSUMER.CREATE.PAY.out.pay.failed] }, subscribe: { allow: [pay.* q, $JS.EVENT.ADVISORY.CONSUMER.*.*.bill] } }
`;

test.for<[ElementId, RegExp, string]>([
  ['domain orders', /\borders(?=\.)/g, 'sales'],
  ['domain pay', /\bpay(?=\.)/g, 'cash'],
  ['domain note', /\bnote(?=\.)/g, 'news'],
  ['domain push', /\bpush(?=\.)/g, 'sent'],
  ['domain keys', /\bkeys(?=\.)/g, 'ids'],
  ['stream ORDERS', /ORDERS/g, 'SALES'],
  ['stream PAY', /PAY/g, 'CASH'],
  ['stream KV_prices', /(?<=KV[._])prices/g, 'costs'],
  ['consumer ORDERS/bill', /(?<=name: |\.)bill/g, 'invoice'],
])('every field follows the new name of the %s', ([element, old, name]) => {
  const { services: _readers, ...design } = renamed(read(FULL), element, name).design;

  expect(printDesign(design)).toBe(printDesign(read(FULL.replaceAll(old, name)).design));
});

test('a rename in the map follows the same fields', () => {
  const { design } = read(FULL);

  const next = applyChange(design, renameToken(design, 'pay', 'cash')).design;

  expect(next).toEqual(read(FULL.replaceAll(/\bpay(?=\.)/g, 'cash')).design);
});

test('a filter follows the name under which a transform stores the renamed subject', () => {
  const { design } = renamed(wired, 'subject orders.{region}.made', 'orders.{region}.placed');

  expect(design.consumers[0]?.filter_subject).toBe('v2.*.placed');
  expect(design.subjects[0]?.subscribers).toEqual(['bill']);
});

test.for<[ElementId, string, string]>([
  ['subject pay.done', 'pay.made', 'the subscriber ui would no longer get pay.done through the republish of PAY'],
  ['subject note.done', 'note.made', 'the subscriber ui would no longer get pay.done through the republish of PAY'],
  ['subject note.done', 'pay.told', 'republished messages again'],
])('%s cannot be named %s', ([element, name, reason]) => {
  expect(renameBox(wired, element, name)).toMatchObject({ refusal: { reason: expect.stringContaining(reason) } });
});

test('only a subject that is new, or that nobody gets, may get other lines from its name', () => {
  const canvas = read(`version: 1
name: lines
subjects: [{ subject: a.read, subscribers: [ui] }, { subject: a.unread }]
streams: [{ name: O, subjects: [o.>] }]`);

  expect(renameBox(canvas, 'subject a.read', 'o.x')).toMatchObject({
    refusal: { reason: 'With this name, the stream O would also get a.read.' },
  });
  expect(renameBox(canvas, 'subject a.read', 'o.x', { isNew: true })).toHaveProperty('offers');
  expect(renameBox(canvas, 'subject a.unread', 'o.x')).toHaveProperty('offers');
});

test.for<ElementId>(['subject note.done', 'subject push.pay'])('a stream cannot store its own %s', (subject) => {
  expect(connect(wired, subject, 'stream PAY')).toMatchObject({ refusal: { isOfServer: true } });
});

test('the fix for a filter behind a transform uses the stored name', () => {
  const { design } = read(WIRED.replace('filter_subject: v2.*.made', 'filter_subject: orders.*.made'));

  const violation = lintDesign(design).find(({ rule }) => rule === 'filter-matches-nothing');

  expect(violation?.fixes.map(({ title }) => title)).toEqual(['Use v2.*.made']);
});
