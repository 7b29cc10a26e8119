import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import { emptyDesign, type Design } from '../document.ts';
import { applyChange } from '../edit/change.ts';
import { addItem, addSubjects, removeItem, removeSubjects, updateItem, updateSubjects } from '../edit/items.ts';
import { parseHouseRules } from '../house/house-rules.ts';
import { LINT_RULES, type LintRuleId } from './catalogue.ts';
import { lintDesign, LintSession } from './lint-session.ts';

type Part = Partial<Design>;
const subject = (text: string, rest: object = {}) => ({ subject: text, ...rest });

const JOBS = { name: 'JOBS', subjects: ['jobs.>'], allow_msg_schedules: true };

/** For each rule, a design that breaks it, the text of the violation, and the fix if there is one. */
const CASES: Record<LintRuleId, { broken: Part; says: string; fix?: string; house?: string; limits?: LabLimits }> = {
  'over-limit': {
    broken: { streams: [{ name: 'ORDERS', subjects: ['orders.>'] }] },
    limits: { values: { max_bytes_required: true }, origins: { max_bytes_required: { from: 'project' } } },
    says: 'ORDERS: The account requires max_bytes (max_bytes_required). The limit was set in jetlab.yaml.',
  },
  overlap: {
    broken: {
      streams: [
        { name: 'ORDERS', subjects: ['orders.>'] },
        { name: 'LEDGER', subjects: ['orders.*.*.cancelled', 'ledger.>'] },
      ],
    },
    says: 'LEDGER and ORDERS both store orders.*.*.cancelled. The server refuses this (10065).',
    fix: 'Source LEDGER from ORDERS',
  },
  'critical-not-stored': {
    broken: { subjects: [subject('fleet.{v}.alert', { durability: 'loss-critical' })] },
    says: 'fleet.{v}.alert is loss-critical, but no stream stores it. Subscribers that are not connected miss it.',
    fix: 'Add stream FLEET',
  },
  'critical-over-core': {
    broken: {
      subjects: [subject('orders.paid', { durability: 'loss-critical', subscribers: ['billing'] })],
      streams: [{ name: 'ORDERS', subjects: ['orders.>'] }],
    },
    says: 'orders.paid is loss-critical, but billing gets it over core NATS, and misses it while it is not connected.',
    fix: 'Read it through a consumer',
  },
  'unknown-use': {
    broken: { services: [{ name: 'shop', watches: ['prices'] }] },
    says: 'shop watches prices, but the design has no such bucket. Write it as KV_name or OBJ_name.',
    fix: 'Remove prices from shop',
  },
  'unknown-in-handler': {
    broken: {
      subjects: [subject('orders.paid')],
      services: [{ name: 'shop', handles: [{ input: 'orders.paid', publishes: ['mail.send'] }] }],
    },
    says: 'shop publishes mail.send, but the design has no such subject.',
    fix: 'Add mail.send',
  },
  'request-in-stream': {
    broken: {
      subjects: [subject('lib.loan.opened'), subject('lib.api.find', { kind: 'request', subscribers: ['catalog'] })],
      streams: [{ name: 'LIB', subjects: ['lib.>'] }],
    },
    says: 'lib.api.find is a request, but LIB takes it. Callers get the ack of LIB in place of the reply.',
    fix: 'Narrow LIB',
  },
  'request-unanswered': {
    broken: {
      subjects: [subject('orders.paid'), subject('price.quote')],
      services: [{ name: 'shop', handles: [{ input: 'orders.paid', requests: ['price.quote'] }] }],
    },
    says: 'No service answers price.quote, so every request of shop fails.',
  },
  'endless-loop': {
    broken: {
      subjects: [subject('ball.ping'), subject('ball.pong')],
      services: [
        { name: 'ann', handles: [{ input: 'ball.ping', publishes: [{ subject: 'ball.pong', share: '50%' }] }] },
        { name: 'bob', handles: [{ input: 'ball.pong', publishes: [{ subject: 'ball.ping', count: 2 }] }] },
      ],
    },
    says: 'ball.ping → ball.pong → ball.ping: this loop through bob and ann feeds itself without end.',
  },
  'tolerant-stored': {
    broken: {
      subjects: [
        subject('fleet.{v}.position', { durability: 'loss-tolerant', rate: 1_000, size: 120 }),
        subject('fleet.{v}.trip', { durability: 'loss-critical' }),
      ],
      streams: [{ name: 'FLEET', subjects: ['fleet.>'], num_replicas: 3 }],
    },
    says: 'fleet.{v}.position is loss-tolerant but FLEET stores it: 31.1 GB/day on 3 replicas.',
    fix: 'Narrow FLEET',
  },
  'filter-matches-nothing': {
    broken: {
      subjects: [subject('orders.{region}.{id}.shipped')],
      streams: [{ name: 'ORDERS', subjects: ['orders.>'] }],
      consumers: [{ stream: 'ORDERS', durable_name: 'notify', filter_subject: 'orders.*.shipped' }],
    },
    says: 'The filter orders.*.shipped of consumer notify matches nothing. The closest subject has 4 tokens: orders.*.*.shipped.',
    fix: 'Use orders.*.*.shipped',
  },
  'unknown-stream': {
    broken: { consumers: [{ stream: 'NONE', durable_name: 'c' }] },
    says: 'Consumer c needs the stream NONE, which is not in the design.',
  },
  'work-queue-filters': {
    broken: {
      streams: [{ name: 'JOBS', subjects: ['jobs.>'], retention: 'workqueue' }],
      consumers: [
        { stream: 'JOBS', durable_name: 'a', filter_subject: 'jobs.*' },
        { stream: 'JOBS', durable_name: 'b', filter_subject: 'jobs.mail' },
      ],
    },
    says: 'b and a get the same messages of the work queue JOBS. The server refuses this (10100).',
  },
  'interest-without-consumers': {
    broken: { streams: [{ name: 'I', subjects: ['i.>'], retention: 'interest' }] },
    says: 'I has interest retention but no consumer, so it deletes every message at once.',
    fix: 'Use limits retention',
  },
  'schedule-expires': {
    broken: { subjects: [subject('jobs.plan.{id}', { schedule: '30d' })], streams: [{ ...JOBS, max_age: 86_400e9 }] },
    says: 'The schedules on jobs.plan.{id} wait up to 30 d, but JOBS removes them after 1 d (max_age).',
  },
  'schedule-acked': {
    broken: { streams: [{ ...JOBS, retention: 'workqueue' }], consumers: [{ stream: 'JOBS', durable_name: 'w' }] },
    says: 'Every subject of JOBS goes to w, so the schedules do too. The stream removes an acked schedule, which then never fires.',
  },
  'schedule-no-interest': {
    broken: {
      subjects: [subject('jobs.plan.{id}', { schedule: 'repeats' })],
      streams: [{ ...JOBS, retention: 'interest' }],
      consumers: [{ stream: 'JOBS', durable_name: 'w', filter_subject: 'jobs.run' }],
    },
    says: 'No consumer gets all of jobs.plan.{id}, so JOBS removes schedules there at once.',
  },
  'schedule-overwritten': {
    broken: { subjects: [subject('jobs.plan.{id}', { schedule: '1h' }), subject('jobs.{step}.done')], streams: [JOBS] },
    says: 'A plain message on jobs.{step}.done ends a schedule on jobs.plan.{id} if both have the same subject.',
  },
  'single-token': { broken: { subjects: [subject('orders')] }, says: 'orders has only one token.' },
  'generic-top': {
    broken: { subjects: [subject('events.x')] },
    says: 'The first token events does not name a domain.',
  },
  'too-shallow': {
    broken: { subjects: [subject('a.b')], limits: { min_tokens: 3 } },
    says: 'a.b has 2 tokens. The design asks for at least 3.',
  },
  'too-deep': {
    broken: { subjects: [subject('a.b.c.d.e.f.g.h.i')] },
    says: 'a.b.c.d.e.f.g.h.i has 9 tokens. The design allows at most 8.',
  },
  'placeholder-first': {
    broken: {
      subjects: [subject('{t}.orders.made')],
      streams: [{ name: 'S', subjects: ['*.orders.*'] }],
      consumers: [{ stream: 'S', durable_name: 'c', filter_subject: '*.orders.made' }],
    },
    says: 'The filter *.orders.made of consumer c starts with a wildcard. Put made before it.',
  },
  'mixed-case': {
    broken: { subjects: [subject('orders.a'), subject('Orders.b')] },
    says: 'orders and Orders differ only in upper and lower case.',
    fix: 'Merge into orders',
  },
  'mixed-plural': {
    broken: { subjects: [subject('order.a'), subject('orders.b')] },
    says: 'order and orders are the singular and plural of the same word.',
    fix: 'Merge into order',
  },
  'mixed-separator': {
    broken: { subjects: [subject('a.order-made'), subject('a.order_made')] },
    says: 'a.order-made and a.order_made differ only in the separator.',
    fix: 'Merge into order-made',
  },
  synonyms: {
    broken: { subjects: [subject('a.deleted'), subject('a.removed')] },
    says: 'a.deleted and a.removed mean the same.',
    fix: 'Merge into deleted',
  },
  'same-pattern': {
    broken: { subjects: [subject('a.{x}'), subject('a.{y}')] },
    says: 'The server reads both a.{y} and a.{x} as a.*.',
  },
  reserved: {
    broken: { subjects: [subject('$SYS.mine')] },
    says: '$SYS.mine begins with $SYS, which the server and its clients use.',
  },
  'name-refused': {
    broken: { subjects: [subject('a..b')] },
    says: 'a..b: Token 2 is empty. Remove one of the dots, or write a token.',
  },
  'config-refused': {
    broken: { streams: [{ name: 'S', subjects: ['s.>'], max_age: 5e6 }] },
    says: 'S, max_age: Choose 100 ms or more. (10052)',
  },
  'environment-unused': {
    broken: { streams: [{ name: 'A', environments: { dev: { max_msgs: 1 } } }] },
    says: 'A has values for dev, which is not under environments.',
  },
  'keep-differs': {
    broken: {
      subjects: [{ subject: 'a.b.c', keep: '14d' }],
      streams: [{ name: 'A', subjects: ['a.>'], max_age: 3_600e9 }],
    },
    says: 'a.b.c must stay 14 days, but A keeps it 1 h.',
    fix: 'Keep A for 14 days',
  },
  'age-without-unit': {
    broken: { streams: [{ name: 'A', subjects: ['a.>'], max_age: 31_536_000_000 }] },
    says: 'A keeps a message for 31.536 s. As milliseconds, its max_age 31536000000 would be 1 year.',
    fix: 'Keep A for 1 year',
  },
  'wait-without-unit': {
    broken: {
      streams: [{ name: 'A', subjects: ['a.>'] }],
      consumers: [{ stream: 'A', durable_name: 'w', ack_policy: 'explicit', ack_wait: 30_000 }],
    },
    says: 'ack_wait of w has 30000 ns, which is less than a millisecond.',
  },
  'partial-wildcard': {
    broken: { subjects: [subject('a.b*')] },
    says: 'The server reads token 2 of a.b*, b*, as a literal.',
  },
  'unknown-placeholder': {
    broken: { subjects: [subject('a.{x}')] },
    says: '{x} in a.{x} has no type.',
    fix: 'Describe {x}',
  },
  'many-subjects': {
    broken: {
      placeholders: [{ name: 'id', type: 'uuid', distinct: 2_100_000 }],
      subjects: [subject('a.{id}.made')],
      streams: [{ name: 'S', subjects: ['a.>'] }],
    },
    says: 'S will have about 2,100,000 different subjects, most of them from a.{id}.made. Listing them is slow.',
  },
  'consumer-not-durable': {
    broken: { streams: [{ name: 'S', subjects: ['a.>'] }], consumers: [{ stream: 'S', name: 'c' }] },
    says: 'Consumer c has no durable_name, so the server deletes it after 5 s without a reader.',
    fix: 'Make it durable',
  },
  'no-dead-letters': {
    broken: {
      streams: [{ name: 'S', subjects: ['a.>'] }],
      consumers: [{ stream: 'S', durable_name: 'c', max_deliver: 5 }],
    },
    says: 'After 5 deliveries the server stops delivering a message to c, and no stream keeps the advisory about it.',
    fix: 'Add stream DEAD_LETTERS',
  },
  'permission-denies': {
    broken: {
      subjects: [subject('a.b', { publishers: ['shop'] })],
      roles: [{ name: 'shop', publish: { allow: ['c.>'] } }],
    },
    says: 'shop publishes a.b, but its role shop does not permit this.',
    fix: 'Permit a.b',
  },
  'permission-allows-all': {
    broken: { roles: [{ name: 'admin', publish: { allow: ['>'] } }] },
    says: 'admin can publish on every subject.',
    fix: 'Allow only planned subjects',
  },
  'permission-one-ack-form': {
    broken: { roles: [{ name: 'billing', publish: { allow: ['$JS.ACK.ORDERS.billing.>'] } }] },
    says: 'billing may not publish on $JS.ACK.*.*.ORDERS.billing.>.',
    fix: 'Allow both forms',
  },
  'placeholder-values': {
    broken: { placeholders: [{ name: 'x', type: 'pattern', pattern: '[a-z]{2}', examples: ['eu', 'x1'] }] },
    says: '{x}: x1 is not matched by [a-z]{2}.',
  },
  'mapping-refused': {
    broken: { mappings: [{ subject: 'a.*', to: [{ subject: 'b.{{wildcard(2)}}' }] }] },
    says: 'a.*: token 2, {{wildcard(2)}}: the source does not have this wildcard.',
  },
  'mapping-loops': {
    broken: {
      mappings: [
        { subject: 'a', to: [{ subject: 'b' }] },
        { subject: 'b', to: [{ subject: 'a' }] },
      ],
    },
    says: 'a → b → a: these mappings form a circle and only exchange subjects.',
  },
  'mapping-drops': {
    broken: { mappings: [{ subject: 'a', to: [{ subject: 'a', weight: 60 }] }] },
    says: 'a loses 40 percent of its messages.',
  },
  'mapping-overlaps': {
    broken: {
      mappings: [
        { subject: 'a.*', to: [{ subject: 'x' }] },
        { subject: 'a.b', to: [{ subject: 'y' }] },
      ],
    },
    says: 'a.* and a.b match the same subjects. The server uses only one of them.',
  },
  'payload-too-large': {
    broken: { subjects: [subject('a.b', { size: 2_000_000 })] },
    says: 'a.b has messages of 2.0 MB. The server allows at most 1.0 MB.',
  },
  'house-form': {
    broken: { subjects: [subject('order.made')] },
    house: 'form: domain.event\ntokens: { domain: { values: [orders] } }',
    says: 'order.made has order as token 1, which is not one of these: orders.',
    fix: 'Rename order to orders everywhere',
  },
  'house-version': {
    broken: { subjects: [subject('orders.made')] },
    house: 'form: domain.version.event',
    says: 'orders.made has no version as token 2.',
    fix: 'Insert v1',
  },
  'house-case': {
    broken: { subjects: [subject('orders.OrderMade')] },
    house: 'case: kebab-case',
    says: 'orders.OrderMade has OrderMade, which is not kebab-case.',
    fix: 'Rename OrderMade to order-made everywhere',
  },
  'house-words': {
    broken: { subjects: [subject('orders.evt')] },
    house: 'words: { evt: made }',
    says: 'orders.evt has evt, but the word is made.',
    fix: 'Rename evt to made everywhere',
  },
};

