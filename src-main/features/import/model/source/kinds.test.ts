import { expect, test } from 'vitest';
import { consumerName } from '#features/design/model/document.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { importFiles } from '../files/files.ts';
import { importDesign } from '../index.ts';
import { notesOf } from '../remarks/account.ts';
import { OLD_ARCHIVE } from '../testing/old-archive.ts';
import { read } from '../testing/read-import.ts';

const patterns = (text: string): string[] => read(text).design.subjects.map((subject) => toPattern(subject.subject));
const leftOut = (text: string): string[] =>
  read(text).lines.flatMap((line) => (line.is === 'left out' ? [line.found] : []));

test.each<[kind: string, text: string, subjects: string[]]>([
  [
    'topics of Strimzi',
    'apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: { name: paid }\nspec: { topicName: Orders.Paid }\n',
    ['Orders.Paid'],
  ],
  [
    'a JulieOps descriptor',
    'context: shop\nenv: eu\nprojects:\n  - name: till\n    streams: [{ topics: { read: [other] } }]\n    topics: [{ name: paid, dataType: avro }, { name: open }]\n',
    ['shop.eu.till.paid.avro', 'shop.eu.till.open'],
  ],
  [
    'a script for Kafka',
    'TOPICS=("orders.paid" "orders.open")\nfor t in "${TOPICS[@]}"; do\n  kafka-topics.sh --create \\\n    --topic "$t" --partitions 3\ndone\nkafka-topics --list --topic other\n',
    ['orders.paid', 'orders.open'],
  ],
  [
    'topics in Terraform',
    'variable "env" {}\nlocals { names = { paid = 3, open = 1 } }\nresource "kafka_topic" "t" {\n  for_each = local.names\n  name = "${var.env}.orders.${each.key}"\n}\n',
    ['*.orders.paid', '*.orders.open'],
  ],
  [
    'definitions of RabbitMQ',
    '{"exchanges":[{"name":"shop","type":"topic","vhost":"/"},{"name":"all","type":"fanout"}],"queues":[{"name":"q"},{"name":"idle"}],"bindings":[{"source":"shop","destination":"q","routing_key":"orders.#"},{"source":"all","destination":"q","routing_key":"*"},]}',
    ['orders.>', 'all'],
  ],
  [
    'the usual permissions beside an account',
    'authorization { default_permissions { publish: "shop.>" } }\naccounts { SHOP { users: [{ user: till }], exports: [{ stream: "shop.paid" }] } }\n',
    ['shop.>', 'shop.paid'],
  ],
  ['an access control list of Mosquitto', 'user till\ntopic read shop/+/paid\ntopic $SYS/#\n', ['shop.*.paid']],
  [
    'entities of Home Assistant',
    'sensor:\n  - name: Hall\n    state_topic: hall/temperature\n    json_attributes_topic: hall/temperature\n    value_template: "{{ value_json.t }}"\n  - command_topic: "{{ base }}/set"\n',
    ['hall.temperature'],
  ],
  [
    'a tree of values in YAML',
    'words: [created]\nsubjects:\n  order:\n    paid: shop.order.paid\n',
    ['shop.order.paid'],
  ],
  [
    'a tree of keys in YAML',
    'orders:\n  created: A customer ordered it\n  item: { added: , gone: }\n',
    ['orders.created', 'orders.item.added', 'orders.item.gone'],
  ],
  [
    'a drawn tree',
    'shop\n├── orders\n│   ├── paid   # in full\n│   └── {id}\n└── stock\n',
    ['shop.orders.paid', 'shop.orders.*', 'shop.stock'],
  ],
  ['an indented tree', 'shop\n  orders\n    paid\n  stock\n', ['shop.orders.paid', 'shop.stock']],
  [
    'a tree whose lines continue the one above',
    'home/[in/out]/light --> 0 - 100\n\t\t\t /door\n\t/stairs\n',
    ['home.*.light', 'home.*.door', 'home.stairs'],
  ],
  [
    'text about subjects',
    '# Subjects\n**Format**: `shop.{area}.{event}`\n- `shop.orders.{event}` - orders\n\n**Examples**:\n```\nshop.orders.paid\n```\n**Format**: `dlq.{subject}`\n```\ndlq.shop.orders.paid\n```\nSee `README.md`.\n',
    ['shop.orders.*', 'dlq.>'],
  ],
  [
    'a table whose names have a prefix above it',
    '## Edge\nPrefix: `shop/<id>/`\n\n| MQTT topic | Note |\n|--|--|\n| `door`, `light/+` | x |\n| as above | y |\n',
    ['shop.*.door', 'shop.*.light.*'],
  ],
  [
    'a table that a program printed',
    '╭──────────────────────╮\n│ 2 Subjects in ORDERS │\n├─────────┬────────────┤\n│ Subject │ Subject    │\n├─────────┼────────────┤\n│ shop.a  │ shop.b     │\n╰─────────┴────────────╯\n',
    ['shop.a', 'shop.b'],
  ],
  [
    'constants in a program',
    'package shop\n\nimport "github.com/nats-io/nats.go"\n\nconst (\n\tSubjectPaid = "orders.%s.paid" // in full\n\tStreamOrders = "ORDERS"\n)\n',
    ['orders.*.paid'],
  ],
  [
    'an enum in a program',
    "export enum Subjects {\n  Paid = 'order:paid',\n}\nnc.publish(`stock.${item}.moved`);\nconsole.log('a.b');\n",
    ['order:paid', 'stock.*.moved'],
  ],
  [
    'bindings of Spring Cloud Stream',
    'spring:\n  cloud:\n    stream:\n      bindings:\n        pay-in-0: { destination: orders.paid, group: billing }\n',
    ['orders.paid'],
  ],
  [
    'bindings of RabbitMQ in Terraform',
    'resource "rabbitmq_binding" "b" {\n  source = "shop"\n  destination = "q"\n  routing_key = "orders.#"\n}\n',
    ['orders.>'],
  ],
  [
    'a list without code marks',
    '# Events\n\n- `orders.paid`\n- stock.moved: in the shop\n- see README.md\n',
    ['orders.paid', 'stock.moved'],
  ],
  [
    'headings about MQTT topics',
    '## home/hall/light\nState.\n## home/hall/light/set\nMQTT only.\n',
    ['home.hall.light', 'home.hall.light.set'],
  ],
  ['names of topics alone', 'orders-paid\norders\n__consumer_offsets\n', ['orders-paid', 'orders']],
])('opens %s', (_, text, subjects) => {
  expect(patterns(text)).toEqual(subjects);
});

