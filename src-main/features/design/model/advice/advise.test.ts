import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { parseDuration } from '#basics/text/duration.ts';
import { caseCount } from '#broker/testing/case-count.ts';
import { emptyDesign, type Design, type PlannedSubject } from '../document.ts';
import { applyChange } from '../edit/change.ts';
import { lintDesign } from '../lint/lint-session.ts';
import { Coverage } from '../match/coverage.ts';
import { toPattern } from '../tokens.ts';
import { acceptProposal, adviseDesign, type Proposal } from './advise.ts';
import { fleet, kafka, retail } from './testing/estates.ts';

const accept = (design: Design, proposal: Proposal): Design =>
  applyChange(design, acceptProposal(design, proposal)).design;

/** Keeps accepting the first proposal, until that proposal no longer changes the design. */
function follow(design: Design): { design: Design; proposal: Proposal } {
  const [proposal] = adviseDesign(design).proposals;
  if (proposal === undefined) throw new Error('no proposal');
  return proposal.isDone ? { design, proposal } : follow(accept(design, proposal));
}

const lines = ({ streams }: Proposal): string[] =>
  streams.map(({ config, subjects }) => {
    const { max_age: age, num_replicas: replicas, retention, max_msgs_per_subject: last } = config;
    const stays = retention ?? (last === undefined ? `${Number(age) / 86_400e9} d` : 'last');
    const from = config.subjects ?? ['copies'];
    const shown = from.length > 4 ? `${from.length} subjects` : from.join(' ');
    return `${config.name}: ${subjects}, R${String(replicas)}, ${String(stays)}, ${shown}`;
  });

