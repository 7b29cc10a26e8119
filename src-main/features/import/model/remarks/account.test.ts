import { describe, expect, test } from 'vitest';
import { importFiles } from '../files/files.ts';
import { importDesign } from '../index.ts';
import { importOf, read } from '../testing/read-import.ts';
import { accountOf, describeEntry, type AccountEntry } from './account.ts';

/** A sample input for each importer. The tests change the values in ⟦brackets⟧, one at a time. */
const INPUTS: Record<string, string> = {
  Commands: `AGE=⟦7d⟧
for i in ⟦1⟧ 2; do
  nats stream add "S$i" --subjects "⟦jobs⟧.$i.>" --max-age $AGE --replicas ⟦3⟧ --description ⟦work⟧ --colour ⟦red⟧
done
nats consumer add S2 ⟦sorter⟧ --pull --max-deliver ⟦5⟧ --backoff linear --backoff-steps ⟦3⟧ --wait ⟦9s⟧
nats kv add ⟦flags⟧ --history ⟦5⟧ --ttl ⟦1h⟧ --tags ⟦ssd⟧
kafka-topics --create --topic ⟦clicks⟧ --partitions ⟦6⟧ --config retention.ms=⟦60000⟧`,
  'NACK resources': `apiVersion: jetstream.nats.io/v1beta2
kind: Stream
metadata: { name: parcels, namespace: ⟦shop⟧ }
spec: { name: ⟦PARCELS⟧, subjects: [⟦parcels⟧.>], storage: ⟦file⟧, maxAge: ⟦1h⟧, replicas: ⟦3⟧, account: ⟦shop⟧ }
---
apiVersion: jetstream.nats.io/v1beta2
kind: Consumer
metadata: { name: sorter }
spec: { streamName: PARCELS, durableName: ⟦sorter⟧, deliverPolicy: ⟦new⟧, ackPolicy: ⟦explicit⟧, maxDeliver: ⟦5⟧ }
---
apiVersion: jetstream.nats.io/v1beta2
kind: KeyValue
metadata: { name: flags }
spec: { bucket: ⟦flags⟧, history: ⟦5⟧, ttl: ⟦1h⟧, maxMsgs: ⟦9⟧ }`,
  'JetStream configurations': `[{ "name": "⟦A⟧", "subjects": ["⟦a⟧.>"], "max_age": ⟦60000000000⟧, "colour": "⟦red⟧" },
{ "stream_name": "A", "config": { "durable_name": "w", "name": "⟦other⟧", "ack_policy": "⟦all⟧", "max_deliver": ⟦5⟧ } }]`,
  'Streams of a project': `app:
  url: ⟦localhost⟧
  streams:
    - name: ⟦PARCELS⟧
      subjects: [⟦parcels⟧.>]
      maxAge: ⟦604800000⟧
      replicas: ⟦3⟧
      consumers:
        - { name: ⟦sorter⟧, filter: parcels.⟦new⟧, ackWait: ⟦9s⟧, workers: ⟦4⟧ }`,
  Terraform: `resource "jetstream_stream" "a" {
  name = "⟦A⟧"
  subjects = ["⟦a⟧.>"]
  max_age = ⟦60⟧
  replicas = var.⟦copies⟧
}
resource "jetstream_kv_bucket" "flags" {
  name = "⟦flags⟧"
  history = ⟦5⟧
  ttl = var.⟦age⟧
  placement_cluster = "⟦east⟧"
}
resource "kafka_topic" "clicks" {
  name = "⟦clicks⟧"
  partitions = ⟦6⟧
  config = { "retention.ms" = "⟦60000⟧", "segment.ms" = "⟦5000⟧" }
}`,
  'nats-server configuration': `port: ⟦4222⟧
authorization { users: [
  { user: ⟦ann⟧, permissions: { publish: ⟦a⟧.>, subscribe: { deny: [⟦b⟧.>] } } }
  { user: same, permissions: { publish: ⟦c⟧.> } }
  { user: same, permissions: { publish: ⟦d⟧.> } }
  { user: same, permissions: { publish: ⟦e⟧.>, allow_responses: { max: ⟦5⟧ } } }
] }
mappings { "⟦f⟧.*": [{ destination: "⟦g⟧.$1", weight: ⟦50⟧% }] }`,
  'AsyncAPI 3.0.0': `asyncapi: 3.0.0
info: { title: ⟦shop⟧, version: ⟦2⟧.0.0 }
channels:
  created:
    address: ⟦orders⟧.{id}
    description: ⟦new⟧
    parameters: { id: { enum: [⟦a⟧, b], default: ⟦b⟧ } }
operations:
  send: { action: ⟦send⟧, channel: { $ref: '#/channels/created' }, summary: ⟦sends⟧ }`,
  'RabbitMQ definitions': `{ "rabbit_version": "3.12",
"exchanges": [{ "name": "shop", "vhost": "/", "type": "topic", "durable": ⟦true⟧ }],
"queues": [{ "name": "billing", "vhost": "/", "arguments": { "x-message-ttl": ⟦60000⟧ } }],
"bindings": [{ "source": "shop", "vhost": "/", "destination": "⟦billing⟧", "destination_type": "queue", "routing_key": "⟦order⟧.*" }] }`,
  'Kafka topics': `apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: { name: ⟦clicks⟧ }
spec: { partitions: ⟦6⟧, config: { retention.ms: ⟦60000⟧, segment.bytes: ⟦1000⟧ } }`,
  Mosquitto: `user ⟦ann⟧
topic ⟦read⟧ ⟦home⟧/#
pattern write ⟦devices⟧/%u/state`,
  Table: `Subject,Messages per day,Retention,Ticket
⟦a⟧.b,⟦12⟧k,⟦7⟧ days,⟦T1⟧
a.c,~⟦9000⟧,⟦30⟧,T2`,
  List: `⟦orders⟧.created # ⟦new⟧\norders.⟦paid⟧`,
};

