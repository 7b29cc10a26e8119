import { expect, test } from 'vitest';
import { emptyDesign } from '#features/design/model/document.ts';
import { asyncApi } from '#features/design/model/export/asyncapi.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { importFiles } from '../files/files.ts';
import { catalogPage } from '../formats/event-catalog/event-catalog.ts';
import { gapsOf, read } from '../testing/read-import.ts';

test('a folder names what a later file says otherwise of the same stream', async () => {
  const file = (path: string, age: string) => ({
    path,
    bytes: new TextEncoder().encode(`{ "name": "A", "subjects": ["a.>"], "max_age": "${age}" }`),
  });
  const files = [file('base.json', '1h'), file('dev.json', '1h'), file('prod.json', '30d')];
  const { imported } = await importFiles(files, 'shop', null);
  expect(imported?.remarks).toMatchObject([
    { code: 'other-environment' },
    { code: 'merge-conflict', part: 'prod.json', about: { name: 'A', fields: ['max_age'] } },
  ]);
});

test('a folder names its hidden entries and its links', async () => {
  const bytes = new TextEncoder().encode('{ "name": "A", "subjects": ["a.>"] }');
  const files = [
    { path: 'a.json', bytes },
    { path: '.nats', bytes: null, skipped: 'hidden' },
    { path: 'b.json', bytes: null, skipped: 'link' },
  ] as const;
  const { imported } = await importFiles(files, 'shop', null);
  expect(imported?.lines.filter(({ is }) => is === 'left out').map(({ found }) => found)).toEqual(['.nats', 'b.json']);
});

test('the length of a month is named as an assumption', () => {
  expect(gapsOf('Subject,Retention\na.b,6 months\na.c,6 min\n')).toBe(
    'Assumed, line 2: 6 months became 180d, with months of 30 days.',
  );
});

test('an indented heredoc of Terraform loses the indentation that its lines share', () => {
  const text =
    'resource "jetstream_stream" "a" {\n  name = "A"\n  description = <<-EOT\n    One\n      two\n  EOT\n}\n';
  expect(read(text).design.streams[0]?.description).toBe('One\n  two\n');
});

test('a command that is not followed is named', () => {
  const script = 'nats stream add A --subjects a.a\nlater() {\n  nats stream add B --subjects b.a\n}\n"$@"\n';

  expect(read(script).account).toContainEqual(expect.objectContaining({ code: 'unknown-command', line: 5 }));
});

test('each drawn tree has its own root, and other lines are named', () => {
  const text = 'orders\n├── created\n└── paid\n\npayments\n└── charged\n\naudit.login\n';
  const subjects = read(text).design.subjects.map(({ subject }) => subject);
  expect(subjects).toEqual(['orders.created', 'orders.paid', 'payments.charged']);
  expect(gapsOf(text)).toMatch(/lines?:? 8/);
});

test('printed information keeps policies of several words, and names metadata and rounded sizes', () => {
  const text = `Information for Stream A
  Subjects: a.>
  Discard Policy: New Per Subject
  Maximum Bytes: 9.3 GiB
Metadata:
  owner: shop
Information for Consumer A > w
  Deliver Policy: Last Per Subject
`;
  expect(read(text).design).toMatchObject({
    streams: [{ discard: 'new', discard_new_per_subject: true }],
    consumers: [{ deliver_policy: 'last_per_subject' }],
  });
  expect(gapsOf(text)).toMatch(/metadata owner[^]*line 4: .*rounded/);
});

test.each([
  ['backoff', '{ "stream_name": "A", "config": { "name": "w", "ack_policy": "all", "backoff": [1000, 5000] } }'],
  ['consumer_limits', '{ "name": "A", "subjects": ["a.>"], "consumer_limits": { "inactive_threshold": 3600 } }'],
])('no unit is guessed inside %s', (field, text) => {
  expect(gapsOf(text)).toContain(field);
});

test('a deliver policy that Terraform sets to false is not chosen', () => {
  const text = `resource "jetstream_consumer" "w" {
  stream_id = "JETSTREAM_STREAM_A"
  durable_name = "w"
  deliver_new = false
  deliver_last = true
}`;
  expect(read(text).design.consumers).toMatchObject([{ deliver_policy: 'last' }]);
});