describe('following all advice on an estate', () => {
  test('gives a shop with 80 subjects a stream for each team and retention', () => {
    const { design, proposal } = follow(retail());

    expect(design.subjects).toHaveLength(80);
    expect(lines(proposal)).toMatchInlineSnapshot(`
      [
        "ORDERS_RETURNS: 12, R3, 90 d, orders.> returns.>",
        "PAYMENTS_INVOICES: 9, R3, 3650 d, payments.> invoices.>",
        "STOCK: 5, R3, 90 d, 5 subjects",
        "STOCK_JOBS: 2, R3, workqueue, stock.*.reserve stock.*.release",
        "CATALOG_PRICES: 7, R3, 30 d, 6 subjects",
        "CATALOG_STATES: 1, R3, last, catalog.*.details",
        "CUSTOMERS_LOYALTY: 11, R3, 1825 d, customers.> loyalty.>",
        "PARCELS: 7, R3, 90 d, parcels.>",
        "NOTICES_JOBS: 4, R3, workqueue, notices.>",
        "STORES: 5, R3, 90 d, 5 subjects",
        "SHOP: 6, R1, 3 d, 6 subjects",
      ]
    `);
    expect(lintDesign(design).filter((violation) => violation.severity !== 'note')).toEqual([]);
  });

  test('gives 300 subjects of vehicles one stream for signals, and others for what must not be lost', () => {
    const { design, proposal } = follow(fleet());

    expect(design.subjects).toHaveLength(300);
    expect(lines(proposal)).toMatchInlineSnapshot(`
      [
        "FLEET: 84, R1, 2 d, fleet.*.*.position.> fleet.*.*.battery.> fleet.*.*.brakes.> fleet.*.*.cargo.>",
        "TRIP: 8, R3, 365 d, fleet.*.*.trip.>",
        "ALERT: 10, R3, 365 d, fleet.*.*.alert.>",
        "SERVICE: 7, R3, 3650 d, fleet.*.*.service.>",
        "SETTINGS_STATES: 6, R3, last, fleet.*.*.settings.>",
        "DRIVERS: 8, R3, 730 d, drivers.>",
        "CHARGERS: 7, R3, 365 d, 7 subjects",
        "BILLING: 6, R3, 3650 d, billing.>",
        "REPORTS_JOBS: 7, R3, workqueue, reports.>",
        "FIRMWARE: 6, R3, 730 d, firmware.>",
        "ROUTES: 5, R3, 365 d, routes.>",
      ]
    `);
    expect(lintDesign(design).filter((violation) => violation.severity !== 'note')).toEqual([]);
  });

  test('gives 1,000 topics of Kafka a stream for each domain, and the states of each division another', () => {
    const { design, proposal } = follow(kafka());

    expect(design.subjects).toHaveLength(1_000);
    expect(lines(proposal)).toMatchInlineSnapshot(`
      [
        "FRAUD: 32, R3, 7 d, finance.fraud.>",
        "FINANCE_STATES: 27, R3, last, copies",
        "INVOICES: 34, R3, 7 d, finance.invoices.>",
        "LEDGER: 33, R3, 365 d, finance.ledger.>",
        "RISK: 31, R3, 7 d, finance.risk.>",
        "TAX: 34, R3, 7 d, finance.tax.>",
        "TREASURY: 31, R3, 7 d, finance.treasury.>",
        "CARRIERS: 35, R3, 7 d, logistics.carriers.>",
        "LOGISTICS_STATES: 19, R3, last, copies",
        "CUSTOMS: 31, R3, 7 d, logistics.customs.>",
        "PARCELS: 31, R3, 7 d, logistics.parcels.>",
        "RETURNS: 37, R3, 7 d, logistics.returns.>",
        "ROUTES: 33, R3, 7 d, logistics.routes.>",
        "WAREHOUSE: 36, R3, 7 d, logistics.warehouse.>",
        "HIRING: 34, R3, 7 d, people.hiring.>",
        "PEOPLE_STATES: 11, R3, last, copies",
        "PAYROLL: 34, R3, 7 d, people.payroll.>",
        "TRAINING: 32, R3, 7 d, people.training.>",
        "AUDIT: 33, R3, 365 d, platform.audit.>",
        "PLATFORM_STATES: 12, R3, last, copies",
        "BILLING: 34, R3, 7 d, platform.billing.>",
        "IDENTITY: 35, R3, 7 d, platform.identity.>",
        "NOTIFICATIONS: 34, R3, 7 d, platform.notifications.>",
        "CARTS: 35, R3, 7 d, retail.carts.>",
        "RETAIL_STATES: 30, R3, last, copies",
        "CATALOG: 33, R3, 7 d, retail.catalog.>",
        "ORDERS: 35, R3, 7 d, retail.orders.>",
        "PAYMENTS: 32, R3, 7 d, retail.payments.>",
        "PRICING: 32, R3, 7 d, retail.pricing.>",
        "PROMOTIONS: 34, R3, 7 d, retail.promotions.>",
        "REVIEWS: 33, R3, 7 d, retail.reviews.>",
        "SEARCH: 33, R3, 7 d, retail.search.>",
      ]
    `);
    expect(lintDesign(design).filter((violation) => violation.severity !== 'note')).toEqual([]);
  });
});

/** A design as a user first types it: subjects without declared storage needs. */
const typed: Design = {
  ...emptyDesign('typed'),
  subjects: [
    ...['created', 'paid', 'packed', 'shipped', 'cancelled'].map((name) => `orders.{region}.{orderId}.${name}`),
    ...['authorized', 'captured', 'failed', 'refunded'].map((name) => `payments.{provider}.${name}`),
    ...['trip', 'alert', 'service'].map((name) => `fleet.{vehicleId}.${name}`),
    ...['reserved', 'received'].map((name) => `inventory.{sku}.${name}`),
    ...['registered', 'moved'].map((name) => `customers.{customerId}.${name}`),
    ...['mail', 'text'].map((name) => `notices.${name}`),
    'returns.{orderId}.announced',
  ]
    .map((subject): PlannedSubject => ({ subject, kind: 'event', durability: 'loss-critical' }))
    .concat(
      ['position', 'battery'].map((name) => ({ subject: `fleet.{vehicleId}.${name}`, durability: 'loss-tolerant' })),
      [
        { subject: 'inventory.{sku}.level', kind: 'state', durability: 'loss-tolerant' },
        { subject: 'catalog.price.{sku}', kind: 'request', durability: 'loss-tolerant' },
        { subject: 'shop.searched', durability: 'loss-tolerant' },
        { subject: 'shop.viewed', durability: 'loss-tolerant' },
      ],
    ),
};

