import { describe, expect, test } from 'vitest';
import { groupElements, moveCard } from '#features/canvas/model/arrange.ts';
import { impactOf, type Outage } from '#features/canvas/model/impact.ts';
import { emptyDesign, type Design } from '../document.ts';
import { applyChange } from '../edit/change.ts';
import { EXPORTS } from '../export/index.ts';
import { printChanged } from '../text/keep-lines.ts';
import { parseDesign } from '../text/parse.ts';
import { layOutByDomain } from './by-domain.ts';
import { layOutByService } from './by-service.ts';
import type { Card, Drawing } from './drawing.ts';
import { partOf, systemOf } from './system.ts';
import { company } from './testing/company.ts';

const TEXT = `# The shop
version: 1
name: shop
services:
  - { name: bank, external: true }
subjects:
  - { subject: orders.*.made, durability: loss-critical, rate: 10, publishers: [web], subscribers: [billing, mail] }
  - { subject: pay.charge, kind: request, rate: 1000, publishers: [billing], subscribers: [bank] }
  - { subject: $KV.prices.*, publishers: [billing], subscribers: [web] }
streams:
  - { name: ORDERS, subjects: [orders.>], num_replicas: 3 }
  - { name: ARCHIVE, mirror: { name: ORDERS } }
  - { name: KV_prices, subjects: [$KV.prices.>], num_replicas: 3 }
consumers:
  - { stream: ORDERS, durable_name: billing-orders }
  - { stream: ARCHIVE, durable_name: audit }
`;
const shop = parseDesign(TEXT).design as Design;
/** The space for the map in windows of 1100 × 800 and 1440 × 900. */
const SMALL = { width: 1024, height: 604 };
const LARGE = { width: 1364, height: 704 };

function overlaps({ cards }: Drawing): string[] {
  const meet = (a: Card, b: Card) =>
    a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
  return cards.flatMap((a, at) => cards.slice(at + 1).flatMap((b) => (meet(a, b) ? [`${a.key}, ${b.key}`] : [])));
}

test('messages reach a service through its consumer, a bucket or core NATS, and copies of their stream', () => {
  const ways = systemOf(shop).routes.map(({ publisher, subject, stores, consumer, reader }) =>
    [publisher, subject, ...stores, consumer, reader].flatMap((item) => item?.name ?? []).join(' '),
  );

  expect(ways).toEqual([
    'web orders.*.made ORDERS billing-orders billing',
    'web orders.*.made ORDERS ARCHIVE audit',
    'web orders.*.made mail',
    'billing pay.charge bank',
    'billing $KV.prices.* KV_prices',
    'billing $KV.prices.* KV_prices web',
  ]);
});

test('a consumer gets a subject under the name that a mapping gives it', () => {
  const design: Design = {
    ...emptyDesign('parts'),
    subjects: ['made', 'paid'].map((event) => ({ subject: `orders.{id}.${event}` })),
    mappings: [{ subject: 'orders.*.*', to: [{ subject: 'part.{{partition(2,1)}}.{{wildcard(1)}}.{{wildcard(2)}}' }] }],
    streams: [{ name: 'PARTS', subjects: ['part.>'] }],
    consumers: [{ stream: 'PARTS', durable_name: 'first', filter_subject: 'part.0.*.paid' }],
  };

  expect(systemOf(design).routes.map(({ stores, consumer }) => [stores[0]?.name, consumer?.name])).toEqual([
    ['PARTS', undefined],
    ['PARTS', 'first'],
  ]);
});

test('what was heard adds subjects and clients once, and replaces the planned rates', () => {
  const { subjects, services } = systemOf(shop, {
    subjects: [{ subject: 'orders.{id}.made', publishers: ['web', 'till'], subscribers: [] }],
    rates: [{ subject: 'orders.*.made', perSecond: 3 }],
    unplanned: [1, 2].map((id) => ({ subject: `debug.${id}`, perSecond: 4 })),
  });

  expect(subjects.map(({ name, rate }) => `${name} ${rate}`)).toEqual([
    'orders.*.made 3',
    'pay.charge 0',
    '$KV.prices.* 0',
    'debug.> 8',
  ]);
  expect([...subjects, ...services].filter((item) => item.isUnplanned).map((item) => item.name)).toEqual([
    'debug.>',
    'till',
  ]);
});