test('a work queue whose consumer gets only the targets of its schedules has no violation about schedules', () => {
  const design = {
    ...emptyDesign('x'),
    subjects: [subject('jobs.plan.{id}', { schedule: '1h' }), subject('jobs.run')],
    streams: [{ ...JOBS, retention: 'workqueue', max_age: 86_400e9 }],
    consumers: [{ stream: 'JOBS', durable_name: 'w', filter_subject: 'jobs.run' }],
  };

  expect(lintDesign(design).filter(({ rule }) => rule.startsWith('schedule-'))).toEqual([]);
});

describe('each rule', () => {
  test.each(Object.keys(LINT_RULES) as LintRuleId[])(
    '%s reports a violation, offers a working fix and can be turned off',
    (rule) => {
      const { broken, says, fix, house, limits = null } = CASES[rule];
      const design = { ...emptyDesign('x'), ...broken };
      const rules = house === undefined ? null : parseHouseRules(house).rules;
      const lint = (one: Design) => lintDesign(one, rules, limits);

      const found = lint(design).filter((violation) => violation.rule === rule);

      expect(found.map((violation) => violation.text)).toContain(says);
      expect(lint(emptyDesign('x'))).toEqual([]);
      expect(lint({ ...design, lint: { [rule]: 'off' } }).some((violation) => violation.rule === rule)).toBe(false);
      expect(lint({ ...design, lint: { [rule]: 'note' } }).find((violation) => violation.rule === rule)?.severity).toBe(
        'note',
      );
      if (fix === undefined) return;
      const offered = found
        .find((violation) => violation.text === says)
        ?.fixes.find((candidate) => candidate.title === fix);
      if (offered === undefined) throw new Error(`no fix ${fix}`);
      const corrected = applyChange(design, offered.change(design)).design;
      expect(lint(corrected).filter((violation) => violation.rule === rule && violation.text === says)).toEqual([]);
    },
  );
});