test('25 subjects get 3 to 5 streams, by the advice and by the fixes of lint', () => {
  expect(typed.subjects).toHaveLength(25);

  const advised = follow(typed);
  expect(lines(advised.proposal)).toMatchInlineSnapshot(`
    [
      "ORDERS: 5, R3, 7 d, orders.>",
      "PAYMENTS: 4, R3, 7 d, payments.>",
      "FLEET: 3, R3, 7 d, fleet.*.trip fleet.*.alert fleet.*.service",
      "INVENTORY_RETURNS: 3, R3, 7 d, inventory.*.reserved inventory.*.received returns.>",
      "CUSTOMERS_NOTICES: 4, R3, 7 d, customers.> notices.>",
    ]
  `);

  for (const streams of [[], [{ name: 'ORDERS', subjects: ['orders.>'] }]]) {
    let linted: Design = { ...typed, streams };
    for (let violation = lintDesign(linted)[0]; violation?.severity === 'error'; violation = lintDesign(linted)[0]) {
      linted = applyChange(linted, violation.fixes[0]!.change(linted)).design;
    }
    expect(linted.streams.length).toBeGreaterThanOrEqual(3);
    expect(linted.streams.length).toBeLessThanOrEqual(5);
  }
});

test('subjects with one declared order share a stream, and a job has a work queue', () => {
  const design: Design = {
    ...emptyDesign('x'),
    subjects: [
      { subject: 'orders.{id}.paid', durability: 'loss-critical', keep: '30d', order: 'id', subscribers: ['ledger'] },
      { subject: 'refunds.{id}.paid', durability: 'loss-critical', keep: '1y', order: '{id}' },
      { subject: 'mail.send', durability: 'loss-critical', keep: 'done', subscribers: [{ name: 'mail', queue: 'q' }] },
    ],
  };

  const { design: next, proposal } = follow(design);

  expect(next.streams).toEqual([
    { name: 'ORDERS_REFUNDS', subjects: ['orders.>', 'refunds.>'], num_replicas: 3, max_age: 365 * 86_400e9 },
    { name: 'MAIL_JOBS', subjects: ['mail.>'], num_replicas: 3, retention: 'workqueue' },
  ]);
  expect(next.consumers).toEqual([
    { stream: 'ORDERS_REFUNDS', durable_name: 'ledger', filter_subject: 'orders.*.paid', ack_policy: 'explicit' },
    { stream: 'MAIL_JOBS', durable_name: 'mail', ack_policy: 'explicit' },
  ]);
  expect(proposal.orders).toEqual([{ of: '{id}', subjects: 2, streams: ['ORDERS_REFUNDS'] }]);
  expect(proposal.cost).toMatchObject({ streams: 2, consumers: 2, raftGroups: 4, disk: null, unknown: 2 });
});

test('regions of one branch share its stream, and a permission for all of them needs none', () => {
  const events = 'made sorted loaded sent lost found'.split(' ');
  const subjects = ['de', 'at', 'ch'].flatMap((region) => events.map((event) => `parcel.${region}.${event}`));
  const design: Design = {
    ...emptyDesign('x'),
    subjects: [
      ...subjects.map((subject) => ({ subject, durability: 'loss-critical' as const })),
      { subject: 'parcel.de.weighed', durability: 'loss-critical' },
      { subject: 'truck.seen', durability: 'loss-tolerant' },
      { subject: 'truck.>' },
    ],
  };

  const [proposal] = adviseDesign(design).proposals;

  expect(proposal?.streams.map(({ config }) => [config.name, config.subjects])).toEqual([['PARCEL', ['parcel.>']]]);
});

