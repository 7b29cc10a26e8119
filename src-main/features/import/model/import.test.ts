import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Design } from '#features/design/model/document.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { importAsyncApi } from './formats/asyncapi/asyncapi.ts';
import { subjectsIn } from './formats/list/subject-list.ts';
import { importDesign, isDesignText } from './index.ts';
import { notesOf } from './remarks/account.ts';
import { read } from './testing/read-import.ts';

/** What was left out, with the reasons. */
const leftOut = ({ lines }: ReturnType<typeof read>): string[] =>
  lines.flatMap((line) => (line.is === 'left out' ? [`${line.line} ${line.found}: ${line.why}`] : []));
const subjectsOf = (design: Design): string[] => design.subjects.map((subject) => subject.subject);

test('AsyncAPI 2: imports parameters, referenced messages, publishers and subscribers', () => {
  const { design, remarks } = importAsyncApi(
    parse(`
asyncapi: 2.6.0
info: { title: Lamps, version: 1.0.0 }
channels:
  light/{streetId}/measured:
    description: How bright it is
    parameters:
      streetId: { schema: { type: string, format: uuid } }
    publish: { message: { $ref: '#/components/messages/m' } }
  light/{streetId}/turn:
    subscribe: { message: { payload: { type: object } } }
components:
  messages: { m: { payload: { $ref: '#/components/schemas/s' } } }
  schemas: { s: { type: object } }
`),
  );

  expect(remarks).toMatchObject([
    { code: 'address-slashes' },
    { code: 'limited-parameter', about: { name: '{streetId}' } },
    { code: 'without-ids-and-version' },
  ]);
  expect(design.subjects).toEqual([
    { subject: 'light.{streetId}.measured', purpose: 'How bright it is', subscribers: ['Lamps'], schema: 's' },
    { subject: 'light.{streetId}.turn', publishers: ['Lamps'], schema: { type: 'object' } },
  ]);
  expect(design.placeholders).toEqual([{ name: 'streetId', type: 'uuid' }]);
  expect(design.schemas).toEqual([{ name: 's', schema: { type: 'object' } }]);
});

test('AsyncAPI of FastStream: takes subjects and queue groups from the NATS binding', () => {
  const { design, notes } = read(`{
    "asyncapi": "2.6.0", "info": { "title": "shop" },
    "channels": {
      "orders.{id}.paid:OnPaid": {
        "bindings": { "nats": { "subject": "orders.{id}.paid", "queue": "billing" } },
        "publish": { "message": { "$ref": "#/components/messages/orders.%7Bid%7D.paid:Message" } }
      },
      "orders.{id}.billed:Publisher": {
        "bindings": { "nats": { "subject": "orders.{id}.billed" } },
        "subscribe": { "message": { "payload": { "type": "object" } } }
      }
    },
    "components": { "messages": { "orders.{id}.paid:Message": { "payload": { "type": "string" } } } }
  }`);

  expect(notes).toEqual([
    expect.stringContaining('paid:OnPaid as'),
    expect.stringContaining('billed:Publisher as'),
    expect.stringContaining('without their ids'),
  ]);
  expect(design.subjects).toEqual([
    { subject: 'orders.{id}.paid', subscribers: [{ name: 'shop', queue: 'billing' }], schema: { type: 'string' } },
    { subject: 'orders.{id}.billed', publishers: ['shop'], schema: { type: 'object' } },
  ]);
});

test('AsyncAPI 3: imports several subjects of one binding and reports a missing channel', () => {
  const { design, notes } = read(`
asyncapi: 3.0.0
info: { title: logs }
channels:
  'logs.info, logs.error:Handle':
    bindings: { nats: { subject: 'logs.info, logs.error' } }
operations:
  'logs.info, logs.error:HandleSubscribe':
    action: receive
    channel: { $ref: '#/channels/logs.info,%20logs.error:Handle' }
    bindings: { nats: { queue: workers } }
  lost: { action: send, channel: { $ref: '#/channels/gone' } }
`);

  const subscribers = [{ name: 'logs', queue: 'workers' }];
  expect(design.subjects).toEqual([
    { subject: 'logs.info', subscribers },
    { subject: 'logs.error', subscribers },
  ]);
  expect(notes).toEqual([
    expect.stringContaining('has no address'),
    'Jetlab left out operation lost, because channels does not have its channel #/channels/gone.',
    expect.stringContaining('without their ids'),
  ]);
});

