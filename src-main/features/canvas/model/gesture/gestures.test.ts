import { describe, expect, test } from 'vitest';
import { acceptProposal, adviseDesign } from '#features/design/model/advice/advise.ts';
import type { Design } from '#features/design/model/document.ts';
import { applyChange, type Change } from '#features/design/model/edit/change.ts';
import { removeItem } from '#features/design/model/edit/items.ts';
import { mergeDesign } from '#features/design/model/edit/merge.ts';
import { renameConsumer, renameStream } from '#features/design/model/edit/rename-item.ts';
import { c4PlantUml } from '#features/design/model/export/c4.ts';
import { mermaid } from '#features/design/model/export/mermaid.ts';
import { lintDesign } from '#features/design/model/lint/lint-session.ts';
import { matchTest } from '#features/design/model/match/match-test.ts';
import { reviewDesigns } from '#features/design/model/review/review.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { printChanged } from '#features/design/model/text/keep-lines.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { describeService } from '../arrange.ts';
import { impactOf } from '../impact.ts';
import { after, canvasOf, PIPES } from '../testing/gestures.ts';
import { addBox } from './add.ts';
import { connectToNothing } from './connect-to-nothing.ts';
import { connect } from './connect.ts';
import { duplicateBoxes } from './duplicate.ts';
import { describeLine, linesOf } from './lines.ts';
import { removeBoxes, removeLines } from './remove.ts';
import { renameBox } from './rename.ts';

const shop = canvasOf(parseDesign(PIPES).design ?? {});
const CREATED = 'subject orders.{region}.created';
const PAID = 'subject orders.{region}.paid';
const CANCELLED = 'subject orders.{region}.cancelled';

const labels = (outcome: OffersOrRefusal | null) =>
  outcome && 'offers' in outcome ? outcome.offers.map(({ label }) => label) : outcome?.refusal;
const effect = (outcome: OffersOrRefusal) => ('offers' in outcome ? outcome.offers[0].effect : outcome.refusal.reason);
const sentences = ({ system }: Canvas): string[] => linesOf(system).map(describeLine).toSorted();
const drawn = (canvas: Canvas, from: ElementId, to: ElementId, at = 0) => after(canvas, connect(canvas, from, to), at);
const renamed = (canvas: Canvas, element: ElementId, name: string) => after(canvas, renameBox(canvas, element, name));
const without = (canvas: Canvas, from: ElementId, to: ElementId) => after(canvas, removeLines(canvas, [{ from, to }]));
const changed = ({ design }: Canvas, change: Change): Design => applyChange(design, change).design;

test('a new user draws a system with default names, and names each box afterwards', () => {
  let canvas = canvasOf({});
  canvas = after(canvas, addBox(canvas, 'service', null));
  canvas = after(canvas, connectToNothing(canvas, 'service service', 'subjects'));
  canvas = after(canvas, connectToNothing(canvas, 'subject topic.event', 'stores'));
  canvas = after(canvas, connectToNothing(canvas, 'subject topic.event', 'readers'));
  canvas = after(canvas, connectToNothing(canvas, 'service reader', 'stores'));

  canvas = renamed(canvas, 'subject topic.event', 'orders.{id}.created');
  canvas = renamed(canvas, 'stream TOPIC', 'ORDERS');
  canvas = renamed(canvas, 'service reader', 'billing');
  canvas = renamed(canvas, 'service service', 'checkout');
  canvas = renamed(canvas, 'stream KV_bucket', 'totals');

  expect(canvas.design).toMatchObject({
    services: [{ name: 'checkout' }, { name: 'billing', reads: ['ORDERS/billing'], puts: ['KV_totals'] }],
    placeholders: [{ name: 'id' }],
    subjects: [{ subject: 'orders.{id}.created', rate: 5, publishers: ['checkout'], subscribers: ['billing'] }],
    streams: [
      { name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 },
      { name: 'KV_totals', subjects: ['$KV.totals.>'], num_replicas: 3 },
    ],
    consumers: [{ stream: 'ORDERS', durable_name: 'billing', filter_subject: 'orders.*.created' }],
  });
  expect(lintDesign(canvas.design)).toEqual([]);
});

