import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type PlannedRole } from '#broker/cluster/access/model/roles.ts';
import { testServerProgram } from '#broker/testing/index.ts';
import { emptyDesign, type Design } from '../../model/document.ts';
import { destinationsOf } from '../../model/isolation/destinations.ts';
import { isolationOf } from '../../model/isolation/isolation.ts';
import { PermissionServer } from './permission-server.ts';
import { tryAccesses } from './try-access.ts';

const shop: Design = {
  ...emptyDesign('shop'),
  accounts: [
    { name: 'SHOP', exports: [{ stream: 'orders.>' }, { service: 'stock.ask' }] },
    {
      name: 'PARTNER',
      imports: [
        { stream: { account: 'SHOP', subject: 'orders.>' }, prefix: 'shop' },
        { service: { account: 'SHOP', subject: 'stock.ask' }, to: 'ask' },
      ],
    },
  ],
  subjects: [
    { subject: 'orders.{id}.made', publishers: ['till'], subscribers: ['billing'], durability: 'loss-critical' },
    { subject: 'old.made', publishers: ['till'] },
    { subject: 'stock.ask', kind: 'request', publishers: ['till'], subscribers: ['stock'] },
  ],
  streams: [{ name: 'ORDERS', subjects: ['orders.>'] }],
  consumers: [{ stream: 'ORDERS', durable_name: 'billing' }],
  mappings: [{ subject: 'old.made', to: [{ subject: 'archive.made' }] }],
  roles: [
    { name: 'till', publish: { allow: ['orders.>', 'archive.>', 'stock.ask'] }, subscribe: { allow: ['_INBOX.>'] } },
    {
      name: 'billing',
      publish: { allow: ['$JS.API.CONSUMER.MSG.NEXT.ORDERS.billing'] },
      subscribe: { allow: ['_INBOX.>'] },
    },
    {
      name: 'stock',
      publish: { deny: ['>'] },
      subscribe: { allow: ['stock.* workers', 'archive.*'] },
      allow_responses: true,
    },
    { name: 'partner', account: 'PARTNER', publish: { allow: ['ask'] }, subscribe: { allow: ['shop.orders.*'] } },
    { name: 'closed', publish: { deny: ['>'] }, subscribe: { deny: ['>'] } },
  ],
};

test('a real server allows each access that the design gives, by every way', async () => {
  const { pairs } = isolationOf(shop);
  const accesses = pairs.flatMap((pair) => [...pair.reads.accesses, ...pair.writes.accesses]);

  const tried = await tryAccesses(testServerProgram().path, shop, accesses);

  const reported = accesses.map(
    (access) => `${access.who} ${access.does}s ${access.subject} of ${access.whose}, ${access.via}: ${access.on}`,
  );
  expect(reported).toEqual([
    'till reads _INBOX.> of billing, inbox: _INBOX.>',
    'till writes stock.ask of stock, subject: stock.ask',
    'billing reads _INBOX.> of till, inbox: _INBOX.>',
    'billing reads orders.{id}.made of till, stream: $JS.API.CONSUMER.MSG.NEXT.ORDERS.billing',
    'stock reads old.made of till, mapping: archive.made',
    'stock reads ask of partner, import: stock.ask',
    'partner reads orders.{id}.made of till, import: shop.orders.>',
    'partner writes stock.ask of stock, import: ask',
  ]);
  expect(tried.filter((item) => !item.isAllowed)).toEqual([]);
  expect(tried[6]?.evidence).toBe(
    'partner subscribed to shop.orders.>, and the server delivered a message on shop.orders.sample.made.',
  );
  const [refused] = await tryAccesses(testServerProgram().path, shop, [{ ...accesses[0]!, who: 'closed' }]);
  expect(refused).toMatchObject({ isAllowed: false, evidence: expect.stringContaining('refused') as string });
});

test.each(['_INBOX.till.>', '_INBOX_till.*', 'answers.till.>', 'answer'])(
  'a client that may receive answers only on %s reads a stored message',
  async (inbox) => {
    const roles = shop.roles.map((role) =>
      role.name === 'billing' ? { ...role, subscribe: { allow: [inbox] } } : role,
    );
    const design = { ...shop, roles };
    const reads = isolationOf(design).pairs.flatMap((pair) => pair.reads.accesses);
    const stored = reads.filter(({ who, via }) => who === 'billing' && via === 'stream');

    const tried = await tryAccesses(testServerProgram().path, design, stored);

    expect(tried).toMatchObject([{ isAllowed: true }]);
  },
);

