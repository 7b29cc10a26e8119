import { expect, test } from 'vitest';
import { importFiles } from '../files/files.ts';
import { gapsOf, read } from '../testing/read-import.ts';
import { accountOf, describeEntry } from './account.ts';

test.each([
  ['const SubjectPaid = prefix + "orders.paid"', 'orders.paid. It looks like a part of a name'],
  ['const SubjectPaid = root +\n  "orders.paid"', 'line 3: orders.paid. It looks like a part of a name'],
  ['const SubjectPaid = $root . "orders.paid";', 'orders.paid. It looks like a part of a name'],
  ['const SubjectPaid = join(prefix, "orders.paid")', 'so it may be only a part of a name'],
  ['const SubjectPrefix = "shop.orders"', 'shop.orders. It looks like the beginning of other names'],
  ['const TopicEnv = "KAFKA_TOPIC"', 'its line has “Env”'],
  ['const SubjectNameTag = "queue_subject"', 'its line has “Tag”'],
  ['val subjectOf = "orders.$id"', '$id looks like a variable'],
])('of the source code %j, the account says %j', (line, said) => {
  expect(gapsOf(`const SubjectNew = "orders.new"\n${line}\n`)).toContain(said);
});

test('the name of a constant can have the letters of base', () => {
  expect(read('const SubjectDatabaseUp = "db.up"\n').design.subjects).toEqual([{ subject: 'db.up' }]);
});

test('a file that is called subjects has them in functions of any name', () => {
  const { design, notes } = read('import os\n\ndef paid(id):\n    return f"orders.{id}.paid"\n', 'subjects');

  expect(design.subjects).toEqual([{ subject: 'orders.{id}.paid' }]);
  expect(notes).toContain('Jetlab takes orders.{id}.paid as a subject, because of the name of the file.');
});

const MESSAGE = 'components: { messages: { m: { payload: { type: string } } } }';
const operation = (more: string) =>
  `channels: { c: { address: a } }\noperations: { o: { action: send, channel: { $ref: '#/channels/c' }, ${more} } }`;

test.each([
  ['channels: { c: { address: a, publish: { message: { payload: { type: string } } } } }', 'channels.*.publish'],
  ["channels: { c: { address: '${topic.name}' } }", 'cannot work out what ${topic.name} is'],
  ["channels: { c: { address: 'a.{id}', parameters: { id: { enum: [x] } } }, d: { address: 'b.{id}' } }", 'limits it'],
  [operation('message: { payload: { type: string } }'), 'operations.*.message'],
  [operation('bindings: { amqp: { cc: [k] }, kafka: { topic: t } }'), 'bindings.*.cc, operations.*.bindings.*.topic'],
  [`${operation("messages: [{ $ref: '#/components/messages/m' }]")}\n${MESSAGE}`, 'which its channel does not list'],
  [`channels: { c: { address: a } }\n${MESSAGE}`, 'line 4: Nothing refers to components.messages.m'],
  ['channels: { c: { address: a, messages: { m: { oneOf: [{}, {}] } } } }', 'It has 2 messages'],
])('AsyncAPI 3 with %j names %j', (rest, said) => {
  expect(gapsOf(`asyncapi: 3.0.0\ninfo: { title: t }\n${rest}\n`)).toContain(said);
});

test('a message of an EventCatalog is on the channel that a service sends it to, and nothing is lost unnamed', async () => {
  const pages = {
    'events/Paid/index.md': 'id: Paid\nsummary: Money came',
    'channels/orders/index.md':
      'id: orders\naddress: orders.{env}\nsummary: All orders\nparameters: { env: { examples: [dev] }, zone: { enum: [a] } }',
    'services/shop/index.md': 'id: shop\nowners: [sales]\nsends: [{ id: Paid, to: [{ id: orders }] }]',
    'services/mail/index.md': 'id: mail\nowners: [it]\nreceives: [{ id: Paid }]',
    'services/idle/index.md': 'id: idle',
  };
  const files = Object.entries(pages).map(([path, head]) => ({
    path,
    bytes: new TextEncoder().encode(`---\nversion: 1.0.0\n${head}\n---\n`),
  }));

  const { imported } = await importFiles(files, 'catalog', null);

  expect(imported?.design).toMatchObject({
    subjects: [{ subject: 'orders.{env}', purpose: 'Money came', publishers: ['shop'], subscribers: ['mail'] }],
    placeholders: [{ name: 'env', examples: ['dev'] }],
  });
  const account = accountOf(imported ?? { lines: [], remarks: [] })
    .map(describeEntry)
    .join('\n');
  expect(account).not.toContain('No channel gives');
  for (const said of [
    'mail names no channel',
    'service idle',
    'shop/index.md, line 4: Jetlab left out these fields: services.owners',
    'mail/index.md, line 4: Jetlab left out these fields: services.owners',
    'without its summary',
    'parameter zone',
  ])
    expect(account).toContain(said);
});