describe('a line', () => {
  test.each<[ElementId, ElementId, unknown]>([
    [CANCELLED, 'consumer ORDERS/billing', ['Add to the filter of billing']],
    ['subject payments.{id}.captured', 'consumer AUDIT/ledger', ['Limit ledger to this']],
    [
      CANCELLED,
      'stream AUDIT',
      { reason: 'ORDERS stores it already.', instead: 'Draw ORDERS to AUDIT to copy it.', isOfServer: true },
    ],
    [CANCELLED, 'stream KV_prices', expect.objectContaining({ reason: 'prices takes keys, not subjects.' })],
    [
      CANCELLED,
      'service storefront',
      [
        'Read it through a consumer',
        'Subscribe without a stream: may lose messages',
        'Share in a queue group',
        'A {region} for each instance',
      ],
    ],
    [
      'subject stock.{sku}.level',
      'service billing',
      [
        'Subscribe without a stream: may lose messages',
        'Share in a queue group',
        'Reply to requests',
        'A {sku} for each instance',
      ],
    ],
    ['service checkout', PAID, expect.objectContaining({ reason: 'checkout publishes it already.' })],
    ['stream ORDERS', 'stream AUDIT', ['Source from ORDERS']],
    ['stream KV_prices', 'service billing', ['Watch prices']],
    ['service checkout', 'service billing', undefined],
  ])('from %s to %s', (from, to, expected) => {
    expect(labels(connect(shop, from, to))).toEqual(expected);
  });

  test('offers the wildcard first, unless it would take a loss-tolerant subject', () => {
    const canvas = (durability: 'loss-critical' | 'loss-tolerant') =>
      canvasOf({
        subjects: [{ subject: 'a.x' }, { subject: 'a.y' }, { subject: 'a.z', durability }],
        streams: [{ name: 'A', subjects: ['a.x'] }],
      });

    expect(labels(connect(canvas('loss-critical'), 'subject a.y', 'stream A'))).toEqual(['Store a.>', 'Store a.y']);
    expect(drawn(canvas('loss-critical'), 'subject a.y', 'stream A').design.streams[0]?.subjects).toEqual(['a.>']);
    expect(labels(connect(canvas('loss-tolerant'), 'domain a', 'stream A'))).toEqual(['Store a.y']);
  });

  test('to a new stream replaces the subject of its name, and may be a mirror', () => {
    const canvas = after(shop, addBox(shop, 'stream', null));

    expect(drawn(canvas, 'subject stock.{sku}.level', 'stream STREAM').design.streams.at(-1)?.subjects).toEqual([
      'stock.>',
    ]);
    expect(drawn(canvas, 'stream ORDERS', 'stream STREAM', 1).design.streams.at(-1)).toMatchObject({
      mirror: { name: 'ORDERS' },
    });
  });

  test('from a work queue gives the new consumer what no other one has', () => {
    const queue = canvasOf({
      services: [{ name: 'printer' }, { name: 'other' }],
      subjects: [{ subject: 'jobs.mail' }, { subject: 'jobs.print' }],
      streams: [{ name: 'JOBS', subjects: ['jobs.>'], retention: 'workqueue' }],
      consumers: [{ stream: 'JOBS', durable_name: 'mailer', filter_subject: 'jobs.mail' }],
    });

    const next = drawn(queue, 'stream JOBS', 'service printer');

    expect(next.design.consumers[1]).toMatchObject({ durable_name: 'printer', filter_subject: 'jobs.print' });
    expect(labels(connect(next, 'stream JOBS', 'service other'))).toMatchObject({ isOfServer: true });
  });

  test('between subjects moves each placeholder to its place, also after a rename', () => {
    const canvas = drawn(
      canvasOf({ subjects: [{ subject: 'old.{a}.{b}' }, { subject: 'new.{b}.{a}' }] }),
      'subject old.{a}.{b}',
      'subject new.{b}.{a}',
    );

    expect(canvas.design.mappings).toEqual([
      { subject: 'old.*.*', to: [{ subject: 'new.{{wildcard(2)}}.{{wildcard(1)}}' }] },
    ]);
    expect(renamed(canvas, 'subject new.{b}.{a}', 'next.{a}').design.mappings[0]?.to).toEqual([
      { subject: 'next.{{wildcard(1)}}' },
    ]);
  });

  test('changes only its own lines of a file with comments', () => {
    const text = PIPES.replace('  - name: shipping\n', '  # Packs the parcels.\n  - name: shipping # team two\n');
    const file = { ...parseDesign(text), text } as Parameters<typeof printChanged>[0];

    const next = printChanged(file, drawn(canvasOf(file.design), 'service gateway', 'stream KV_prices').design);

    expect(next).toBe(text.replace('watches: [KV_prices]\n', '$&  - name: gateway\n    puts: [KV_prices]\n'));
  });
});