test('opens streams and consumers from Terraform and from commands', () => {
  const terraform = read(`
variable "days" { default = 7 }
resource "jetstream_stream" "orders" {
  name = "ORDERS"
  subjects = ["orders.>"]
  max_age = 60 * 60 * 24 * var.days
}
resource "jetstream_consumer" "billing" {
  stream_id = jetstream_stream.orders.id
  durable_name = "billing"
  deliver_all = true
}
resource "jetstream_kv_bucket" "b" { name = "settings" }
`).design;
  const commands = read(`nats stream add ORDERS --subjects="orders.>" --max-age=7d --server nats://here --defaults
nats consumer add ORDERS billing --pull --defaults`).design;

  for (const { streams, consumers, subjects } of [terraform, commands]) {
    expect(streams[0]).toMatchObject({ name: 'ORDERS', subjects: ['orders.>'], max_age: 7 * 86_400e9 });
    expect(consumers.map((consumer) => `${consumer.stream}/${consumerName(consumer)}`)).toEqual(['ORDERS/billing']);
    expect(subjects).toEqual([{ subject: 'orders.>' }]);
  }
  expect(terraform.streams[1]).toMatchObject({ name: 'KV_settings', subjects: ['$KV.settings.>'] });
});

test('opens what nats account backup writes', () => {
  const backup = (type: string, value: object): object => ({
    type,
    configuration: Buffer.from(JSON.stringify(value)).toString('base64'),
    checksum: 'x',
  });
  const { design } = read(
    JSON.stringify([
      backup('stream', { name: 'ORDERS', subjects: ['orders.>'], description: 'Aufträge' }),
      backup('consumer', { name: 'billing', stream: 'ORDERS', config: { durable_name: 'billing', ack_policy: 'all' } }),
    ]),
  );

  expect(design.streams).toEqual([{ name: 'ORDERS', subjects: ['orders.>'], description: 'Aufträge' }]);
  expect(design.consumers).toEqual([{ stream: 'ORDERS', durable_name: 'billing', ack_policy: 'all' }]);
});

