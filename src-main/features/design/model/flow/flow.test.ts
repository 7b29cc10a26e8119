import { describe, expect, test } from 'vitest';
import { seededRandom } from '#basics/seeded-random.ts';
import { impactOf } from '#features/canvas/model/impact.ts';
import type { Design } from '../document.ts';
import { removeBranch, spreadPlaceholder } from '../edit/branches.ts';
import { applyChange, type Change } from '../edit/change.ts';
import { renameConsumer, renameStream } from '../edit/rename-item.ts';
import { withService } from '../edit/service-uses.ts';
import { asyncApi } from '../export/asyncapi.ts';
import { lintDesign } from '../lint/lint-session.ts';
import { moveBranch, renameToken } from '../move/branches.ts';
import { systemOf } from '../system/system.ts';
import { printChanged } from '../text/keep-lines.ts';
import { parseDesign } from '../text/parse.ts';
import { printDesign } from '../text/print.ts';
import { withHandler } from './edit-handlers.ts';
import { ratesOf } from './rates.ts';
import { withFlows } from './with-flows.ts';

const TEXT = `version: 1
name: shop
placeholders: [{ name: region, type: enum, values: [eu, us] }]
services:
  - name: payments
    reads: [ORDERS/charge]
    handles:
      - { input: "orders.{region}.placed", fails: 20%, requests: [price.quote], publishes: [{ subject: pay.done, share: 50% }] }
  - name: mailer
    instances: 3
    handles: [{ input: pay.>, publishes: [{ subject: "mail.{region}", count: 2 }], puts: [KV_sent] }]
subjects:
  - { subject: "orders.{region}.placed", rate: 8, publishers: [api] }
  - { subject: price.quote, subscribers: [pricing] }
  - { subject: pay.done }
  - { subject: "mail.{region}" }
streams: [{ name: ORDERS, subjects: [orders.>] }, { name: KV_sent, subjects: [$KV.sent.>] }]
consumers: [{ stream: ORDERS, durable_name: charge, ack_policy: explicit }]
`;
const read = (text: string) => parseDesign(text).design as Design;
const shop = read(TEXT);
const ratesIn = (design: Design) => withFlows(design).subjects.map(({ rate }) => rate);

describe('rates', () => {
  test('follow shares, counts, repeated requests, and instances without a queue group', () => {
    expect(ratesIn(shop)).toEqual([8, 10, 4, 24]);
  });

  test.each([
    ['max_deliver: 1', [8, 8, 3.2, 19.2]],
    ['filter_subject: orders.eu.>', [8, 5, 2, 12]],
  ])('follow a consumer with %s', (field, rates) => {
    expect(ratesIn(read(TEXT.replace('ack_policy', `${field}, ack_policy`)))).toEqual(rates);
  });

  test('are not added a second time to a copy of the completed design', () => {
    const mixed = read(TEXT.replace('{ subject: pay.done }', '{ subject: pay.done, rate: 1, publishers: [desk] }'));

    expect(ratesIn(mixed)[2]).toBe(5);
    expect(ratesIn({ ...withFlows(mixed) })).toEqual(ratesIn(mixed));
  });

  test.each(Array.from({ length: 60 }, (_, seed) => seed))(
    'agree with counting the generations of messages, seed %i',
    (seed) => {
      const random = seededRandom(seed + 1);
      const names = ['s.a', 's.b', 's.c', 's.d', 's.e'];
      const gains = names.map(() =>
        names.map((_, to) => (to > 0 && random() < 0.35 ? Math.ceil(random() * 12) / 10 : 0)),
      );
      const design = {
        ...read('version: 1\nname: random'),
        subjects: names.map((subject, at) => (at === 0 ? { subject, rate: 1, publishers: ['source'] } : { subject })),
        services: names.map((input, from) => ({
          name: `on-${from}`,
          handles: [
            {
              input,
              publishes: names.flatMap((subject, to) => (gains[from]?.[to] ? { subject, count: gains[from][to] } : [])),
            },
          ],
        })),
      };
      const after = (start: number[]) => {
        let [generation, sum] = [start, start];
        for (let round = 0; round < 3_000; round += 1) {
          generation = names.map((_, to) =>
            Math.min(
              1e9,
              generation.reduce((all, count, from) => all + count * (gains[from]?.[to] ?? 0), 0),
            ),
          );
          sum = sum.map((count, at) => count + (generation[at] ?? 0));
        }
        return { sum, goesOn: generation.some((count) => count > 1e-3) };
      };

      const { loops, caused } = ratesOf(design);

      expect(loops.length > 0).toBe(after(names.map(() => 1)).goesOn);
      const { sum } = after(names.map((_, at) => Number(at === 0)));
      for (const [name, rate] of caused) expect(rate).toBeCloseTo(sum[names.indexOf(name)] ?? NaN, 2);
    },
  );
});