test('AsyncAPI 3 without addresses: proposes the channel names as subjects', () => {
  const imported = read(`
asyncapi: 3.0.0
info: { title: tasks }
channels:
  tasks.requests: { messages: {} }
  reply: { address: null }
operations:
  onRequest: { action: receive, channel: { $ref: '#/channels/tasks.requests' } }
  answer: { action: send, channel: { $ref: '#/channels/reply' } }
`);

  expect(imported.design.subjects).toEqual([{ subject: 'tasks.requests', subscribers: ['tasks'] }]);
  expect(leftOut(imported)).toEqual(['6 reply: Its address is unknown, or only known at run time.']);
  expect(notesOf(imported)).toEqual([
    'Jetlab found no address of these channels, so it proposes their names as subjects: tasks.requests.',
    expect.stringContaining('without their ids'),
  ]);
});

test('notes each subject that the server would refuse or read differently', () => {
  const { notes } = read(
    '{"asyncapi":"3.0.0","channels":{"a":{"address":"shop-{env}-orders.v1"},"b":{"address":"a..b"}}}',
  );

  expect(notes).toHaveLength(3);
  expect(notes[1]).toContain('shop-{env}-orders');
});

test.each([null, 5, [], {}, { asyncapi: 1, channels: 5 }, { channels: {} }])(
  'imports no subjects from the invalid AsyncAPI document %j',
  (document) => {
    expect(importAsyncApi(document).design.subjects).toEqual([]);
  },
);

test('stops at a circular reference', () => {
  expect(subjectsOf(importAsyncApi({ channels: { a: null, b: { $ref: '#/channels/b' } } }).design)).toEqual(['a', 'b']);
});

test('nats-server.conf: imports users, permissions, variables, mappings and accounts', () => {
  const { design, notes } = read(`
port: 4222 # as usual
system_account = SYS
READER = { subscribe: [ "orders.>", "_INBOX.>" ], publish: "$JS.API.INFO" }
accounts {
  SYS { users: [ { user: sys, password: x } ] }
  SHOP: {
    jetstream: enabled
    default_permissions { publish: { deny: "admin.>" } }
    users = [
      {user: till, password: $TILL_PASSWORD, permissions: { publish: orders.*.paid, allow_responses: { max: 2, expires: "1m" } }}
      {user: report, pass: 'x', permissions: $READER}
      {user: guest}
    ]
    mappings: { "old.*": "orders.$1.paid", plan: [ { destination: plan.a, weight: 40% }, { dest: plan.b, weight: 60 } ] }
  }
  FLEET: { users: [ { nkey: UABC } ], exports: [ { stream: fleet.> } ] }
}
include ./more.conf
`);

  expect(design.roles).toEqual([
    {
      name: 'till',
      account: 'SHOP',
      publish: { allow: ['orders.*.paid'] },
      allow_responses: { max: 2, expires: '1m' },
    },
    {
      name: 'report',
      account: 'SHOP',
      publish: { allow: ['$JS.API.INFO'] },
      subscribe: { allow: ['orders.>', '_INBOX.>'] },
    },
    { name: 'guest', account: 'SHOP', publish: { deny: ['admin.>'] } },
    { name: 'UABC', account: 'FLEET' },
  ]);
  expect(design.mappings).toEqual([
    { account: 'SHOP', subject: 'old.*', to: [{ subject: 'orders.$1.paid' }] },
    {
      account: 'SHOP',
      subject: 'plan',
      to: [
        { subject: 'plan.a', weight: 40 },
        { subject: 'plan.b', weight: 60 },
      ],
    },
  ]);
  expect(subjectsOf(design)).toEqual(['old.*', 'orders.*.paid', 'plan', 'plan.a', 'plan.b', 'orders.>', 'fleet.>']);
  expect(design.accounts).toEqual([{ name: 'SHOP' }, { name: 'FLEET', exports: [{ stream: 'fleet.>' }] }]);
  expect(notes).toEqual([
    'Jetlab did not read the included file ./more.conf. Import a folder that has both files.',
    'A design has no NKey logins. This user is a role, which an export gives a password.',
    'Jetlab left out these fields: port, accounts.*.users.password, accounts.*.jetstream, accounts.*.users.pass.',
  ]);
});