test('tells of a role once, whatever number of subjects it denies', () => {
  const design: Design = {
    ...emptyDesign('x'),
    subjects: ['a.b', 'a.c'].map((name) => ({ subject: name, subscribers: ['shop'] })),
    roles: [{ name: 'shop', subscribe: { allow: ['c.>'] }, publish: { allow: ['c.>'] } }],
  };

  const [violation, ...others] = lintDesign(design).filter((violation) => violation.rule === 'permission-denies');

  expect(others).toEqual([]);
  expect(violation?.text).toBe('shop receives a.b and 1 more, but its role shop does not permit this.');
  expect(applyChange(design, violation!.fixes[0]!.change(design)).design.roles[0]?.subscribe).toEqual({
    allow: ['c.>', 'a.b', 'a.c'],
  });
});

test('reports a value of the wrong type, because the server refuses the configuration', () => {
  const found = lintDesign({
    ...emptyDesign('x'),
    streams: [{ name: 'S', subjects: ['s.>'], max_age: 'one week', max_msgs: '1000' }],
    consumers: [{ stream: 'S', durable_name: 'c', max_ack_pending: 'many' }],
  });

  expect(found.filter((violation) => violation.rule === 'config-refused').map((violation) => violation.text)).toEqual([
    'S, max_msgs: it must be a number, not "1000".',
    'S, max_age: Write a duration such as 30s or 7d.',
    'Consumer c, max_ack_pending: it must be a number, not "many".',
  ]);
});