describe.each([5, 60, 500])('a company with %i subjects', (count) => {
  const system = systemOf(company(count));

  test.each([SMALL, LARGE])(
    'fits $width × $height without overlaps, with every subject, stream and service',
    (room) => {
      const [byDomain, byService] = [layOutByDomain(system, room), layOutByService(system, room)];

      for (const picture of [byDomain, byService]) {
        expect(picture).toMatchObject(room);
        expect(overlaps(picture)).toEqual([]);
        expect(
          picture.cards.filter(
            ({ x, y, width, height }) => x < 0 || y < 0 || x + width > room.width || y + height > room.height,
          ),
        ).toEqual([]);
        const held = new Set(picture.cards.flatMap((card) => card.holds));
        expect(system.services.filter(({ name }) => !held.has(`service ${name}`))).toEqual([]);
      }
      const subjects = byDomain.cards.flatMap((card) => (card.kind === 'domain' ? card.parts : []));
      expect(subjects).toHaveLength(count);
      expect(subjects.some((subject) => subject.form === 'mark')).toBe(count > 60);
      expect(byDomain.cards.filter((card) => card.kind === 'stream').flatMap((card) => card.holds)).toHaveLength(
        system.stores.length,
      );
    },
  );

  test('zooms into a domain with the whole name of each subject', () => {
    const { cards } = layOutByDomain(partOf(system, ['domain orders']), SMALL);

    const names = system.subjects.filter((subject) => subject.domain === 'orders').map((subject) => subject.name);
    expect(cards.find((card) => card.kind === 'domain')?.parts.map((part) => part.label)).toEqual(names);
  });
});

test('a faster subject has a wider line, and live rates move no box', () => {
  const planned = layOutByDomain(systemOf(shop), LARGE);
  const live = layOutByDomain(systemOf(shop, { rates: [{ subject: 'orders.*.made', perSecond: 50 }] }), LARGE);

  const widthOf = ({ links }: Drawing, subject: string) =>
    links.find((link) => link.title.startsWith(subject))?.width ?? 0;
  expect(widthOf(planned, 'pay')).toBeGreaterThan(widthOf(planned, 'orders'));
  expect(widthOf(live, 'pay')).toBeLessThan(widthOf(live, 'orders'));
  expect(live.cards.map(({ key, x, y }) => [key, x, y])).toEqual(planned.cards.map(({ key, x, y }) => [key, x, y]));
});

test('places and groups are in the file, and hold after an edit of its text', () => {
  const card = layOutByDomain(systemOf(shop), LARGE).cards.find((card) => card.key === 'stream ORDERS') as Card;
  const moved = applyChange(shop, moveCard(shop, card, [66, 50])).design;
  const grouped = applyChange(moved, groupElements(moved, ['service billing', 'service mail'], 'Back office')).design;
  const text = printChanged({ ...parseDesign(TEXT), text: TEXT, design: shop }, grouped);

  const edited = parseDesign(text.replace('\nsubjects:\n', '\nsubjects:\n  - { subject: carts.filled }\n'))
    .design as Design;
  const picture = layOutByDomain(systemOf(edited), SMALL, edited.map?.places);

  expect(text).toContain('# The shop');
  expect(edited.subjects).toHaveLength(4);
  const { x, y, width, height } = picture.cards.find((candidate) => candidate.key === card.key) as Card;
  expect(x + width / 2).toBeCloseTo(SMALL.width * 0.66, 0);
  expect(y + height / 2).toBeCloseTo(SMALL.height * 0.5, -0.5);
  expect(overlaps(picture)).toEqual([]);
  expect(picture.cards.find((card) => card.key === 'readers Back office')?.parts.map((part) => part.label)).toEqual([
    'billing',
    'mail',
  ]);
});