const VALUE = /⟦([^⟧]*)⟧/g;
const fill = (input: string, at = -1, by = ''): string =>
  input.replaceAll(VALUE, (_, value: string, index: number) => (index === at ? by : value));

/**
 * Whether the import's report mentions the value at offset `at` of the input, either by its line number or by the name
 * of its field or column.
 */
function names(account: readonly AccountEntry[], input: string, at: number): boolean {
  const before = fill(input.slice(0, at)).split('\n');
  const line = before.length;
  const cell = (before.at(-1) ?? '').split(',').length - 1;
  const field = /([A-Za-z][\w-]*)\W*(?:var\.)?$/.exec(before.at(-1) ?? '')?.[1];
  const parent = /(\w+)"?: \{[^{}]*$/.exec(before.at(-1) ?? '')?.[1];
  const words = [field, parent && `.${parent}`, input.split('\n')[0]?.split(',')[cell]].flatMap((word) => word ?? []);
  return account.some(
    ({ kind, line: own, text }) =>
      kind !== 'taken' &&
      (words.some((word) => text.replaceAll('_', '-').includes(word.replaceAll('_', '-'))) ||
        text.includes(`Line ${line}:`) ||
        (own === line && /^\S+\. /.test(text))),
  );
}

test.each(Object.entries(INPUTS))('%s: a changed or removed value changes the design, or is named', (_, input) => {
  const original = importOf(fill(input));
  const silent = [...input.matchAll(VALUE)].flatMap(({ 1: value = '', index }) => {
    const other = /^\d/.test(value) ? value.replace(/^\d/, (digit) => String((Number(digit) % 9) + 1)) : `${value}x`;
    return [other, ''].flatMap((by) => {
      const { imported } = importDesign(fill(input, index, by), 'file');
      const isSame = imported !== null && JSON.stringify(imported.design) === JSON.stringify(original.design);
      const isNamed = isSame && [imported, original].some((one) => names(accountOf(one), input, index));
      return isSame && !isNamed
        ? `${value} → ${by || 'nothing'}, after ${input.slice(Math.max(0, index - 25), index)}`
        : [];
    });
  });

  expect(silent).toEqual([]);
});

const remarksOf = (text: string): string[] =>
  read(text).account.flatMap((entry) => (entry.kind === 'taken' ? [] : describeEntry(entry)));