test('nats-server.conf: a subject that two accounts use apart is named, and one account can be taken alone', () => {
  const conf = `
accounts {
  SHOP {
    users: [ { user: app, permissions: { publish: [ "orders.made", prices ] } } ]
    exports: [ { stream: prices } ]
    mappings: { old: orders.made }
  }
  FLEET {
    users: [ { user: app, permissions: { publish: orders.made, subscribe: prices } } ]
    imports: [ { stream: { account: SHOP, subject: prices } }, { service: { account: SYS, subject: ping } } ]
    mappings: { old: trips }
  }
}`;
  const { design, notes, lines, parts } = read(conf);

  expect(design.accounts?.[1]).toEqual({
    name: 'FLEET',
    imports: [{ stream: { account: 'SHOP', subject: 'prices' } }],
  });
  expect(design.mappings.map((mapping) => mapping.account)).toEqual(['SHOP', 'FLEET']);
  expect(notes).toEqual([
    'FLEET imports ping from SYS, which is not in the design.',
    'Several accounts use the same subjects, each for itself: old, orders.made. The design has each of them once. If they mean different things, take one account alone.',
  ]);
  expect(lines.find((line) => line.is === 'subject' && line.became === 'orders.made')).toMatchObject({
    part: 'SHOP, FLEET',
    why: 'These accounts do not share it.',
  });
  expect(parts).toEqual(['SHOP', 'FLEET']);
  expect(parseDesign(printDesign(design)).problems).toEqual([]);

  const alone = importDesign(conf, 'x', 'FLEET').imported?.design;
  expect(alone?.accounts).toBeUndefined();
  expect(alone?.roles).toEqual([
    { name: 'app', publish: { allow: ['orders.made'] }, subscribe: { allow: ['prices'] } },
  ]);
});

test('nats-server.conf: reports the line and column of an error', () => {
  expect(importDesign('accounts {\n  A { users: [ {user: a} \n}\n', 'x').fault).toBe(
    'Line 3, column 1: A value was expected here.',
  );
});

test('NACK: imports several documents, applies the NACK defaults, skips other resources', () => {
  const imported = read(`
apiVersion: v1
kind: ConfigMap
metadata: { name: settings }
---
apiVersion: jetstream.nats.io/v1beta2
kind: Stream
metadata: { name: orders }
spec: { name: ORDERS, subjects: [orders.>], maxAge: 24h, replicas: 3, servers: ['nats://nats:4222'] }
---
apiVersion: jetstream.nats.io/v1beta2
kind: Stream
metadata: { name: newer }
spec: { name: NEWER, shiny: true }
---
apiVersion: jetstream.nats.io/v1beta2
kind: Consumer
metadata: { name: billing }
spec: { streamName: ORDERS, durableName: billing, ackPolicy: explicit, deliverPolicy: lastPerSubject, filterSubject: orders.*.paid }
`);

  const [{ design }, notes] = [imported, notesOf(imported)];
  expect(design.streams).toEqual([
    { name: 'ORDERS', subjects: ['orders.>'], max_age: 86_400e9, num_replicas: 3, storage: 'memory' },
  ]);
  expect(design.consumers).toEqual([
    {
      stream: 'ORDERS',
      durable_name: 'billing',
      ack_policy: 'explicit',
      deliver_policy: 'last_per_subject',
      filter_subject: 'orders.*.paid',
    },
  ]);
  expect(subjectsOf(design)).toEqual(['orders.>']);
  expect(leftOut(imported)).toEqual([
    '3 ConfigMap settings: It is not a resource of NACK.',
    expect.stringMatching(/^12 Stream newer: .*shiny/),
  ]);
  expect(notes).toEqual([
    'orders sets no storage. NACK then uses memory, and so does the design.',
    'billing sets no ackWait. NACK then uses 1 ns, but the design has the 30 s of the server.',
    'Jetlab left out these fields: spec.servers.',
  ]);
});

test('imports JSON stream configurations: one, a list, or an answer of the server', () => {
  const config = { name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3, metadata: { '_nats.level': '1' } };
  const planned = { name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 };
  const info = { config, created: '2026-01-01T00:00:00Z', state: { messages: 5 } };
  const listed = { type: 'io.nats.jetstream.api.v1.stream_list_response', total: 1, streams: [info] };
  for (const value of [config, [config], info, [info], listed])
    expect(read(JSON.stringify(value)).design.streams).toEqual([planned]);

  const { design, notes } = read(
    JSON.stringify([
      { retention: 'limits', storage: 'file', subjects: ['a'] },
      { config: { name: 'KV_settings', subjects: ['$KV.settings.>'] } },
      { stream_name: 'ORDERS', name: 'billing', config: { durable_name: 'billing', ack_policy: 'explicit' } },
    ]),
    'events',
  );
  expect(design.streams).toEqual([
    { name: 'events', retention: 'limits', storage: 'file', subjects: ['a'] },
    { name: 'KV_settings', subjects: ['$KV.settings.>'] },
  ]);
  expect(design.consumers).toEqual([{ stream: 'ORDERS', durable_name: 'billing', ack_policy: 'explicit' }]);
  expect(notes).toEqual(['Jetlab found no name in the configuration, so it calls the stream events, after the file.']);
});