test.each([
  ['nats', { type: 'io.nats.jetstream.api.v1.stream_snapshot_response' }],
  ['jetlab', {}],
])('says which consumers only the archive of a backup of %s has', async (_, type) => {
  const backup = {
    ...type,
    config: { name: 'ORDERS', subjects: ['orders.>'], retention: 'limits', storage: 'file' },
    state: { messages: 9, consumer_count: 2 },
  };
  const files = [
    { path: 'ORDERS/backup.json', bytes: new TextEncoder().encode(JSON.stringify(backup)) },
    { path: 'ORDERS/stream.tar.s2', bytes: null },
  ];

  const { imported } = await importFiles(files, 'ORDERS', null);

  expect(imported?.design.streams).toMatchObject([{ name: 'ORDERS' }]);
  expect(notesOf(imported ?? { remarks: [] }).join(' ')).toContain('The backup counts 2 consumers of ORDERS');
  expect(imported?.lines.at(-1)).toMatchObject({
    is: 'left out',
    why: [{ about: { fault: expect.stringContaining('at most 5 MB') } }],
  });
});

test('takes the consumers of a backup from its archive, unless that is damaged', async () => {
  const backup = {
    config: { name: 'ORDERS', subjects: ['orders.>'], retention: 'limits', storage: 'file' },
    state: { messages: 0, consumer_count: 1 },
  };
  const archive = Buffer.from(OLD_ARCHIVE, 'base64');
  const read = (bytes: Uint8Array) =>
    importFiles(
      [
        { path: 'ORDERS/stream.tar.s2', bytes },
        { path: 'ORDERS/backup.json', bytes: new TextEncoder().encode(JSON.stringify(backup)) },
      ],
      'ORDERS',
      null,
    );

  const { imported } = await read(archive);
  const damaged = await read(archive.subarray(0, 900));

  expect(imported?.design.consumers).toMatchObject([{ stream: 'ORDERS', durable_name: 'billing', ack_wait: 30e9 }]);
  expect(notesOf(imported ?? { remarks: [] }).join(' ')).not.toContain('archive');
  expect(imported?.lines.at(-1)).toMatchObject({ part: 'ORDERS/stream.tar.s2', line: null, is: 'consumer' });
  expect(damaged.imported?.design.consumers).toEqual([]);
  expect(notesOf(damaged.imported ?? { remarks: [] }).join(' ')).toContain('Jetlab could not read it');
});

test('takes from a Helm template what it has, and names the rest by its expressions', () => {
  const template = `{{- if .Values.on }}
apiVersion: jetstream.nats.io/v1beta2
kind: Stream
metadata: { name: orders }
spec:
  name: ORDERS
  subjects: [orders.>]
  replicas: {{ .Values.replicas }}
{{- end }}
---
apiVersion: jetstream.nats.io/v1beta2
kind: ObjectStore
metadata:
  name: {{ .Values.bucket | quote }}
spec:
  bucket: {{ .Values.bucket | quote }}
`;
  const { design, lines, notes } = read(template);

  expect(design.streams).toMatchObject([{ name: 'ORDERS', subjects: ['orders.>'] }]);
  expect(design.streams[0]).not.toHaveProperty('num_replicas');
  expect(lines).toMatchObject([
    { line: 3, is: 'stream', why: 'Only the chart has the values of replicas.' },
    { line: 7, is: 'subject' },
    { line: 12, is: 'left out', found: 'ObjectStore {{ .Values.bucket | quote }}' },
  ]);
  expect(notes.join(' ')).toContain('helm template');
});