describe('removing', () => {
  test('a subject from under a wildcard narrows the wildcard, and the filters with it', () => {
    const next = without(shop, CREATED, 'stream ORDERS');

    expect(next.design.streams[0]?.subjects).toEqual(['orders.*.paid', 'orders.*.cancelled']);
    expect(sentences(next).filter((line) => line.includes('created'))).toEqual([
      'checkout publishes orders.{region}.created',
      'shipping subscribes to orders.{region}.created over core NATS',
    ]);
  });

  test('the last line into a consumer removes the consumer, and its reader stays without a subscription', () => {
    const canvas = without(shop, CREATED, 'service shipping');
    const outcome = removeLines(canvas, [{ from: PAID, to: 'consumer ORDERS/shipping' }]);

    expect(effect(outcome)).toContain('and the consumer shipping, which would have no line left');
    expect(sentences(after(canvas, outcome)).filter((line) => line.includes('shipping'))).toEqual([]);
    expect(after(canvas, outcome).system.services).toContainEqual(
      expect.objectContaining({ name: 'shipping', isReader: true }),
    );
  });

  test('the last lines into a stream remove the stream', () => {
    const outcome = removeLines(shop, [{ from: 'domain payments', to: 'stream AUDIT' }]);

    expect(effect(outcome)).toBe('remove 2 lines, and the stream AUDIT, which would have no line left');
    expect(after(shop, outcome).design.services).toContainEqual({ name: 'billing', reads: ['ORDERS/billing'] });
  });

  test('a subject from a consumer without filter gives it a filter for the rest', () => {
    expect(
      without(shop, 'subject payments.{id}.refunded', 'consumer AUDIT/ledger').design.consumers[2]?.filter_subject,
    ).toBe('payments.*.captured');
  });

  test('a service gives its consumer to no other service with a similar name', () => {
    const canvas = canvasOf({
      subjects: [{ subject: 'a.b', publishers: ['billing', 'billing-eu'] }],
      streams: [{ name: 'A', subjects: ['a.>'] }],
      consumers: [{ stream: 'A', durable_name: 'billing-eu' }],
    });

    expect(
      after(canvas, removeBoxes(canvas, ['service billing-eu'])).system.stores[0]?.consumers[0]?.service,
    ).toBeNull();
  });
});

test.each<[ElementId, string, string]>([
  ['service billing', 'shipping', 'A service named shipping already exists.'],
  ['stream AUDIT', 'a.b', 'A name cannot contain spaces or . * >'],
  ['stream AUDIT', 'KV_x', 'Names that begin with KV_ or OBJ_ belong to buckets.'],
  ['consumer ORDERS/billing', 'shipping', 'ORDERS has a consumer named shipping already.'],
  [PAID, 'orders.{id}.created', 'The subject orders.{region}.created already exists.'],
  ['domain payments', 'orders', 'overlaps with orders.> of ORDERS'],
])('%s cannot be named %s', (element, name, reason) => {
  expect(labels(renameBox(shop, element, name))).toMatchObject({ reason: expect.stringContaining(reason) });
});

test('a renamed domain keeps all its lines', () => {
  const next = renamed(shop, 'domain orders', 'sales');

  expect(next.design.streams[0]?.subjects).toEqual(['sales.>']);
  expect(sentences(next)).toEqual(
    sentences(shop)
      .map((line) => line.replace('orders.', 'sales.'))
      .toSorted(),
  );
});

test('a new name under the wildcard of another stream is refused', () => {
  expect(effect(renameBox(shop, PAID, 'payments.{region}.paid'))).toMatch(
    /ORDERS would no longer get orders.{region}.paid/,
  );
  expect(effect(renameBox(shop, PAID, 'orders.{region}.settled'))).toMatch(/to orders.{region}.settled$/);
});