test.each([
  ['v2.new', []],
  ['orders.new', ['filter-matches-nothing']],
])('knows that a stream renames its messages: a filter %s', (filter_subject, rules) => {
  const renaming = { subject_transform: { src: 'orders.*', dest: 'v2.{{wildcard(1)}}' } };
  const violations = lintDesign({
    ...emptyDesign('x'),
    subjects: [subject('orders.new')],
    streams: [{ name: 'ORDERS', subjects: ['orders.*'], ...renaming }],
    consumers: [{ stream: 'ORDERS', durable_name: 'c', filter_subject }],
  });

  expect(violations.map(({ rule }) => rule).filter((rule) => rule.startsWith('filter'))).toEqual(rules);
});

test('the fix for two overlapping streams makes one a source of the other', () => {
  const design = { ...emptyDesign('x'), ...CASES.overlap.broken };
  const [violation] = lintDesign(design);

  const { streams } = applyChange(design, violation?.fixes[0]?.change(design) ?? { title: '', steps: [] }).design;

  expect(streams[1]).toEqual({
    name: 'LEDGER',
    subjects: ['ledger.>'],
    sources: [{ name: 'ORDERS', filter_subject: 'orders.*.*.cancelled' }],
  });
});

test('reports the unstored subjects of a branch once and offers one stream for them', () => {
  const critical = (text: string) => subject(text, { durability: 'loss-critical' });
  const tolerant = (text: string) => subject(text, { durability: 'loss-tolerant' });
  const mend = (design: Design): Design => {
    const [violation] = lintDesign(design).filter((violation) => violation.rule === 'critical-not-stored');
    const fix = violation?.fixes[0];
    return fix === undefined ? design : mend(applyChange(design, fix.change(design)).design);
  };
  const design: Design = {
    ...emptyDesign('x'),
    subjects: [
      critical('payments.{id}.authorized'),
      critical('payments.{id}.captured'),
      critical('payments.{id}.failed'),
      critical('fleet.{v}.trip'),
      critical('fleet.{v}.alert'),
      tolerant('fleet.{v}.position'),
      critical('orders.{id}.created'),
      critical('orders.{id}.paid'),
      critical('stock'),
    ],
    streams: [{ name: 'ORDERS', subjects: ['orders.*.created'] }],
  };

  const violations = lintDesign(design).filter((violation) => violation.rule === 'critical-not-stored');
  expect(violations.map((violation) => violation.fixes[0]?.title)).toEqual([
    'Add stream PAYMENTS',
    'Add stream FLEET',
    'Widen ORDERS',
    'Add stream STOCK',
  ]);
  expect(violations[0]).toMatchObject({
    target: { is: 'branch', path: 'payments' },
    text: '3 subjects of payments are loss-critical, but no stream stores them. Subscribers that are not connected miss them.',
  });

  expect(mend(design).streams.map((stream) => [stream.name, stream.subjects])).toEqual([
    ['ORDERS', ['orders.>']],
    ['PAYMENTS', ['payments.>']],
    ['FLEET', ['fleet.*.trip', 'fleet.*.alert']],
    ['STOCK', ['stock.>', 'stock']],
  ]);
  expect(lintDesign(mend(design)).filter((violation) => violation.severity === 'error')).toEqual([]);

  const crossing = { ...design, subjects: [...design.subjects, critical('{tenant}.created')] };
  const [payments, , , , created] = lintDesign(crossing).filter(
    (violation) => violation.rule === 'critical-not-stored',
  );
  expect(created?.text).toContain('A stream needs subjects that begin with a literal token.');
  expect(created?.fixes.map((fix) => fix.title)).toEqual(['Declare loss-tolerant']);
  const { streams } = applyChange(crossing, payments!.fixes[0]!.change(crossing)).design;
  // The fix lists the subjects one by one, because payments.> would overlap with {tenant}.created.
  expect(streams[1]?.subjects).toEqual(['payments.*.authorized', 'payments.*.captured', 'payments.*.failed']);
});