test('an older file keeps its own data under services or map, and has no error', () => {
  const text = 'version: 1\nname: old\nservices: [web, mail]\nmap: see the wiki\n';

  const { design, problems } = parseDesign(text);

  expect(new Set(problems.map((problem) => problem.severity))).toEqual(new Set(['warning']));
  expect(
    printChanged({ ...parseDesign(text), text, design: design as Design }, { ...(design as Design), name: 'new' }),
  ).toBe(text.replace('old', 'new'));
});

describe('what stops', () => {
  const reported = (outage: Outage) =>
    impactOf(systemOf(shop), outage).effects.map(({ tone, text }) => `${tone}: ${text}`);

  test.each<[Outage, string[]]>([
    [{ elements: ['service bank'] }, ['down: Nobody answers pay.charge. Requests of billing fail.']],
    [
      { elements: ['service mail'] },
      ['down: Messages of orders.*.made do not wait for mail: they come by core NATS, without a consumer.'],
    ],
    [
      { elements: ['service billing'] },
      [
        'down: Nobody publishes pay.charge and $KV.prices.*. That leaves bank and web without them.',
        'late: Messages of orders.*.made wait for billing, as long as the limits of their streams allow.',
      ],
    ],
    [
      { elements: ['stream ORDERS'] },
      [
        'down: No stream stores orders.*.made. Publishes of web get no ack.',
        'down: The consumers of billing get no new messages of orders.*.made.',
      ],
    ],
  ])('with %j', (outage, effects) => {
    expect(reported(outage)).toEqual(effects);
  });

  test('with a node depends on what it holds and leads', () => {
    const placed = [
      { name: 'ORDERS', leader: 'n1', replicas: ['n1', 'n2', 'n3'] },
      { name: 'KV_prices', leader: 'n1', replicas: ['n1', 'n2', 'n3'] },
      { name: 'ARCHIVE', leader: 'n2', replicas: ['n2'] },
    ];

    expect(reported({ node: 'n1', placed })).toEqual([expect.stringMatching(/^late: ORDERS and KV_prices: a pause/)]);
    expect(reported({ node: 'n2', placed })).toEqual([
      expect.stringMatching(/^down: ARCHIVE: no quorum/),
      'down: Consumers get no new messages of orders.*.made.',
    ]);
    expect(reported({ node: 'n3', placed })).toEqual([]);
  });
});

describe('exports of the map', () => {
  const FORMATS = ['svg', 'html', 'mermaid', 'c4', 'c4-plantuml'] as const;

  test.each(FORMATS)('%s keeps names as text, and takes an empty design', (format) => {
    const name = '"]<script>alert(1)</script>\n!include x';
    const subjects = [{ subject: 'a.b', purpose: name, owner: name, publishers: [name], subscribers: ['b'] }];

    expect(EXPORTS[format].text({ ...emptyDesign(name), subjects })).not.toMatch(/<script|^!include x/m);
    expect(EXPORTS[format].text(emptyDesign('none'))).not.toMatch(/NaN|Infinity|undefined/);
  });

  test('SVG and page have all 60 subjects, and the page needs no other file', () => {
    const design = company(60);

    const [svg, page] = [EXPORTS.svg.text(design), EXPORTS.html.text(design)];

    expect(design.subjects.filter(({ subject }) => !svg.includes(subject) || !page.includes(subject))).toEqual([]);
    const targets = [...page.matchAll(/(?:href|src)="([^"]*)"/g)].map(([, target = '']) => target);
    expect(targets.filter((target) => !page.includes(`id="${target.slice(1)}"`))).toEqual([]);
  });

  test('the flowchart of 500 subjects stays within the limits of Mermaid', () => {
    const text = EXPORTS.mermaid.text(company(500));

    expect(text.length).toBeLessThan(50_000);
    expect(text.match(/(?:-|=)>/g)?.length).toBeLessThan(500);
    expect(text).toContain('orders: 20 subjects');
  });
});