test('the match test lists a service as a subscriber only if it gets the subject over core NATS', () => {
  const receivers = (subject: string) =>
    matchTest(shop.design, subject).reaches.flatMap(({ kind, name, reached }) =>
      reached === 'no' ? [] : `${kind} ${name}`,
    );
  expect(receivers('orders.eu.paid')).toEqual(['stream ORDERS', 'consumer ORDERS/shipping']);
  expect(receivers('orders.eu.created')).toEqual(['stream ORDERS', 'consumer ORDERS/billing', 'subscriber shipping']);
});

test('the copy of a reader has consumers of its own', () => {
  const next = after(shop, duplicateBoxes(shop, ['service billing']));

  expect(next.design.services?.at(-1)).toEqual({
    name: 'billing-copy',
    reads: ['ORDERS/billing-copy', 'AUDIT/billing-copy'],
  });
  expect(next.design.consumers[3]?.filter_subject).toBe('orders.*.created');
});

test('the warning of the shop names its line, and its fix extends the consumer of the reader', () => {
  const [violation] = lintDesign(shop.design);

  const design = changed(shop, violation!.fixes[0]!.change(shop.design));

  expect(violation).toMatchObject({ target: { subject: 'orders.{region}.created' }, service: 'shipping' });
  expect(design.consumers[0]?.filter_subjects).toEqual(['orders.*.paid', 'orders.*.created']);
  expect(lintDesign(design)).toEqual([]);
});

describe('beside the canvas', () => {
  const billing = (design: Design) => design.services?.find(({ name }) => name === 'billing')?.reads;

  test('the edits of the inspector keep what services use', () => {
    expect(billing(changed(shop, renameStream(shop.design, 'AUDIT', 'MONEY')))).toEqual([
      'ORDERS/billing',
      'MONEY/ledger',
    ]);
    expect(billing(changed(shop, renameConsumer(shop.design, 'AUDIT', 'ledger', 'books')))).toEqual([
      'ORDERS/billing',
      'AUDIT/books',
    ]);
    expect(billing(changed(shop, removeItem(shop.design, 'consumers', 2)))).toEqual(['ORDERS/billing']);
    expect(changed(shop, removeItem(shop.design, 'streams', 2)).services?.[0]).toEqual({ name: 'warehouse' });
  });

  test('a service without lines survives an edit of its details', () => {
    const canvas = canvasOf({ services: [{ name: 'alone', owner: 'x' }] });

    expect(changed(canvas, describeService(canvas.design, 'alone', { owner: '' })).services).toEqual([
      { name: 'alone' },
    ]);
  });

  test('a merge and a proposal of streams keep the readers', () => {
    const empty = canvasOf({});
    expect(sentences(canvasOf(changed(empty, mergeDesign(empty.design, shop.design))))).toEqual(sentences(shop));

    for (const proposal of adviseDesign(shop.design, '', 'all').proposals) {
      const design = changed(shop, acceptProposal(shop.design, proposal));
      expect(lintDesign(design).filter(({ rule }) => rule === 'unknown-use')).toEqual([]);
      expect(sentences(canvasOf(design)).join('\n')).toMatch(/^billing reads the consumer \w+\/ledger$/m);
    }
  });

  test('outages, reviews and diagrams know who uses a bucket', () => {
    const unwritten = without(shop, 'service warehouse', 'stream KV_prices');

    expect(impactOf(shop.system, { elements: ['stream KV_prices'] }).effects.map(({ text }) => text)).toEqual([
      'Puts of warehouse into prices fail.',
      'No changes of prices reach storefront.',
    ]);
    expect(reviewDesigns(shop.design, unwritten.design).changes).toMatchObject([
      { name: 'KV_prices', risk: 'breaks', affects: ['storefront', 'warehouse'] },
    ]);
    expect(mermaid(shop.system)).toMatch(/-->\|put\|[^]*-->\|watch\|/);
    expect(c4PlantUml(shop.system)).toMatch(/Rel\(service\d, stream2, "put"[^]*Rel\(stream2, service\d, "watch"/);
  });
});