test.each([
  ['CSV', 'Subject,Owner,Msg/s,Partitions\r\n"orders.{id}.paid",billing,"1,200",3\r\norders/eu/created,,,\r\n'],
  [
    'a spreadsheet with a title',
    'Our topics;;;\n;;;\nTopic;Team;Rate;Partitions\norders.{id}.paid;billing;1.200,0;3\norders.eu.created;;;\n',
  ],
  [
    'Markdown',
    '# Topics\n\nAll of them:\n\n| Topic | Owner | Msg/s | Partitions |\n|:--|---|--:|---|\n| `orders.<id>.paid` | billing | 1200 | 3 |\n| orders.eu.created | | | |\n\nThe end | really',
  ],
])('imports a table from %s', (_, text) => {
  const { design, notes } = read(text);

  expect(design.subjects).toEqual([
    { subject: 'orders.{id}.paid', owner: 'billing', rate: 1200 },
    { subject: 'orders.eu.created' },
  ]);
  expect(design.placeholders).toEqual([{ name: 'id', type: 'string' }]);
  const rest = text.startsWith('#') ? ['Jetlab took nothing from these lines: 3, 10.'] : [];
  const unit = text.includes('Rate') ? ['Rate: Jetlab reads 1.200,0 and the like as messages per second.'] : [];
  expect(notes).toEqual([
    expect.stringContaining('An empty cell'),
    'Jetlab left out the columns Partitions.',
    ...(text.includes('1,200') ? ['Msg/s: Jetlab reads 1,200 as 1200, and such numbers likewise.'] : []),
    ...(text.includes('Rate') ? [] : [expect.stringMatching(/^The design has orders\S+ as orders/)]),
    ...unit,
    ...rest,
  ]);
});

test('reports an invalid cell and keeps its row', () => {
  const { design, notes } = read('subject,kind\na.b,rumour\n');

  expect(design.subjects).toEqual([{ subject: 'a.b' }]);
  expect(notes[0]).toContain('rumour');
});

test.each([
  ['lines', 'orders.created\norders.paid\r\n\n'],
  ['commas', 'orders.created, orders.paid'],
  ['tabs', 'orders.created\torders.paid'],
  ['bullets', '- orders.created\n* `orders.paid`\n'],
  ['numbers', '1. orders.created\n2) orders.paid'],
  ['a title and remarks', 'Events\norders.created\tsince 2024\norders.paid - paid in full'],
  ['a title with a colon', 'Our events:\n  orders.created\n  orders.paid'],
  ['columns with titles', 'Owner\tSubject\nshop\torders.created\nbilling\torders.paid'],
  ['slashes', '/orders/created\n/orders/paid'],
])('reads subjects pasted with %s', (_, text) => {
  expect(subjectsIn(text)).toEqual(['orders.created', 'orders.paid']);
});

test('reads pasted words without dots as subjects of one token', () => {
  expect(subjectsIn('created\npaid, cancelled')).toEqual(['created', 'paid', 'cancelled']);
});

test('says why it refuses a text, and where a broken text has its error', () => {
  expect(importDesign('', 'x').fault).toBe('It is empty.');
  expect(importDesign('Dear team,\nplease read this.', 'x').fault).toMatch(
    /^Jetlab finds nothing to import in it. It reads AsyncAPI/,
  );
  expect(importDesign('openapi: 3.1.0', 'x').fault).toBe('It is an OpenAPI document. HTTP has no subjects.');
  expect(importDesign('asyncapi: 3.0.0', 'x').fault).toBe('Line 1, column 1: The AsyncAPI document has no channels.');
  expect(importDesign('asyncapi: 3.0.0\nchannels: [', 'x').fault).toMatch(/^Line 2, column \d+: /);
});

test('recognizes a design, even with errors, and does not mistake other formats for one', () => {
  for (const text of [
    'version: 1\nname: a\n',
    '# yaml-language-server: $schema=x\n\nversion: 1\nname: "a\n',
    '{"version":1,"subjects":[]}',
    'name: x\nsubjects: [',
    'name: x\nroles: [{ name: a }]',
  ])
    expect([text, isDesignText(text)]).toEqual([text, true]);
  for (const text of [
    '{"name":"A","subjects":["a.>"]}',
    'Subject,Owner\na.b,c',
    'asyncapi: 3.0.0\nchannels: {}',
    'accounts { A {} }',
    '',
  ])
    expect([text, isDesignText(text)]).toEqual([text, false]);
});

test('imports a list of subjects in JSON or YAML, and no other list', () => {
  for (const text of ['["orders.created", "orders.paid"]', '- orders.created\n- orders.paid\n'])
    expect(subjectsOf(read(text).design)).toEqual(['orders.created', 'orders.paid']);
  expect(importDesign('[\n  "topic",\n  "a.b"\n]', 'x').fault).toMatch(/^Jetlab finds nothing to import/);
});