test('says of each line what it became, in the order of the file', () => {
  const { lines } = read('topic;owner\nshop/+/paid;till\nsee below;\n#;\nshop/open;till\nshop/open;stock\n');

  expect(lines.map(({ line, found, became, why }) => [line, found, became, why])).toEqual([
    [2, 'shop/+/paid', 'shop.*.paid', ''],
    [3, 'see below', '', 'It looks like a description, and not like a name.'],
    [4, '#', '', 'It stands for every subject.'],
    [5, 'shop/open', 'shop.open', ''],
    [6, 'shop/open', 'shop.open', 'The same subject again. Left out: owner stock.'],
  ]);
});

test('has a line for every item of the design', () => {
  const { design, lines } = read(
    'accounts { SHOP { users: [ { user: till, permissions: { publish: "orders.*" } } ]\n mappings: { old: new } } }',
  );
  const became = new Set(lines.map((line) => `${line.is} ${line.became}`));

  expect([...became].sort()).toEqual(['mapping old', 'role till', 'subject new', 'subject old', 'subject orders.*']);
  expect(lines.map((line) => line.line)).toEqual([1, 1, 2, 2, 2]);
  expect(design.roles).toHaveLength(1);
});

test('names a file that has nothing for a design', () => {
  const faults = [
    '{"type":"record","name":"Order","fields":[]}',
    'services:\n  nats: { image: "nats:2" }\n',
    'port: 4222\nhttp_port: 8222\n',
    'resource "aws_instance" "a" {}\n',
    '╭─────────╮\n│ Streams │\n├──────┬──┴───────╮\n│ Name │ Messages │\n',
  ].map((text) => importDesign(text, 'x').fault);

  expect(faults).toEqual([
    expect.stringContaining('Avro'),
    expect.stringContaining('Docker Compose'),
    expect.stringContaining('nats-server'),
    expect.stringContaining('Terraform'),
    expect.stringContaining('--json'),
  ]);
  expect(leftOut('apiVersion: jetstream.nats.io/v1beta2\nkind: Account\nmetadata: { name: a }\n')).toEqual([
    'Account a',
  ]);
});

test('reads what a team says about its topics in its own words', () => {
  const { design, notes } = read(
    [
      'Topic;Team;Description;Critical?;Messages per day;Retention;Avg. size (KB);Produced by;Comment;Ticket;Consumers',
      'parcel.made;Core;New parcel;yes;180.000;90 days;1,5;core;see wiki;T-1;3',
      'parcel.{id}.state;Core;;x;5.400.000;latest only;2;;;',
      'parcel.stock;Core;;yes;8.640;compacted;;;;',
      'truck.seen;Fleet;Position;no;-;-;;unit;;',
      'mail.send;;;;;until processed;;;;',
    ].join('\n'),
  );

  expect(design.subjects).toEqual([
    {
      subject: 'parcel.made',
      owner: 'Core',
      purpose: 'New parcel; see wiki',
      durability: 'loss-critical',
      rate: 2.08,
      keep: '90d',
      size: 1500,
      publishers: ['core'],
    },
    { subject: 'parcel.{id}.state', owner: 'Core', durability: 'loss-critical', rate: 62.5, keep: 'last', size: 2000 },
    // This compacted topic keeps everything: its subject has no token for the key, so `last` would keep a single
    // message for all parcels.
    { subject: 'parcel.stock', owner: 'Core', durability: 'loss-critical', rate: 0.1, keep: 'forever' },
    { subject: 'truck.seen', owner: 'Fleet', purpose: 'Position', durability: 'loss-tolerant', publishers: ['unit'] },
    { subject: 'mail.send', keep: 'done' },
  ]);
  expect(notes).toEqual([
    expect.stringContaining('“Avg. size (KB)” is read as'),
    expect.stringContaining('An empty cell'),
    'Jetlab left out the columns Ticket, Consumers.',
    expect.stringContaining('1,5 KB as 1,500 bytes'),
    'Critical?: Jetlab reads “x” as loss-critical.',
  ]);
});