test('a proposal for a branch changes only its streams, and moves their consumers', () => {
  const design: Design = {
    ...emptyDesign('x'),
    subjects: ['orders.created', 'orders.paid', 'stock.moved'].map((subject) => ({
      subject,
      durability: 'loss-critical',
    })),
    streams: [
      { name: 'CREATED', subjects: ['orders.created'], num_replicas: 3 },
      { name: 'PAID', subjects: ['orders.paid'], num_replicas: 3 },
      { name: 'STOCK', subjects: ['stock.>'] },
    ],
    consumers: [{ stream: 'PAID', durable_name: 'ledger', ack_wait: 9e9 }],
  };
  const [proposal] = adviseDesign(design, 'orders').proposals;

  const next = accept(design, proposal!);

  expect(proposal?.removes).toEqual(['PAID']);
  expect(next.streams).toEqual([{ ...design.streams[0], subjects: ['orders.>'] }, design.streams[2]]);
  expect(next.consumers).toEqual([
    { stream: 'CREATED', durable_name: 'ledger', ack_wait: 9e9, filter_subject: 'orders.paid' },
  ]);
});

test('keeps a stream that no subject needs, and what reads it', () => {
  const design: Design = {
    ...emptyDesign('x'),
    subjects: [
      { subject: 'orders.paid', durability: 'loss-critical' },
      { subject: 'clicks.made', durability: 'loss-tolerant' },
    ],
    streams: [{ name: 'CLICKS', subjects: ['clicks.>'] }],
    consumers: [{ stream: 'CLICKS', durable_name: 'report' }],
  };

  const { design: next, proposal } = follow(design);

  expect(proposal.removes).toEqual([]);
  expect(next.streams.map((stream) => stream.name)).toEqual(['CLICKS', 'ORDERS']);
  expect(next.consumers).toEqual(design.consumers);
});

test('for any design, each proposal stores what must be stored, once, and is done when it was accepted', async () => {
  const token = fc.constantFrom('orders', 'stock', 'eu', '{id}', '{sku}', 'created', 'paid', 'moved');
  const planned = fc.record(
    {
      subject: fc.array(token, { minLength: 1, maxLength: 4 }).map((tokens) => ['shop', ...tokens].join('.')),
      durability: fc.constantFrom('loss-critical' as const, 'loss-tolerant' as const),
      kind: fc.constantFrom('event' as const, 'command' as const, 'state' as const, 'request' as const),
      keep: fc.constantFrom('7d', '1y', 'forever', 'last', 'done'),
      order: fc.constantFrom('id', 'x'),
      subscribers: fc.subarray(['a', 'b', 'c']),
    },
    { requiredKeys: ['subject', 'durability'] },
  );
  await fc.assert(
    fc.property(fc.uniqueArray(planned, { maxLength: 14, selector: (one) => one.subject }), (subjects) => {
      const design: Design = { ...emptyDesign('x'), subjects };
      for (const proposal of adviseDesign(design).proposals) {
        const next = accept(design, proposal);
        // If subjects overlap, the patterns that take the stored ones may have to take a request too.
        const overlap = subjects.some((one) =>
          subjects.some((other) => other !== one && subjectsCollide(toPattern(other.subject), toPattern(one.subject))),
        );
        const refused = lintDesign(next).filter(
          ({ severity, rule }) => severity === 'error' && !(rule === 'request-in-stream' && overlap),
        );
        expect(refused.map((violation) => violation.text)).toEqual([]);
        const again = adviseDesign(next).proposals.find((candidate) => candidate.id === proposal.id);
        expect(again === undefined || again.isDone).toBe(true);
      }
    }),
    { numRuns: caseCount(300) },
  );
});

test.each([retail, fleet, kafka])(
  'every proposal keeps each subject as long as it asks for, and no longer (%#)',
  (estate) => {
    const design = estate();

    for (const proposal of adviseDesign(design).proposals) {
      const next = applyChange(design, acceptProposal(design, proposal)).design;
      const coverage = new Coverage(next);
      const wrong = next.subjects.filter(({ subject, keep = '', order }) => {
        const stream = next.streams.find((stream) => stream.name === coverage.capturesOf(subject)[0]?.stream);
        return /^\d/.test(keep) && order === undefined && stream?.['max_age'] !== parseDuration(keep);
      });
      expect(wrong).toEqual([]);
    }
  },
);