const TOKENS = ['a', 'b'];
const literals = [1, 2, 3].flatMap((length) =>
  Array.from({ length: 2 ** length }, (_, at) =>
    Array.from({ length }, (_unused, token) => TOKENS[(at >> token) & 1]).join('.'),
  ),
);
const patterns = [
  '>',
  ...[1, 2, 3].flatMap((length) =>
    Array.from({ length: 3 ** length }, (_, at) => {
      const tokens = Array.from({ length }, (_unused, token) => ['a', 'b', '*'][Math.floor(at / 3 ** token) % 3]);
      return [tokens.join('.'), `${tokens.join('.')}.>`];
    }).flat(),
  ),
];

test('the plan and a real server agree on who reads and writes what, and on who does not', async () => {
  const pattern = fc.constantFrom(...patterns);
  const list = fc.array(pattern, { minLength: 1, maxLength: 2 });
  const lists = fc.record({ allow: list, deny: list }, { requiredKeys: [] });
  const role = fc.record({ publish: lists, subscribe: lists }, { requiredKeys: [] });
  const own = fc.record({
    roles: fc.array(role, { minLength: 14, maxLength: 14 }),
    mapping: fc.tuple(fc.constantFrom('a.*', 'b.a', 'a.*.b'), fc.constantFrom('b.b', 'a.b.b', 'b')),
    stream: fc.constantFrom('a.>', 'b.*', 'a.b'),
    service: fc.constantFrom('b', 'a.a', 'b.b.a'),
  });
  for (const { roles, mapping, stream, service } of await fc.sample(own, { numRuns: 8, seed: 18 })) {
    const design: Design = {
      ...emptyDesign('x'),
      accounts: [
        { name: 'X', exports: [{ stream }, { service }] },
        {
          name: 'Y',
          imports: [
            { stream: { account: 'X', subject: stream }, prefix: 'b' },
            { service: { account: 'X', subject: service }, to: 'a.b.a' },
          ],
        },
      ],
      subjects: literals.map((subject) => ({ subject, publishers: ['owner'] })),
      mappings: [{ subject: mapping[0], to: [{ subject: mapping[1] }] }],
      roles: [
        { name: 'owner' },
        ...roles.map((role, at): PlannedRole => ({ ...role, name: `r${at}`, account: at % 2 === 0 ? 'X' : 'Y' })),
      ],
    };
    const { pairs } = isolationOf(design);
    await using server = await PermissionServer.start(testServerProgram().path, design);
    const [x, y] = [await server.observe('X'), await server.observe('Y')];
    const arrived = new Set<string>();
    x.subscribe('>', { callback: (_, message) => void arrived.add(message.subject) });
    await x.flush();
    for (const { name } of design.roles.slice(1)) {
      const who = await server.connect(name);
      const seen = new Set<string>();
      for (const pattern of patterns)
        who.subscribe(pattern, {
          callback: (error, message) => {
            if (!error) seen.add(message.string());
          },
        });
      await who.flush();
      for (const subject of literals) x.publish(subject, subject);
      for (const connection of [x, who, who]) await connection.flush();
      arrived.clear();
      for (const subject of literals) who.publish(subject);
      for (const connection of [who, y, x, x]) await connection.flush();

      const pair = pairs.find((pair) => pair.who === name && pair.whose === 'owner');
      const reported = (which: 'reads' | 'writes'): string[] =>
        (pair?.[which].accesses ?? []).flatMap((access) => (access.via === 'inbox' ? [] : [access.subject])).toSorted();
      const written = literals.filter((subject) =>
        destinationsOf(design, 'X', subject).some((place) => place.account === 'X' && arrived.has(place.subject)),
      );
      const about = {
        design: JSON.stringify({ ...design, subjects: [], roles: [] }),
        role: design.roles.find((role) => role.name === name),
      };
      expect({ ...about, reads: reported('reads') }).toEqual({ ...about, reads: [...seen].filter(Boolean).toSorted() });
      expect({ ...about, writes: reported('writes') }).toEqual({ ...about, writes: written.toSorted() });
      await who.close();
    }
  }
});