test.each([
  [
    'data:\n  init.sh: nats stream add A --subjects a.x\n  b.json: \'{"name":"B","subjects":["b.>"]}\'\n',
    /line 3: b\.json/,
  ],
  ['nats stream add A --subjects a.x\n  --max-age 7d\n', /line 2: .*backslash/],
  [
    'streams:\n  - {name: A, subjects: [a.>], replicas: 1}\nconsumers:\n  - {stream: A, name: long, durable_name: c, filter_subject: a.x}',
    /name long/,
  ],
  ['const SubjectPaid = "shop.orders" + suffix\nconst SubjectNew = "shop.new"\n', /line 1: shop\.orders\. .*part/],
])('what does not reach the design is named: %s', (text, said) => {
  expect(gapsOf(text)).toMatch(said);
});

test.each([
  [
    'const SubjectIn = "users." + id + ".login"\nconst SubjectPaid = "orders" + ".paid"\n',
    ['users.*.login', 'orders.paid'],
  ],
  ['SUBJECT_A = "orders.new"\nSUBJECT_B = "orders.paid"\n', ['orders.new', 'orders.paid']],
  [
    '| Subject | Keep |\n|-|-|\n| `a.x` (new), `a.y` (was `b.y`) | 7d |\n| `c.*` except `c.x` | 1d |',
    ['a.x', 'a.y', 'c.*'],
  ],
])('takes only the names that a text means: %s', (text, subjects) => {
  expect(read(text).design.subjects.map(({ subject }) => toPattern(subject))).toEqual(subjects);
});

test('EventCatalog: numbers stay as they are written', () => {
  const head = 'id: 404\nversion: 1.0.0\nparameters: { branch: { enum: [001, 1.10, 1234567890123456789] } }';

  expect(catalogPage('channels/c/index.md', `---\n${head}\n---\n`)?.fields).toMatchObject({
    id: '404',
    parameters: { branch: { enum: ['001', '1.10', '1234567890123456789'] } },
  });
});

test('the topics in the settings of a Compose file are named beside its commands', () => {
  const text = [
    'services:',
    '  kafka:',
    '    environment:',
    '      KAFKA_CREATE_TOPICS: orders:3:1,payments:1:1',
    '  setup:',
    '    command: nats stream add A --subjects a.x --defaults',
  ].join('\n');

  expect(gapsOf(text)).toContain('line 4: Jetlab took only the commands, and left out the names orders, payments.');
});

test.each([
  'kafka-configs.sh --alter --entity-type topics --entity-name a --add-config retention.ms=604800000',
  'kafka-topics --delete --topic a',
  'rpk topic alter-config a --set retention.ms=604800000',
])('the later change %j of a topic is named as one', (change) => {
  const text = `kafka-topics --create --topic a --config retention.ms=1000\n${change}\n`;

  expect(gapsOf(text)).toMatch(/line 2: Jetlab does not follow .*The design lacks what it changes/);
});

test('accounts, and the retention, schedule and order of a subject come back from an AsyncAPI export', () => {
  const subjects = [{ subject: 'a.b', keep: '30d', schedule: 'repeats', order: 'customer' }];
  const parts = { subjects, accounts: [{ name: 'SHOP' }, { name: 'PARTNER' }] };

  expect(read(asyncApi({ ...emptyDesign('a'), ...parts })).design).toMatchObject(parts);
});

test('a stream in a ConfigMap is refused by its entry', () => {
  const text = 'apiVersion: v1\nkind: ConfigMap\ndata:\n  orders.json: |\n    { "name": "A", "subjects": ["a"] }\n';

  expect(() => read(text)).toThrow(/line 4: orders.json has the configuration .* Import it by itself/);
});

test("a bucket of Terraform has the provider's history", () => {
  const { design, notes } = read('resource "jetstream_kv_bucket" "k" {\n  name = "settings"\n}\n');

  expect(design.streams).toMatchObject([{ max_msgs_per_subject: 5 }]);
  expect(notes).toContain('history: 5 is implied here, as the default of the Terraform provider.');
});

test('a printed consumer keeps the sequence at which it starts', () => {
  const text = 'Information for Consumer A > w\n\nConfiguration:\n\n  Deliver Policy: From Sequence 100\n';

  expect(read(text).design.consumers).toMatchObject([{ deliver_policy: 'by_start_sequence', opt_start_seq: 100 }]);
});

test('--max-pending=-1 leaves the limit to the server, as the nats command does', () => {
  const text = 'nats consumer add A c --pull --max-pending=-1 --defaults\n';

  expect(read(text).design.consumers[0]).not.toHaveProperty('max_ack_pending');
  expect(gapsOf(text)).toContain('takes as not set');
});
