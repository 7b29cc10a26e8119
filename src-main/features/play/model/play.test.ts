import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { systemOf } from '#features/design/model/system/system.ts';
import { sampleOfSchema } from '#features/message/model/schema-sample.ts';
import { cureOf } from './cure.ts';
import { explainLoss } from './explain-loss.ts';
import { Ledger } from './ledger/ledger.ts';
import { readBalance } from './ledger/read-balance.ts';
import { planPlay } from './plan-play.ts';
import { verdictOf } from './verdict.ts';

const SITE = { nodes: 3, region: null };

const design: Design = {
  ...emptyDesign('shop'),
  subjects: [
    { subject: 'orders.paid', durability: 'loss-critical', publishers: ['checkout'], subscribers: ['billing'] },
  ],
  streams: [{ name: 'ORDERS', subjects: ['orders.>'], max_msgs: 10 }],
  consumers: [{ stream: 'ORDERS', durable_name: 'billing', ack_policy: 'explicit' }],
};

test('the plan says where it differs from the design', () => {
  const stream = {
    num_replicas: 5,
    max_bytes: 1e12,
    placement: { tags: ['ssd'] },
    sources: [{ name: 'FAR', external: { api: '$JS.far.API' } }],
  };
  const plan = planPlay(
    {
      ...design,
      streams: [{ name: 'ORDERS', subjects: ['orders.>'], ...stream }],
      consumers: [{ stream: 'ORDERS', name: 'billing', ack_policy: 'explicit', deliver_subject: 'push.billing' }],
    },
    SITE,
  );

  expect(plan.streams[0]?.config).toEqual({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  expect(plan.consumers[0]?.config).toEqual({ name: 'billing', durable_name: 'billing', ack_policy: 'explicit' });
  expect(plan.notes.map(({ text }) => text)).toEqual([
    'ORDERS plays without its placement.',
    'ORDERS plays with 3 replicas, because the lab has no more nodes.',
    'ORDERS gets nothing from FAR, which is in another account or domain.',
    'ORDERS plays without its max_bytes, because the lab cannot reserve so much.',
    expect.stringMatching(/^The server deletes the consumer billing after 5.* without a reader/),
    'The consumer billing is a push consumer, and plays as a pull consumer.',
    'No rate is planned, so the stand-ins send 5 messages a second: orders.paid.',
  ]);
});

test('a publish without an answer waits until a reading of the stream decides', () => {
  const plan = planPlay(design, SITE);
  const ledger = new Ledger();
  ledger.usePlan(plan, 0);
  const [stored = 0, missing = 0] = [1, 2].map(() => {
    const { id } = ledger.nextId(plan.publications[0]!);
    ledger.published(id, ledger.send(id, 'orders.paid', 0), 'unknown', 30_000);
    return id;
  });
  const [line, stream] = [ledger.lines.get('consumer ORDERS/billing')!, ledger.streams.get('ORDERS')!];
  const reading = { askedAt: 40_000, firstSeq: 1, lastSeq: 1, deleted: new Set<number>(), doneUpTo: new Map() };

  expect(stream.unidentified(reading, 10)).toEqual([1]);
  stream.audit(reading);
  expect([line.waiting.size, ledger.undecided]).toEqual([2, 2]);

  ledger.stored('ORDERS', 1, stored, 'orders.paid', 40_001);
  stream.unidentified(reading, 10);
  stream.audit(reading);
  expect([[...line.waiting.keys()], line.causeOf(missing), ledger.undecided]).toEqual([[stored], 'no-ack', 0]);
});

test('a late ack for a message that was gone when it was read is not taken for a restart of the stream', () => {
  const plan = planPlay(design, SITE);
  const ledger = new Ledger();
  ledger.usePlan(plan, 0);
  const [line, stream] = [ledger.lines.get('consumer ORDERS/billing')!, ledger.streams.get('ORDERS')!];
  const acks = [1, 2].map((seq) => {
    const { id } = ledger.nextId(plan.publications[0]!);
    const stops = ledger.send(id, 'orders.paid', 0);
    return () => ledger.published(id, stops, seq, 1_000);
  });

  acks[1]?.();
  stream.markGone(1);
  acks[0]?.();

  expect([...line.waiting.values()].map(({ seq }) => seq)).toEqual([1, 2]);
});

test('it stays unknown whether a publish without an answer was stored, if the stream has removed unread messages', () => {
  const plan = planPlay({ ...design, subjects: [{ ...design.subjects[0]!, subscribers: [] }], consumers: [] }, SITE);
  const ledger = new Ledger();
  ledger.usePlan(plan, 0);
  const { id } = ledger.nextId(plan.publications[0]!);
  ledger.published(id, ledger.send(id, 'orders.paid', 0), 'unknown', 30_000);
  const stream = ledger.streams.get('ORDERS')!;
  const reading = { askedAt: 40_000, firstSeq: 2, lastSeq: 1, deleted: new Set<number>(), doneUpTo: new Map() };

  stream.unidentified(reading, 10);
  stream.audit(reading);

  const balance = readBalance(ledger, { maxReplicas: 3, isOwnProgram: () => false, backlogOf: () => null });
  expect(balance).toMatchObject([{ losses: [{ cause: 'unconfirmed', count: 1 }] }]);
  expect(verdictOf({ balance, unchecked: [], failure: null, scaledDown: null })).toMatchObject({
    verdict: 'inconclusive',
    text: 'No verdict. It is unknown whether 1 message was stored.',
  });
});

test('a cure changes the design once', () => {
  const { lines, streams } = planPlay(design, SITE);
  const loss = explainLoss('limit', lines[0]!, streams[0], {
    maxReplicas: 3,
    errors: [],
    missedOrigins: [],
    reachedLimits: [],
    streamOf: () => undefined,
  });
  const outcome = cureOf({ design, system: systemOf(design) }, loss);
  if (outcome === null || 'refusal' in outcome) throw new Error('No offer');

  const cured = applyChange(design, outcome.offers[0].edit().change).design;

  expect(cured.streams).toEqual([{ name: 'ORDERS', subjects: ['orders.>'] }]);
  expect(cureOf({ design: cured, system: systemOf(cured) }, loss)).toBeNull();
});

test.for<object>([
  {
    type: 'object',
    required: ['id', 'total'],
    properties: { id: { pattern: '^A-\\d{4}$' }, total: { type: 'number', exclusiveMinimum: 5, maximum: 5.5 } },
  },
  { type: 'array', minItems: 3, items: { type: ['null', 'integer'], minimum: 10, multipleOf: 7 } },
  { type: 'integer', exclusiveMaximum: 0 },
  {
    allOf: [
      { required: ['a'], properties: { a: { enum: ['x'] } } },
      { required: ['b'], properties: { b: { type: 'string', minLength: 9 } } },
    ],
  },
  {
    $ref: '#/definitions/tree',
    definitions: {
      tree: { type: 'object', properties: { parts: { type: 'array', items: { $ref: '#/definitions/tree' } } } },
    },
  },
  { oneOf: [{ const: 4 }, { type: 'string' }] },
])('a generated payload fits the schema %j', (schema) => {
  const validate = new Ajv({ strict: false }).compile(schema);

  validate(sampleOfSchema(schema, new Map()));

  expect(validate.errors).toBeNull();
});
