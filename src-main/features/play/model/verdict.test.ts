import { expect, test } from 'vitest';
import type { Design } from '#features/design/model/document.ts';
import { systemOf } from '#features/design/model/system/system.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { withPossibleCures } from './cure.ts';
import { findRenames, keepFixedFields } from './edit-plan.ts';
import { findUnplayed } from './ledger/find-unplayed.ts';
import { Ledger } from './ledger/ledger.ts';
import { readBalance } from './ledger/read-balance.ts';
import { planPlay } from './plan-play.ts';
import type { PlayPlan } from './plan.ts';
import { subjectSampler } from './subject-sampler.ts';
import { verdictOf } from './verdict.ts';

const CRITICAL = 'durability: loss-critical, rate: 1, publishers: [pub]';
const READ = `subjects: [{ subject: o.a.made, ${CRITICAL}, subscribers: [rd] }]
streams: [{ name: O, subjects: [o.>] }]
consumers: [{ stream: O, durable_name: rd, filter_subject: o.a.made }]
`;

function designOf(text: string): Design {
  const { design, problems } = parseDesign(`version: 1\nname: test\n${text}`);
  if (design === null || problems.length > 0) throw new Error(JSON.stringify(problems));
  return design;
}

const planOf = (text: string): PlayPlan => planPlay(designOf(text), { nodes: 3, region: null });

/** A ledger whose streams ack every message at once. */
class PlayedLedger {
  readonly ledger = new Ledger();
  plan: PlayPlan;
  readonly ownPrograms = new Set<string>();
  #now = 0;

  constructor(text: string) {
    this.plan = planOf(text);
    this.ledger.usePlan(this.plan, 0);
  }

  get balance() {
    return readBalance(this.ledger, {
      maxReplicas: 3,
      isOwnProgram: (name) => this.ownPrograms.has(name),
      backlogOf: () => null,
    });
  }

  get verdict() {
    const unchecked = [...this.plan.unplayed, ...findUnplayed(this.ledger, this.plan)];
    return verdictOf({ balance: this.balance, unchecked, failure: null, scaledDown: null });
  }

