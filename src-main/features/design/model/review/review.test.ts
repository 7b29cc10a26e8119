import { expect, test } from 'vitest';
import type { Design } from '../document.ts';
import { parseDesign } from '../text/parse.ts';
import { reviewMarkdown, reviewPage } from './review-page.ts';
import { reviewDesigns } from './review.ts';

const BASE = `version: 1
name: shop
environments: [{ name: dev }]
placeholders: [{ name: region, type: enum, values: [eu, us] }]
subjects:
  - subject: orders.{region}.made
    durability: loss-critical
    owner: sales
    publishers: [web]
    subscribers: [billing]
    schema: { type: object, required: [total], properties: { total: { type: integer }, note: { type: string } } }
  - { subject: stock.eu.level, publishers: [stock], subscribers: [web] }
streams:
  - { name: ORDERS, subjects: [orders.>], num_replicas: 3, max_age: 30d, environments: { dev: { max_msgs: 100 } } }
consumers:
  - { stream: ORDERS, durable_name: billing }
`;
const read = (text: string): Design => parseDesign(text).design as Design;
const MAPPING =
  'mappings: [{ subject: orders.*.made, to: [{ subject: "orders.{{wildcard(1)}}.placed" }] }]\nconsumers:';
const STOCK = '  - { subject: stock.eu.level, publishers: [stock], subscribers: [web] }\n';

test.each<[string, Record<string, string>, string[]]>([
  ['nothing but the form', { 'name: shop': '# Ours\nname: "shop"\nmap: { places: { domain orders: [1, 2] } }' }, []],
  ['a default that is written out', { 'num_replicas: 3': 'num_replicas: 3, storage: file' }, []],
  [
    'a subject that came',
    { 'streams:': '  - { subject: mail.sent, publishers: [mail] }\nstreams:' },
    ['safe: mail.sent added (mail)'],
  ],
  [
    'a subject that a filter takes unasked',
    { 'streams:': '  - { subject: orders.all.counted }\nstreams:' },
    ['look: orders.all.counted added (billing)'],
  ],
  ['a subject that went', { [STOCK]: '' }, ['breaks: stock.eu.level removed (stock web)']],
  ['a rename', { '.made': '.placed' }, ['breaks: orders.{region}.placed renamed (billing web)']],
  [
    'a rename with a mapping',
    { '.made': '.placed', 'consumers:': MAPPING },
    ['look: orders.{region}.placed renamed (billing)', 'look: orders.*.made added ()'],
  ],
  [
    'a wider subject',
    { 'subject: stock.eu.level': 'subject: "stock.{region}.level"' },
    ['look: stock.{region}.level widened (web)'],
  ],
  ['one more value', { '[eu, us]': '[eu, us, ap]' }, ['look: {region} widened (billing)']],
  ['an optional field', { 'note:': 'gift: {}, note:' }, ['safe: orders.{region}.made widened (billing)']],
  ['a required field', { '[total]': '[total, note]' }, ['breaks: orders.{region}.made narrowed (web)']],
  ['a field that went', { ', note: { type: string }': '' }, ['breaks: orders.{region}.made narrowed (billing)']],
  ['another type', { 'type: integer': 'type: string' }, ['breaks: orders.{region}.made changed (billing web)']],
  ['a shorter retention', { '30d': '7d' }, ['breaks: ORDERS changed (billing web)']],
  ['a longer retention', { '30d': '90d' }, ['look: ORDERS changed (billing web)']],
  ['a lower limit in one environment', { 'max_msgs: 100': 'max_msgs: 10' }, ['breaks: ORDERS changed (billing web)']],
  [
    'what the server cannot change',
    { 'num_replicas: 3': 'num_replicas: 3, storage: memory' },
    ['breaks: ORDERS changed (billing web)'],
  ],
  [
    'a filter that leaves a reader out',
    { 'durable_name: billing': 'durable_name: billing, filter_subject: orders.*.paid' },
    ['breaks: orders.{region}.made changed (billing)', 'look: ORDERS/billing changed (billing)'],
  ],
  [
    'a role that forbids the plan',
    { 'consumers:': 'roles: [{ name: stock, publish: { allow: [a.b] } }]\nconsumers:' },
    ['breaks: shop changed ()', 'safe: stock added (stock)'],
  ],
])('tells %s', (_, edits, expected) => {
  const head = Object.entries(edits).reduce((text, [from, to]) => text.replace(from, to), BASE);

  const { changes } = reviewDesigns(read(BASE), read(head));

  expect(head).not.toBe(BASE);
  expect(changes.map(({ risk, name, what, affects }) => `${risk}: ${name} ${what} (${affects.join(' ')})`)).toEqual(
    expected,
  );
});

test('the pages name the owners, and keep names as text', () => {
  const [base, head] = [
    read(BASE),
    read(BASE.replace('.made', '.placed').replace('[billing]', '[billing, "<img src=x>|@all"]')),
  ];
  const review = reviewDesigns(base, head);

  const [markdown, page] = [reviewMarkdown(review, head), reviewPage(review, base, head)];

  expect(markdown).toContain('| `web` | sales | 1 | breaks |');
  expect(markdown).toContain('New readers: \\<img src=x\\>\\|@\u200ball.');
  expect(markdown).toContain('```mermaid\nflowchart LR');
  expect(page).not.toContain('<img');
  expect(page.match(/<svg/g)).toHaveLength(2);
});

test.each([
  [', exports: [{ stream: orders.> }]', '', 'The account SHOP is changed'],
  ['account: PARTNER', 'account: PARTNER, publish: { deny: [a] }', 'The role partner of PARTNER is changed'],
  ['allow: [a]', 'allow: [b]', 'publish'],
])('with several accounts, %j to %j is one change', (from, to, text) => {
  const base = `${BASE}accounts: [{ name: SHOP, exports: [{ stream: orders.> }] }, { name: PARTNER }]
roles: [{ name: shop, account: SHOP, publish: { allow: [a] } }, { name: partner, account: PARTNER }]`;

  const { changes } = reviewDesigns(read(base), read(base.replace(from, to)));

  expect(changes).toMatchObject([{ risk: 'look', text: expect.stringContaining(text) }]);
});