test('reports a role without a list of allowed subjects and offers the planned ones', () => {
  const design: Design = {
    ...emptyDesign('x'),
    subjects: [subject('fleet.{v}.position', { publishers: ['car'], subscribers: ['map'] })],
    roles: [
      { name: 'vehicle', members: ['car'], publish: { allow: ['fleet.>'] } },
      { name: 'map', subscribe: { allow: [], deny: ['billing.>'] }, allow_responses: true },
      { name: 'closed', publish: { deny: ['>'] }, subscribe: { allow: ['a.b'] } },
    ],
  };
  const found = lintDesign(design).filter((violation) => violation.rule === 'permission-allows-all');

  expect(found.map((violation) => violation.text)).toEqual([
    'vehicle can subscribe to every subject, because it has no list of allowed subjects.',
    'map can subscribe to every subject that is not denied, because it has no list of allowed subjects.',
  ]);
  const [vehicle, map] = found.map((violation) => applyChange(design, violation.fixes[0]!.change(design)).design.roles);
  expect(vehicle?.[0]?.subscribe).toEqual({ allow: ['_INBOX.>'] });
  expect(map?.[1]?.subscribe).toEqual({ allow: ['fleet.*.position', '_INBOX.>'], deny: ['billing.>'] });
});

test('the fix that narrows a stream takes out all loss-tolerant subjects, and keeps wildcards where it can', () => {
  const of = (names: string, durability: string) =>
    names.split(' ').map((name) => subject(`fleet.{v}.${name}`, { durability }));
  const design: Design = {
    ...emptyDesign('x'),
    subjects: [
      ...of('gps.position gps.speed signal', 'loss-tolerant'),
      ...of('trip.begun trip.ended alert', 'loss-critical'),
    ] as Design['subjects'],
    streams: [{ name: 'FLEET', subjects: ['fleet.>', 'others.>'] }],
  };
  const [violation] = lintDesign(design).filter((violation) => violation.rule === 'tolerant-stored');

  const next = applyChange(design, violation!.fixes[0]!.change(design)).design;

  expect(next.streams[0]?.subjects).toEqual(['fleet.*.trip.>', 'fleet.*.alert', 'others.>']);
  expect(lintDesign(next).filter((violation) => violation.rule === 'tolerant-stored')).toEqual([]);
});