test('a line without a label in what nats stream info prints is named', () => {
  expect(gapsOf('Information for Stream A\n\n  Subjects: a,\n            b\n')).toContain('stream A: the line “b”');
});

test.each([
  ["subjects: 'orders.*,payments.>'", ['orders.*', 'payments.>'], /^$/],
  ["topics: 'a:1:1:compact,b'", ['a', 'b'], /:1:1:compact after/],
  ['database_topic: db.changed', ['db.changed'], /^$/],
  ['topics: [{ name: Orders, topic: shop.orders }]', ['shop.orders'], /left out name/],
  ['topics: [{ name: a.b, output: c.d }]', ['a.b'], /left out output/],
  ['subjects: { prefix: shop.v1, paid: orders.paid }', ['orders.paid'], /shop.v1. It looks like the beginning/],
  ["topic: '^pay-.*'", ['^pay-.*'], /does not look like one/],
  ["topics: 'a,b,'", ['a', 'b'], /^$/],
  ['topics: { a: [b, c] }', ['a.b', 'a.c'], /keys above a name as its first tokens/],
  ['topics: { a.b: { dlq: a.dead } }', ['a.b'], /left out dlq/],
  ['topics: { defaults: { partitions: 3 }, a: { partitions: 1 } }', ['a'], /defaults. It can be a setting/],
  ["topics: { a: '${ENV}.a' }", ['{ENV}.a'], /cannot work out/],
  ["bindings: { in: { destination: '^a.*' } }", ['^a.*'], /does not look like one/],
  ['state_topic: ~/state', ['~.state'], /does not look like one/],
  ['stream.bindings.in: { destination: a }', ['a'], /direction from the keys/],
  ['stream.bindings: { in.destination: a }', ['a'], /direction from the keys/],
  ['dlq_topic: none', ['none'], /does not look like one/],
])('the setting %s gives %j', (setting, subjects, gaps) => {
  const text = `kafka:\n  ${setting}\n`;

  expect(read(text).design.subjects.map(({ subject }) => subject)).toEqual(subjects);
  expect(gapsOf(text)).toMatch(gaps);
});

test('a user of Mosquitto can have any name, and shares its role with nobody', () => {
  const { roles } = read('topic read a\nuser anonymous\ntopic write b\nuser John Doe\ntopic c').design;

  expect(roles.map(({ name }) => name)).toEqual(['anonymous_', 'anonymous', 'John Doe']);
});

test('a payload that refers to a part of AsyncAPI that a design lacks is named', () => {
  const channel = "c: { address: a, messages: { n: { payload: { $ref: '#/components/messages/m/payload' } } } }";

  expect(gapsOf(`asyncapi: 3.0.0\nchannels: { ${channel} }\n${MESSAGE}`)).toContain('line 2: The design lacks what');
});

test('a slash in a routing key is a change', () => {
  const bindings = [{ source: 'e', destination: 'q', destination_type: 'queue', routing_key: 'x/y' }];

  expect(read(JSON.stringify({ queues: [{ name: 'q' }], bindings })).notes).toContain('The design has x/y as x.y.');
});

test.each([
  ['{ publish: $OWN }', 'denies > instead'],
  ['{ publish: { allow: $OWN, deny: $OTHER } }', 'denies > instead'],
  ['{ publish: { deny: [$OWN] } }', 'can allow more'],
  ['$OWN', 'can allow more'],
])('the permissions %s with an unknown variable say what the role gets', (permissions, effect) => {
  const text = `authorization {\n  users: [{ user: a, permissions: ${permissions} }]\n}`;

  expect(gapsOf(text)).toMatch(new RegExp(`Assumed, line 2: .*${effect}`));
  expect(read(text).design.roles[0]?.publish?.deny?.includes('>') ?? false).toBe(effect.includes('>'));
});

test('a page and a folder keep a wildcard that covers other subjects', async () => {
  const [script, table] = ['nats stream add A --subjects a', '| Subject |\n|---|\n| chat.> |\n| chat.all |\n'];
  const page = `${table}\n\`\`\`sh\n${script}\n\`\`\`\n`;

  const { imported } = await importFiles(filesOf({ 'a.sh': script, 'b.md': table }), 'shop', null);

  expect(imported?.design.subjects).toContainEqual({ subject: 'chat.>' });
  expect(read(page).design.subjects).toContainEqual({ subject: 'chat.>' });
  expect(gapsOf(page)).not.toContain('chat.>');
});

test('a folder names the file and the line of a stream that an earlier file has otherwise', async () => {
  const files = filesOf({ 'a.sh': 'nats stream add A --subjects a', 'b.sh': '\nnats stream add A --subjects b' });

  const { imported } = await importFiles(files, 'shop', null);

  expect(imported && accountOf(imported)).toContainEqual({
    kind: 'left out',
    code: 'merge-conflict',
    part: 'b.sh',
    line: 2,
    text: 'Another file has the stream A too, and its values stay. They differ in subjects.',
  });
});

function filesOf(texts: Record<string, string>) {
  return Object.entries(texts).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }));
}