  edit(text: string): void {
    const before = this.plan;
    this.plan = planOf(text);
    this.ledger.usePlan(this.plan, this.#now, findRenames(before, this.plan));
  }

  send(subject: string): number {
    const { id } = this.ledger.nextId(this.plan.publications[0]!);
    for (const stop of this.ledger.send(id, subject, this.#now)) {
      this.ledger.stored(stop.stream, this.ledger.streams.get(stop.stream)!.lastSeq + 1, id, stop.subject, this.#now);
    }
    return id;
  }

  handle(key: string, id: number): void {
    const line = this.ledger.lines.get(key)!;
    this.ledger.handled(line, id, line.line.readers[0]!, this.#now);
  }

  /** Simulates two polls, 5 s apart, that both report `firstSeq` as the stream's first sequence. */
  read(name: string, firstSeq: number): void {
    const stream = this.ledger.streams.get(name)!;
    for (const _ of [1, 2]) {
      const askedAt = (this.#now += 5_000);
      const reading = { askedAt, firstSeq, lastSeq: stream.lastSeq, deleted: new Set<number>(), doneUpTo: new Map() };
      stream.unidentified(reading, 10);
      stream.audit(reading);
      this.ledger.expire(askedAt);
    }
  }
}

test.for([
  { what: 'drops it', to: '{ subject: o.a.made, weight: 50 }', arrivesAs: null },
  { what: 'sends it past all streams', to: '{ subject: x.a.made, weight: 50 }', arrivesAs: 'x.a.made' },
  { what: 'sends it past the filter', to: '{ subject: o.b.made, weight: 50 }', arrivesAs: 'o.b.made' },
])('a message is lost if a mapping $what', ({ to, arrivesAs }) => {
  const played = new PlayedLedger(`${READ}mappings: [{ subject: o.a.made, to: [${to}] }]`);

  const id = played.send('o.a.made');
  if (arrivesAs !== null) played.ledger.mapped(id, arrivesAs, 0);
  played.ledger.expire(5_000);

  expect(played.balance).toMatchObject([{ sent: 1, losses: [{ cause: 'mapped-away', critical: 1 }] }]);
  expect(played.verdict.verdict).toBe('lost');
});

test('a core NATS message is not lost while earlier ones still arrive late', () => {
  const played = new PlayedLedger('subjects: [{ subject: o.made, rate: 1, publishers: [pub], subscribers: [rd] }]');
  const [line] = played.ledger.lines.values();
  line!.isSubscribed = true;
  const first = played.send('o.made');
  played.send('o.made');

  played.ledger.delivered(line!, first, 'o.made', 2_500);
  played.ledger.expire(5_000);
  expect(played.balance).toMatchObject([{ waiting: 2, losses: [] }]);

  played.ledger.expire(6_000);
  expect(played.balance).toMatchObject([{ waiting: 1, losses: [{ cause: 'disconnected', count: 1 }] }]);
});

test('a value of a subject that no stream takes is lost, also if lint does not mind', () => {
  const played = new PlayedLedger(`lint: { critical-not-stored: off }
placeholders: [{ name: region, type: enum, values: [eu, us] }]
subjects: [{ subject: 'o.{region}.made', ${CRITICAL} }]
streams: [{ name: O, subjects: [o.eu.>] }]`);

  played.send('o.eu.made');
  played.send('o.us.made');

  expect(played.balance).toMatchObject([{ sent: 2, stored: 1, losses: [{ cause: 'not-stored', count: 1 }] }]);
});

test.for([
  { limit: 'max_msgs: 1', keep: 'forever', copy: '', causes: ['limit'] },
  { limit: 'max_msgs_per_subject: 1', keep: 'forever', copy: '', causes: ['replaced'] },
  { limit: 'max_msgs_per_subject: 1', keep: 'last', copy: '', causes: [] },
  { limit: 'max_age: 2s', keep: '2s', copy: '', causes: [] },
  { limit: 'max_age: 2s', keep: '1h', copy: '', causes: ['limit'] },
  { limit: 'max_msgs: 1', keep: 'forever', copy: ', { name: M, mirror: { name: N } }', causes: [] },
])(
  '$limit$copy removes an unread message with keep: $keep, and it is lost by $causes',
  ({ limit, keep, copy, causes }) => {
    const played = new PlayedLedger(`subjects: [{ subject: n.a.x, ${CRITICAL}, keep: ${keep} }]
streams: [{ name: N, subjects: [n.>], ${limit} }${copy}]`);

    played.send('n.a.x');
    played.send('n.a.x');
    played.read('N', 2);

    expect(played.balance.flatMap(({ losses }) => losses.map(({ cause }) => cause))).toEqual(causes);
    expect(played.balance[0]).toMatchObject({ sent: 2, stored: 2 - causes.length });
  },
);

test.for([
  { copied: 2, verdict: 'No message was lost.', texts: [] },
  {
    copied: 1,
    verdict: '1 loss-critical message was lost.',
    texts: ['M did not copy them from N. N lost its messages with a node, and its sequences began again.'],
  },
])('a stream loses 2 messages with its node, and its copy has $copied', ({ copied, verdict, texts }) => {
  const played = new PlayedLedger(`subjects: [{ subject: n.a.x, ${CRITICAL} }]
streams: [{ name: N, subjects: [n.>], storage: memory }, { name: M, sources: [{ name: N }] }]`);
  const { ledger, plan } = played;
  for (const seq of [1, 2]) {
    const { id } = ledger.nextId(plan.publications[0]!);
    ledger.published(id, ledger.send(id, 'n.a.x', 0), seq, 0);
    if (seq <= copied) ledger.stored('M', seq, id, 'n.a.x', 0);
  }

  ledger.streams.get('N')!.restart(0);
  ledger.streams.get('M')!.copiedAt = 5_000;
  for (const name of ['N', 'M']) played.read(name, 1);

  expect(played.balance.flatMap(({ losses }) => losses)).toMatchObject(
    texts.map((text) => ({ text, cure: { stream: 'N', fields: { num_replicas: 3 } } })),
  );
  expect(played.verdict.text).toBe(verdict);
});

test.for([
  { second: 'key-1', text: /^Newer values of their keys/, fields: { max_msgs_per_subject: 64 } },
  { second: 'key-2', text: /^max_age removed them/, fields: { max_age: null } },
])('a watch that misses key-1 before $second is told why', ({ second, text, fields }) => {
  const design = `services: [{ name: pub, puts: [KV_p] }, { name: rd, watches: [KV_p] }]
streams: [{ name: KV_p, subjects: [$KV.p.>], max_msgs_per_subject: 1, max_age: 1h, discard: new }]`;
  const played = new PlayedLedger(design);

  played.send('$KV.p.key-1');
  played.send(`$KV.p.${second}`);
  played.read('KV_p', 2);

  const canvas = { design: designOf(design), system: systemOf(designOf(design)) };
  expect(withPossibleCures(canvas, played.balance)).toMatchObject([
    { losses: [{ count: 1, text: expect.stringMatching(text), cure: { fields } }] },
  ]);
});

test('what a reader has missed over core NATS is handled once its new consumer delivers it', () => {
  const [core, consumer] = ['core o.a.made to rd', 'consumer O/rd'];
  const played = new PlayedLedger(READ.replace(/consumers.*/, ''));
  played.ledger.lines.get(core)!.isSubscribed = true;
  const early = played.send('o.a.made');
  played.handle(core, early);
  played.ledger.lines.get(core)!.isSubscribed = false;
  const missed = played.send('o.a.made');
  expect(played.verdict.verdict).toBe('lost');

  played.edit(READ);
  for (const id of [early, missed]) played.handle(consumer, id);

  expect(played.balance).toMatchObject([
    { key: core, sent: 2, handled: 2, lost: 0, twice: 0 },
    { key: consumer, sent: 2, handled: 2, lost: 0, twice: 1 },
  ]);
  expect(played.verdict.text).toBe('No message was lost.');
});

test.for([
  { policy: 'all', balance: [{ key: 'consumer O/reader', waiting: 1, lost: 0 }] },
  { policy: 'new', balance: [{ key: 'consumer O/rd', lost: 1 }, { sent: 0 }] },
])('what waits for a renamed consumer that delivers $policy', ({ policy, balance }) => {
  const text = READ.replace('filter_subject', `deliver_policy: ${policy}, filter_subject`);
  const played = new PlayedLedger(text);
  played.send('o.a.made');

  played.edit(text.replaceAll(/\brd\b/g, 'reader'));

  expect(played.balance).toMatchObject(balance);
});

test.for([
  {
    doubt: 'Nothing was sent on these loss-critical subjects: o.b.made',
    text: READ.replace('[rd] }', '[rd] }, { subject: o.b.made, durability: loss-critical }'),
  },
  {
    doubt: 'No message had the values for these mappings',
    text: `${READ.replace('o.a.made', 'o.*.made')}mappings: [{ subject: o.vip.made, to: [{ subject: o.vip.made, weight: 50 }] }]`,
  },
  { doubt: 'differs by cluster', text: `${READ}mappings: [{ subject: z.a, to: [{ subject: z.b, cluster: east }] }]` },
  { doubt: 'several accounts', text: `${READ}accounts: [{ name: A }, { name: B }]\nroles: [{ name: rd, account: B }]` },
  {
    doubt: 'Roles are not played',
    text: `${READ}lint: { permission-denies: off }\nroles: [{ name: pub, publish: { allow: [z.a] } }]`,
  },
])('there is no verdict: $doubt', ({ doubt, text }) => {
  const played = new PlayedLedger(text);

  played.handle('consumer O/rd', played.send('o.a.made'));

  expect(played.verdict).toMatchObject({ verdict: 'inconclusive', text: expect.stringContaining(doubt) });
});

test('the verdict names messages that still wait, and there is none if the reader has handled nothing', () => {
  const played = new PlayedLedger(READ);
  const id = played.send('o.a.made');
  played.send('o.a.made');
  expect(played.verdict.verdict).toBe('inconclusive');

  played.handle('consumer O/rd', id);

  expect(played.verdict).toMatchObject({ verdict: 'held', text: 'No message was lost. 1 message is not handled yet.' });
});

test('the messages of a subject go through every combination of its enums', () => {
  const enums = { a: ['x', 'y'], b: ['x', 'y'], c: ['x', 'y', 'z', 'w'] };
  const placeholders = new Map(
    Object.entries(enums).map(([name, values]) => [name, { name, type: 'enum' as const, values }]),
  );

  const subjectOf = subjectSampler('o.{a}.{b}.{c}', placeholders);

  expect(new Set(Array.from({ length: 16 }, (_, count) => subjectOf(count))).size).toBe(16);
});

test('a republished copy that a reader misses is lost, and is loss-critical only by its own subject', () => {
  const played = new PlayedLedger(`subjects: [{ subject: in.a, ${CRITICAL} }, { subject: out.a, subscribers: [rd] }]
streams: [{ name: IN, subjects: [in.>], republish: { src: in.>, dest: out.> } }]`);

  played.send('in.a');

  expect(played.balance[0]).toMatchObject({ readers: ['rd'], losses: [{ count: 1, critical: 0 }] });
  expect(played.plan.notes).toEqual([]);
});

test('a lost request has no cure', () => {
  const text = 'subjects: [{ subject: q.ask.x, kind: request, publishers: [pub], subscribers: [srv] }]';
  const played = new PlayedLedger(text);

  played.send('q.ask.x');

  const canvas = { design: designOf(text), system: systemOf(designOf(text)) };
  expect(withPossibleCures(canvas, played.balance)).toMatchObject([{ losses: [{ count: 1, cure: null }] }]);
});

test('an edit takes effect without the fields that the server cannot change', () => {
  const edited = READ.replace('[o.>]', '[o.>], storage: memory, max_msgs: 5').replace(
    'filter_',
    'ack_policy: none, filter_',
  );

  const { plan, kept } = keepFixedFields(planOf(READ), planOf(edited));

  expect(kept).toEqual(['storage of O', 'ack_policy of rd']);
  expect(plan).toEqual(planOf(READ.replace('[o.>]', '[o.>], max_msgs: 5')));
});

const HALF = `placeholders: [{ name: reg, type: enum, values: [eu, us] }, { name: id, type: string }]
subjects: [{ subject: 'o.{reg}.{id}', ${CRITICAL}, subscribers: [rd] }]
streams: [{ name: O, subjects: [o.>] }]
consumers: [{ stream: O, durable_name: rd, filter_subject: o.eu.* }]
`;

test.for([
  { filter: 'o.eu.*', read: 'o.eu.{id}', rest: 'o.us.{id}' },
  { filter: 'o.*.a', read: 'o.{reg}.a', rest: 'o.{reg}.{id} (not a)' },
])('what the filter $filter leaves out has a row, and its subscriber is named', ({ filter, read, rest }) => {
  const played = new PlayedLedger(HALF.replace('o.eu.*', filter));

  played.handle('consumer O/rd', played.send('o.eu.a'));
  played.send('o.us.b');

  expect(played.balance).toMatchObject([
    { subjects: [read], planned: ['o.{reg}.{id}'], sent: 1, handled: 1 },
    { subjects: [rest], readers: [], isCritical: true, sent: 1, stored: 1 },
  ]);
  expect(played.verdict.text).toBe(
    `No verdict. rd subscribes to the loss-critical o.{reg}.{id}, but does not get ${rest}.`,
  );
});

test('readers that share a subject by its values get notes, and a verdict', () => {
  const played = new PlayedLedger(
    HALF.replace('[rd]', '[rd, us]')
      .replace('[o.>] }', '[o.eu.>] }, { name: U, subjects: [o.us.>] }')
      .replace(', filter_subject: o.eu.* }', ' }, { stream: U, durable_name: us }'),
  );

  played.handle('consumer O/rd', played.send('o.eu.a'));
  played.handle('consumer U/us', played.send('o.us.a'));

  expect(played.balance.map(({ subjects }) => subjects)).toEqual([['o.eu.{id}'], ['o.us.{id}']]);
  expect(played.plan.notes.map(({ element }) => element)).toEqual(['service rd', 'service us']);
  expect(played.verdict.verdict).toBe('held');
});

test('twice counts the messages that were repeated, not their copies', () => {
  const played = new PlayedLedger(READ);
  const [often, once] = [played.send('o.a.made'), played.send('o.a.made')];

  for (const id of [often, once, often, often]) played.handle('consumer O/rd', id);

  expect(played.balance).toMatchObject([{ sent: 2, handled: 2, twice: 1 }]);
});

test.for(['pub', 'rd'])('a measured loss stays when the own program replaces %s', (service) => {
  const played = new PlayedLedger(READ.replace(/consumers.*/, ''));
  played.send('o.a.made');

  played.ownPrograms.add(service);
  if (service === 'rd') played.ledger.lines.get('core o.a.made to rd')!.ownReaderUntil = Infinity;

  expect(played.balance[0]).toMatchObject({ lost: 1, waiting: null, losses: [{ cause: 'not-subscribed' }] });
  expect(played.verdict.verdict).toBe('lost');
});

test.for([
  {
    doubt: 'bill reads O/ww, but the design has no such consumer',
    services: '[{ name: bill, reads: [O/ww] }]',
    filter: 'o.>',
  },
  { doubt: 'No service reads the consumer w of O', services: '[]', filter: 'o.>' },
  { doubt: 'bill got nothing', services: '[{ name: bill, reads: [O/w] }]', filter: 'o.b.>' },
])('it is no pass if nothing is handled: $doubt', ({ doubt, services, filter }) => {
  const played = new PlayedLedger(`lint: { filter-matches-nothing: off }
subjects: [{ subject: o.a.made, ${CRITICAL} }]
streams: [{ name: O, subjects: [o.>] }]
consumers: [{ stream: O, durable_name: w, filter_subject: ${filter} }]
services: ${services}`);

  played.send('o.a.made');

  expect(played.verdict).toMatchObject({ verdict: 'inconclusive', text: expect.stringContaining(doubt) });
});

test('the loss by a renamed stream says that the stream was deleted', () => {
  const played = new PlayedLedger(READ);
  played.send('o.a.made');

  played.edit(READ.replaceAll(/\bO\b/g, 'P'));

  expect(played.balance[0]?.losses).toMatchObject([{ text: expect.stringMatching(/renamed O .* deleted it/) }]);
});

test('two services that read one consumer are an error of the text, on the line of the second', () => {
  const { problems } = parseDesign(`version: 1\nname: test\n${READ}services:
  - { name: rd, reads: [O/rd] }
  - { name: other, reads: [O/rd] }
`);

  expect(problems).toMatchObject([
    { severity: 'error', line: 8, text: expect.stringContaining('rd and other both read the consumer O/rd') },
  ]);
});