test('the fix that narrows a stream keeps its other subjects', () => {
  const design = { ...emptyDesign('x'), ...CASES['tolerant-stored'].broken };
  const fix = lintDesign(design)
    .find((violation) => violation.rule === 'tolerant-stored')
    ?.fixes.find((fix) => fix.title === 'Narrow FLEET');

  expect(applyChange(design, fix?.change(design) ?? { title: '', steps: [] }).design.streams[0]?.subjects).toEqual([
    'fleet.*.trip',
  ]);
});

test('a lint session has the same violations as a new lint, after any edits', async () => {
  const token = fc.constantFrom('orders', 'Order', 'events', '{region}', '{id}', 'created', 'made', '$SYS', '>', 'b*');
  const text = fc.array(token, { minLength: 1, maxLength: 4 }).map((tokens) => tokens.join('.'));
  const durability = fc.constantFrom('loss-critical' as const, 'loss-tolerant' as const);
  const edit = fc.oneof(
    fc.tuple(text, durability).map(
      ([subject, d]) =>
        (design: Design) =>
          addSubjects(design, [{ subject, durability: d, size: 50 }]),
    ),
    fc.nat({ max: 9 }).map((at) => (design: Design) => removeSubjects(design, [at])),
    fc.tuple(fc.nat({ max: 9 }), durability).map(
      ([at, d]) =>
        (design: Design) =>
          updateSubjects(design, [at], { durability: d }),
    ),
    fc.tuple(fc.constantFrom('A', 'B'), text).map(
      ([name, s]) =>
        (design: Design) =>
          addItem(design, 'streams', { name, subjects: [s.replace(/\{\w+\}/g, '*')] }),
    ),
    fc.constant((design: Design) => removeItem(design, 'streams', 0)),
    text.map(
      (s) => (design: Design) =>
        addItem(design, 'consumers', { stream: 'A', durable_name: 'c', filter_subject: s.replace(/\{\w+\}/g, '*') }),
    ),
    fc.constant((design: Design) => updateItem(design, 'placeholders', 0, { type: 'enum', values: ['created'] })),
  );
  await fc.assert(
    fc.property(fc.array(edit, { maxLength: 12 }), (edits) => {
      const session = new LintSession();
      let design = emptyDesign('x');
      session.lint(design);
      for (const edit of edits) {
        design = applyChange(design, edit(design)).design;
        const texts = session.lint(design).map((violation) => [violation.rule, violation.text]);
        expect(texts).toEqual(lintDesign(design).map((violation) => [violation.rule, violation.text]));
      }
    }),
    { numRuns: 150 },
  );
});