test.each<[string, Change, (number | undefined)[]]>([
  ['a renamed token', renameToken(shop, 'pay', 'money'), [8, 10, 4, 24]],
  ['a renamed placeholder', renameToken(shop, 'orders.{region}', '{zone}'), [8, 10, 4, 24]],
  ['a moved branch', moveBranch(shop, 'price', 'v1'), [8, 10, 4, 24]],
  ['a split input', spreadPlaceholder(shop, 'orders.{region}'), [4, 4, 10, 4, 24]],
  ['a split output', spreadPlaceholder(shop, 'mail.{region}'), [8, 10, 4, 12, 12]],
  ['a removed subject', removeBranch(shop, 'pay'), [8, 10, undefined]],
  ['a renamed bucket', renameStream(shop, 'KV_sent', 'KV_mails'), [8, 10, 4, 24]],
  ['a renamed consumer', renameConsumer(shop, 'ORDERS', 'charge', 'bill'), [8, 10, 4, 24]],
])('handlers follow %s', (_, change, rates) => {
  const { design } = applyChange(shop, change);

  expect(lintDesign(design).filter(({ severity }) => severity === 'error')).toEqual([]);
  expect(ratesIn(design)).toEqual(rates);
});

describe('an invalid value', () => {
  test.each(['work: 40', 'work: fast', 'fails: 2', 'fails: 120%'])(
    'in a handler is an error, and is kept: %s',
    (field) => {
      const { design, problems } = parseDesign(TEXT.replace('fails: 20%', field));

      expect(problems).toMatchObject([{ severity: 'error', line: 8, text: expect.stringContaining('it must be a') }]);
      expect(printDesign(design as Design)).toContain('requests: [price.quote]');
    },
  );

  test('in a field that older files could use for their own data is a warning, and is kept', () => {
    const text =
      'version: 1\nname: old\nservices:\n  - name: a\n    puts: [KV_x]\n    instances: 2-5\n    handles: [refunds]\n\nsubjects:\n  - subject: a.b\n    timeout: soon\n';

    const { design, problems } = parseDesign(text);

    expect(problems.map(({ severity }) => severity)).toEqual(['warning', 'warning', 'warning']);
    expect(design?.services?.[0]?.puts).toEqual(['KV_x']);
    expect(printDesign(design as Design).replaceAll('"', '')).toBe(text);
  });
});

test('a stopped service leaves those after it without messages', () => {
  const { effects } = impactOf(systemOf(shop), { elements: ['service api'] });

  expect(effects.map(({ text }) => text)).toEqual([
    'Nobody publishes 4 subjects. That leaves payments, pricing and mailer without them.',
  ]);
});

test('AsyncAPI has a reply for both sides of a request', () => {
  const { operations } = JSON.parse(asyncApi(shop)) as { operations: Record<string, { reply?: object }> };

  expect(Object.keys(operations).filter((id) => operations[id]?.reply)).toEqual([
    'payments.send.priceQuote',
    'pricing.receive.priceQuote',
  ]);
});

test('a new field of a service or a handler changes only its own line of the file', () => {
  const text =
    'version: 1\nname: two\nsubjects: [{ subject: a.b }]\nservices:\n  - name: x # mine\n    handles:\n      - { input: a.b, fails: 1% }\n';
  const { design, locate } = parseDesign(text);
  const next = withService(design!, 'x', (own) =>
    withHandler({ ...own, instances: 2 }, 'a.b', (handler) => ({ ...handler, work: '5ms' })),
  );

  expect(printChanged({ text, design: design!, locate }, next)).toBe(
    text.replace('mine\n', 'mine\n    instances: 2\n').replace('a.b, fails', 'a.b, work: 5ms, fails'),
  );
});