test.each([
  ['a list of its tool', 'Topic: a.b\tPartitionCount: 1\tConfigs: cleanup.policy=delete,retention.ms=604800000\n'],
  ['a table', 'topic,retention_ms,cleanup_policy\na.b,604800000,delete\n'],
  ['a command', 'kafka-topics --create --topic a.b --config retention.ms=604800000\n'],
  [
    'a resource',
    'apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: { name: a.b }\nspec: { config: { retention.ms: 604800000 } }\n',
  ],
  ['Terraform', 'resource "kafka_topic" "t" {\n  name = "a.b"\n  config = { "retention.ms" = "604800000" }\n}\n'],
])('keeps the retention of a topic of Kafka from %s', (_, text) => {
  expect(read(text).design.subjects).toEqual([{ subject: 'a.b', keep: '7d' }]);
});

test('keeps the wildcard of a permission beside the subjects of another file', async () => {
  const files = Object.entries({
    'a.conf': 'authorization { users: [{ user: till, permissions: { publish: ["shop.>", "test.>"] } }] }',
    'b.csv': 'Topic,Owner\nshop.paid,till\n',
  }).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }));

  const { imported } = await importFiles(files, 'shop', null);

  expect(imported?.design.subjects.map((subject) => subject.subject)).toEqual(['shop.>', 'shop.paid', 'test.>']);
  expect(imported?.lines).toContainEqual(expect.objectContaining({ found: 'shop.>', is: 'subject' }));
});

test('buckets of NACK keep their origins, placement and copies, and an unknown field is named', () => {
  const bucket = (kind: string, spec: string) =>
    `apiVersion: jetstream.nats.io/v1beta2\nkind: ${kind}\nmetadata: { name: b }\nspec: { bucket: fleet, ${spec} }\n`;
  const streamOf = (text: string) => read(text).design.streams[0];

  expect(streamOf(bucket('KeyValue', 'mirror: { name: origin }'))).toMatchObject({
    name: 'KV_fleet',
    mirror: { name: 'KV_origin' },
    mirror_direct: true,
  });
  expect(streamOf(bucket('KeyValue', 'mirror: { name: origin }'))?.subjects).toBeUndefined();
  expect(
    streamOf(
      bucket(
        'KeyValue',
        'limitMarkerTtl: 5000000000, sources: [{ name: KV_eu }], placement: { cluster: west, tags: [ssd] }, republish: { source: ">", destination: "copy.>" }',
      ),
    ),
  ).toMatchObject({
    subjects: ['$KV.fleet.>'],
    subject_delete_marker_ttl: 5e9,
    sources: [{ name: 'KV_eu', subject_transforms: [{ src: '$KV.eu.>', dest: '$KV.fleet.>' }] }],
    placement: { cluster: 'west', tags: ['ssd'] },
    republish: { src: '>', dest: 'copy.>' },
  });
  expect(streamOf(bucket('ObjectStore', 'placement: { tags: [ssd] }, metadata: { team: maps }'))).toMatchObject({
    name: 'OBJ_fleet',
    placement: { tags: ['ssd'] },
    metadata: { team: 'maps' },
  });
  expect(read(bucket('KeyValue', 'warmth: 3')).lines).toMatchObject([
    { is: 'left out', why: expect.stringContaining('warmth') as string },
  ]);
});