describe('a script', () => {
  const add = 'nats stream add A --subjects a --replicas $R';

  test.each([
    ['nowhere', ''],
    ['in branches', 'if [ "$ENV" = prod ]; then\n  R=3\nelse\n  R=2\nfi'],
    ['in one branch', 'R=2\nif [ -f big ]; then R=3; fi'],
    ['in a case', 'case $ENV in\n  prod) R=3 ;;\n  *) R=2 ;;\nesac'],
    ['after a test', 'R=2\n[ -n "$PROD" ] && R=3'],
    ['by a command', 'R=$(cat replicas)'],
    ['by the user', 'R=2\nread R'],
  ])('loses a value that is set %s, and says so', (_, before) => {
    const script = `${before}\n${add}`;

    expect(read(script).design.streams[0]).not.toHaveProperty('num_replicas');
    expect(remarksOf(script).join('\n')).toMatch(
      new RegExp(`^Left out, line ${script.split('\n').length}: a detail of stream A: replicas`, 'm'),
    );
  });

  test.each(['$(seq 0 2)', '`seq 0 2`', '{0..2}', '0 1 2'])('loops over %s', (values) => {
    const { design } = read(`for i in ${values}; do\n  nats stream add "s$i" --subjects "a.$i"\ndone`);

    expect(design.streams.map(({ name }) => name)).toEqual(['s0', 's1', 's2']);
  });

  test('counts in an arithmetic loop', () => {
    const { design } = read('for ((i=0; i<3; i++)); do nats stream add "s$i" --subjects "a.$i"; done');

    expect(design.streams.map(({ name }) => name)).toEqual(['s0', 's1', 's2']);
  });

  test.each(['for i in $(ls)', 'for i in $ALL', 'for i in *.json', 'while read i'])(
    'invents no stream in `%s`',
    (head) => {
      const script = `${head}; do\n  nats stream add "s$i" --subjects a\ndone`;

      expect(read(script).design.streams).toEqual([]);
      expect(remarksOf(script).join()).toContain('line 2: nats stream add s$i');
    },
  );
});

describe('Terraform', () => {
  const variable = 'variable "age" { default = 3600 }';
  const stream = (field: string): string => `resource "jetstream_stream" "a" {\n  name = "A"\n  ${field}\n}`;

  test('says that it takes the default of a variable, unless only other resources use it', () => {
    const other = 'resource "aws_sqs_queue" "q" {\n  delay_seconds = var.age\n}';

    expect(remarksOf(`${variable}\n${stream('max_age = var.age')}`)[0]).toBe(
      'Assumed, line 1: var.age has its default, 3600.',
    );
    expect(remarksOf(`${variable}\n${other}\n${stream('max_age = 60')}`).join()).not.toContain('Assumed');
  });

  test('leaves out a value that a .tfvars file sets', async () => {
    const texts = { 'main.tf': stream('max_age = var.age'), 'variables.tf': variable, 'terraform.tfvars': 'age = 9' };
    const files = Object.entries(texts).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }));
    const { imported } = await importFiles(files, 'module', null);
    const account = (imported === null ? [] : accountOf(imported)).map(describeEntry);

    expect(account[0]).toBe('Left out, main.tf, line 1: a detail of stream A: max_age (var.age).');
    expect(account[1]).toContain('terraform.tfvars. Jetlab does not read the values of variables');
  });

  test.each([
    ['max_age', 'lookup(var.ages, "a", 60)'],
    ['max_age', 'merge({ a = 60 }, var.ages)["a"]'],
    ['max_age', '"prod" == var.env ? 0 : 60'],
    ['subjects', 'concat(["a"], var.more)'],
  ])('leaves out %s = %s, and says so', (field, value) => {
    const text = stream(`${field} = ${value}`);

    expect(read(text).design.streams[0]).not.toHaveProperty(field);
    expect(remarksOf(text).join('\n')).toMatch(new RegExp(`^Left out, line 1: a detail of stream A: .*${field}`, 'm'));
  });
});

test.each([86_400, 604_800_000, 2_592_000_000])('a bare max_age of %i is left out', (age) => {
  const text = `streams:\n  - name: A\n    subjects: [a]\n    max_age: ${age}`;

  expect(read(text).design.streams).toEqual([{ name: 'A', subjects: ['a'] }]);
  expect(remarksOf(text)).toEqual([expect.stringContaining('cannot read as a duration with a unit')]);
});

test('a stream of NACK without maxAge has no age limit', () => {
  const text = 'apiVersion: jetstream.nats.io/v1beta2\nkind: Stream\nspec: { name: A, subjects: [a], storage: file }';

  expect(read(text).design.streams[0]).not.toHaveProperty('max_age');
});

test.each(['12000', '1.2E+04', '12k', '~12000', 'about 12,000 msgs'])(
  '%s under Messages per day is per day',
  (cell) => {
    expect(read(`Subject;Messages per day\na.b;${cell}`).design.subjects[0]?.rate).toBe(0.139);
  },
);
