import { describe, expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';

/** An input with `§` in place of a value, a value that is certain, a doubtful one, and a part of its remark. */
type Case = [template: string, certain: string, doubtful: string, said: string];

const STREAM = '{ name: A, subjects: [a], replicas: 3 }';
const WRITE = 'cat > a.json <<EOF\n{"name":"A","subjects":["a"]}\nEOF';
const resource = (group: string, kind: string, spec: string) =>
  `apiVersion: ${group}/v1beta2\nkind: ${kind}\nmetadata: { name: a }\nspec: { ${spec} }`;
const nack = (kind: string, spec: string) => resource('jetstream.nats.io', kind, `storage: file, ${spec}`);
const topic = (spec: string) => resource('kafka.strimzi.io', 'KafkaTopic', spec);
const channel = (own: string) => `asyncapi: 3.0.0\ninfo: { title: t }\nchannels: { a: { ${own} } }`;
const design = (rest: string) => `version: 1\nname: a\n${rest}`;
const terraform = (rest: string) => `resource "jetstream_stream" "a" {\nname = "A"\nsubjects = ["a"]\n${rest}\n}`;
const compose = (command: string) =>
  `services:\n  a: { command: nats stream add A --subjects a }\n  b: { command: [${command}] }`;

const CASES: Record<string, Case[]> = {
  JSON: [
    ['{"name":"A","subjects":["a"],"sources":[{"name":"B"},§]}', '{"name":"C"}', '"C"', 'has no sources'],
    ['{"name":"A","subjects":["a","§"]}', 'b', '', '“” as one subject'],
    ['{"name":"M","mirror":{"name":"A","opt_start_time":"2025-01-31§"}}', 'T12:00:00+01:00', '', 'must be a time'],
    ['{"name":"A","subjects":["a"],"duplicateWindow":§}', '"1250ms"', '1250000000', 'has no unit'],
    ['{"name":"A","subjects":["a"],"§":"1h"}', 'maxAge', 'ttl', '“ttl” as max_age'],
  ],
  designs: [
    [design('mappings: [{ subject: a, to: [{ subject: b, §: 3 }] }]'), 'weight', 'wieght', 'wieght'],
    [design('subjects: [{ subject: a, subscribers: [{ name: b, §: c }] }]'), 'queue', 'group', 'field group'],
    [design('accounts: [{ name: A, exports: [{ stream: a, §: [B] }] }]'), 'accounts', 'account', 'field account'],
    [design('limits: { §: 3 }'), 'max_tokens', 'maxTokens', 'maxTokens'],
  ],
  Terraform: [
    [
      'resource "rabbitmq_binding" "a" {\n  routing_key = "a.b"\n  destination = "q"\n  §\n}',
      '',
      'lifecycle {}',
      'lifecycle of',
    ],
    [`${terraform('')}\n§`, '', 'max_age = 60', 'cannot read this line'],
    [terraform('metadata = { a = "1", § = "2" }'), 'b', 'a', 'metadata'],
    [terraform('metadata = { for k in ["a", "§"] : k => "1" }'), 'b', 'a', 'metadata'],
    [`locals { a = 1 }\nlocals { § = 2 }\n${terraform('max_age = local.a')}`, 'b', 'a', 'local.a'],
  ],
  'the YAML of a project': [
    ['streams: [{ name: A, subject: a, max_msgs: 1§000 }]', '', ',', 'between braces as 1'],
    ['streams: [{ max_bytes: 512, name: A, subject: a }] # §', '7 days', 'MB', 'no unit from a comment'],
    ['# §\nstreams: [{ max_bytes: 512, name: A, subject: a }]', 'small', 'in MB', 'no unit from a comment'],
    ['streams: [{ max_age: 6m, name: A, subject: a }] # six §', 'min', 'months', 'means minutes'],
    ['streams: [{ name: A, subject: a, max_bytes: 512 }] # §', 'small', 'MB', 'no unit from a comment'],
    [`streams: [${STREAM}]\nkv:§`, '', '\n  sessions:', 'sessions'],
    ['streams: [{ name: "A_§", subject: a }]', 'EU', '$ENV', 'what $ENV is'],
    ['streams: [{ name: A, subject: "§.a" }]', 'eu', '%s', 'what %s is'],
    ['streams: [{ name: A, subject: § }]', 'a', 'none', '“none” under subject'],
    ['streams: [{ name: A, subject: a, max_bytes: §5 }]', '', '!mb ', '!mb 5'],
    ['streams: [{ name: A, subject: a, consumers: [{ name: c, ack: all, durable: "§" }] }]', 'c', '', 'as durable'],
    ['streams:\n  - name: A\n    subjects:\n      - §\n      - a', 'b', '>', 'line 4: YAML reads > as an empty text'],
    ['streams:\n  - description: >\n§    name: A\n    subjects: [a]', '\n      Text\n', '', 'reads > as'],
    ['streams:\n  - name: A\n    subjects:\n      - §a.b', '', '!', 'reads !a.b as'],
    ['streams:\n  - name: A\n    subjects: [a]\n    description: Ticket #§12', ' ', '', '#12 and the rest'],
    ['streams: [{ name: A, subjects: [§a] }]', '', '!env ', '!env a'],
    ['streams: [{ name: A, subject: "§" }]', 'a.b,a.c', 'a.{b,c}', 'a.{b,c} as written'],
    ['streams: { §: { subjects: [a] } }', 'orders', 'defaults', 'the key defaults'],
    ['consumers: [{ stream: A, name: c§ }]', ', ack_policy: all', '', 'sets no ack policy'],
    ['name: A\nsubjects: [a]\n§: file', 'storage', 'description', 'A as a stream'],
    [`§: [${STREAM}]`, 'nats_streams', 'disabled_streams', 'under disabled_streams'],
    [`§: { streams: [${STREAM}] }`, 'jetstream', 'prod', 'under prod.streams'],
    [`streams: { §: ${STREAM} }`, 'a', 'legacy', 'without its key legacy'],
    [
      'streams: [{ name: A, subjects: [a], §: [{ name: c, ack_policy: all }] }]',
      'consumers',
      'old_consumers',
      'under old',
    ],
    ['streams: [{ name: A, subjects: [a], retention_period: § }]', 'forever', 'none', 'as no limit'],
  ],
  commands: [
    ['run: |\n  nats kv add A\n  §\n  nats kv add B', '', 'export NATS_URL=b', 'may reach other servers'],
    ['nats stream add A --subjects a\n§', '', 'max_age: 7d', 'line 2: Jetlab left out the other commands: max_age:'],
    [
      'cat >a.json <<EOF\n{"name":"A","subjects":["a"]}\nEOF\nnats stream add A --config§ a.json',
      '',
      '-file',
      '--config-file',
    ],
    ['cat >a.json <<EOF\n{"name":"A","subjects":["a"]}\nEOF\nnats stream add A --config a.json §', '', '-r 3', '-r'],
    ['nats stream add A --max-bytes 512 --subjects a # §', 'small', 'MB', 'no unit from a comment'],
    ['kubectl run x §-- nats stream add A --subjects a', '', '--dry-run=client ', 'whether and when'],
    ['docker § box nats stream add A --subjects a', 'run', 'create', 'whether and when'],
    ['docker exec box §nats stream add A --subjects a', '', 'echo ', 'whether and when'],
    ['nats stream add A --mirror §', 'B', 'b.json', 'No stream can have'],
    [`§${WRITE}\nnats stream add --config a.json`, '', '[ -f a.json ] || ', 'only under a condition'],
    [`§\n${WRITE}\nnats stream add --config a.json`, '', 'nats stream add B --config a.json', 'stream B: its file'],
    [`${WRITE}\n§sh -c "nats stream add --config a.json"`, '', 'docker exec box ', 'another file'],
    ['nats stream add A --subjects a§', '', ' --pull', '--pull'],
    ['warn() { echo "$1"; }\nnats stream add A --subjects a\n§ "nats stream edit A"', 'warn', 'sh -c', 'stream edit'],
    ['f() {\nnats kv add A --ttl $2\n}\nf §$LABEL§ 1h 2h', '"', '', 'as one argument'],
    ['f() {\nnats kv add A --description "$§"\n}\nf a', '1', '0', '$0'],
    ['f() {\nnats kv add "A${1:?}"\n}\nf §', 'a', '', '${1:?}'],
    ['for i in {1..§}; do nats kv add A$i; done', '2', '02', '$i'],
    ['§=a\nnats kv add A$§', 'TEAM', 'GROUPS', 'what $GROUPS is'],
    ['f() {\nlocal R=3\nnats kv add A --replicas $R\n}\nreadonly N=1 §=1\nf', 'S', 'R', 'read-only'],
    ['nats stream add A §', '--subjects a', '--defaults', 'no subjects of A'],
    ['nats stream add A --subjects a --max-age "§"', '1h', '$AGE', 'cannot work out'],
    ['nats stream add A --subjects a --metadata a=1 --metadata §=2', 'b', 'a', 'the earlier a'],
    ['nats consumer add A c --pull --backoff none §', '', '--backoff-steps 3', 'backoff_steps 3'],
    ['nats kv add A --ttl "§"', '1M', '2 hours', 'not a duration'],
    ['nats kv add A --max-bucket-size §', '1GB', '1.5GB', 'not a size'],
    ['nats kv add A §', '', '--help', 'creates nothing'],
    ['nats kv add A\nnats § ls', 'stream', 'pub', 'nats pub ls'],
    [compose('§'), 'nats, stream, ls', 'node, setup.js, nats, --streams', 'line 3'],
  ],
  Kafka: [
    [topic('§: b'), 'topicName', 'name', 'Strimzi does not know'],
    [`${topic('')}\n---\n${resource('§', 'Topic', 'name: b')}`, 'redpanda.com', 'sns.aws', 'like a topic of Kafka'],
    ['context: "§"\nprojects: [{ name: p, topics: [{ name: t }] }]', 'dev', '${ENV}', 'cannot work out'],
    ['resource "kafka_topic" "a" {\nname = "a"\nconfig = §\n}', '{}', '"a=b"', 'config of kafka_topic'],
    [topic('config: { retention.ms: "§" }'), '6.048e+08', '86.400', 'retention.ms 86.400'],
    [topic('topicName: "§"'), 'a.b', 'a.*', 'would refuse that name'],
    ['resource "kafka_topic" "a" {\ntopic_name = "a"\nname = "§"\n}', 'a', 'b', 'name of kafka_topic'],
    ['projects: [{ name: p, topics: [{ name: t }] }]\n§: c', 'context', 'owner', 'a part of the name'],
    ['projects: [{ name: p, topics: [{ name: t }] }, { name: q, topics: [§] }]', '{ name: u }', '', 'without topics'],
  ],
  NACK: [
    [
      resource('jetstream.nats.io', 'Consumer', 'streamName: "§", durableName: c, ackPolicy: none'),
      'A',
      '',
      'is empty',
    ],
    [nack('KeyValue', 'bucket: a, limitMarkerTtl: §'), '60000000000', '60000', 'whole seconds'],
    [nack('Stream', 'name: A, subjects: [a], consumerLimits: { inactiveThreshold: § }'), '1h', '7d', 'NACK refuses'],
  ],
  AsyncAPI: [
    [channel('address: a, §'), 'x-owner: me', 'x-size: 2', 'x-size as bytes'],
    [channel('address: "a§b"'), '.', ',', 'as one subject'],
    [`${channel('address: a')}\nx-jetlab: §`, '{}', '[1]', 'must be a map'],
    [channel('address: a, messages: { m: { payload: { type: § } } }'), 'object', 'record', 'Avro'],
    [
      `${channel('address: a')}\noperations: { o: { action: §, channel: { $ref: "#/channels/a" } } }`,
      'Send',
      'emit',
      'neither',
    ],
    [
      `${channel('address: a§')}\ncomponents: { channelBindings: { b: { nats: { subject: a } } } }`,
      ', bindings: { nats: { $ref: "#/components/channelBindings/b/nats" } }',
      '',
      'Nothing refers',
    ],
    [
      `${channel('address: a, messages: { m: { $ref: "#/components/§/A" } }')}\ncomponents: { §: { A: {} } }`,
      'messages',
      'schemas',
      'not one of the messages',
    ],
    [`${channel('address: a')}\ncomponents: { schemas: { A: § } }`, 'true', 'order', 'no JSON Schema'],
    [
      `${channel('address: a§')}\ncomponents: { channelBindings: { b: { nats: { subject: a } } } }`,
      ', bindings: { $ref: "#/components/channelBindings/b" }',
      '',
      'Nothing refers',
    ],
    [
      channel('address: a, messages: { m: { payload: { schemaFormat: application/schema+json, §: {} } } }'),
      'schema',
      'properties',
      'properties beside',
    ],
    [channel('address: §, bindings: { amqp: { queue: { name: q } } }'), 'q', 'null', 'from a binding'],
    [channel('address: "a.{x}", parameters: { x: { schema: { type: integer§ } } }'), '', ', format: int8', 'int8'],
  ],
  permissions: [
    ['accounts { § { users: [{user: a}] } }', 'SHOP', 'shop', 'its only account, shop'],
    ['mappings { a: [{ dest: b, weight: § }] }', '100', '101', 'the most is 100'],
    ['Role,Publish,Subscribe\nr,"`o.>` except `o.§`",`a`', 'eu', '{eu,us}', 'only wildcards'],
    [
      'authorization { users: [{ user: a, permissions: { publish: { deny: "o.§" } } }] }',
      'eu',
      '(eu|us)',
      'only wildcards',
    ],
    ['mappings { a: [{ §weight: 10 }] }', 'dest: b, ', '', 'no subject of a destination'],
    ['authorization { users: [{ §permissions: { publish: a } }] }', 'User: a, ', '', 'has no login'],
    ['user a\ntopic read §', '#', '/#', 'matches more'],
    ['user a\ntopic read §/a', 'SYS', '$SYS', 'has other subjects'],
  ],
  'tables and trees': [
    ['Subject,Msg/s,Retention\na.b,1,§', '6h', '6m', 'minutes or months'],
    ['Stream,Subjects,Retention,Storage,Replicas,Max age\nA,a.>,limits,file,3,§', '6h', '6m', '6m'],
    ['| Topic | Description |\n|---|---|\n| § | x |', '`Security`', 'Security', 'the word “Security”'],
    ['| From | To |\n|---|---|\n| `a.b` | `c` 50% |\n| `a.§` | `d` 50% |', 'c', 'b', 'a.b is listed twice'],
    [
      '| Subject |\n|---|\n| a.{id} |\n\n| Name | Type | Values | Distinct |\n|-|-|-|-|\n| id | enum | a§ b | |',
      ',',
      ';',
      'one value of id',
    ],
    ['# Subjects\n\nThe shop.§\n\n## Subjects\n\n| Subject |\n|---|\n| a.b |', '', '\n- `a.c`', 'the introduction'],
    ['Subject,Retention\na.b,2 §', 'days', 'mays', 'not valid'],
    ['Subject,Stream\na.*,ONE\n§.c,-', 'b', 'a', 'ONE also stores a.c'],
    ['Role,Publish,Subscribe\nr,`a`,`§`', 'b', 'none', '“none” under Subscribe'],
    ['Subject,Description\na.b,"one§\na.c,§two"', '"', '', 'not as rows'],
    ['Subject,Stored\na.b,§', 'no', '0', 'as loss-tolerant'],
    ['Service,Publishes\nshop,§\nmail,a.b', 'orders', 'mail', 'a service has that name'],
    ['Consumer,Stream,Ack policy,Deliver subject\nc,ONE,all,§', 'out.c', 'pull', '“pull” under'],
    ['Subject,Consumers\na.b,mail§', '2', '²', 'one service'],
    ['Subject,Consumers\na.b,"order§\nservice"', '', '-', 'one service'],
    ['Subject,Delivery guarantee\na.b,§ once', 'at least', 'exactly', 'as loss-critical'],
    ['Subject,Critical\na.b,✓\na.c,§', '✗', 'X', '“X” as loss-critical'],
    ['Consumer,Stream,Ack policy,Durable\nc,ONE,all,§', '✓', 'X', 'yes or no'],
    ['Subject,Stream\na.§.x,ONE', 'eu', '{eu|us}', 'a.*.x in place of a.{eu-us}.x for the stream ONE'],
    ['Consumer,Stream,Ack policy\nc,"§",all', 'ONE', 'ONE, TWO', 'one stream'],
    ['Consumer,Stream,Ack policy,Backoff\nc,ONE,all,"§"', '1s, 5s', '1, 5', 'Backoff is "1, 5"'],
    ['Subject,Ordering key\na.b,§', 'id', 'no', 'an ordering key'],
    ['Subject,Consumers\na.b,"mail (queue: §)"', 'one', 'one, two', 'left out queue: one, two'],
    ['Stream,Consumer,Ack policy,Queue\nA,c,all,§', 'workers', 'tbc', 'one queue group'],
    ['Stream,Consumer,Ack policy,Max deliver\nA,c,all,§', '5', '5m', 'as millions'],
    ['### Stream `ONE`\n- Subjects: `a.b`\n- Name: §', 'ONE', 'TWO', '“TWO” as the name'],
    ['Subject,Consumers\na.b,mail (queue §)', 'workers', 'group', 'left out queue group'],
    ['Subject,Owner\na.b,§', 'Team Shop', 'unknown', 'one owner'],
    ['Subject,Consumers\na.b,§', 'billing', 'planned', 'one service'],
    ['Subject,Consumers\na.b,§', '-', '*', 'left out *'],
    ['Subject,Rate (msg/s)\na.b,§', '5k', '5m', '5000000'],
    ['Subjects:\norders\n├── new\n├── §\n│   └── x\n└── paid', 'old', '...', 'wrong branch'],
  ],
};

describe.each(Object.entries(CASES))('%s', (_, cases) => {
  test.each(cases)('%j is certain with %j, and not with %j', (template, certain, doubtful, said) => {
    expect(gapsOf(template.split('§').join(certain))).toBe('');
    expect(gapsOf(template.split('§').join(doubtful))).toContain(said);
  });
});

test.each([
  ['O="--replicas 3"\nnats stream add A --subjects a $O\nIFS=,', [{ num_replicas: 3 }]],
  ['g() { nats stream add A --subjects a; }\nf() ( B=1; g )\nf', [{ name: 'A' }]],
  ['IFS=:\nf() {\nnats stream add "$1" --subjects a\n}\nS=a:b\nf $S', [{ name: 'a' }]],
  ['f() {\nshift 3\nnats kv add A --ttl ${1:-1h}\n}\nf 2h', [{ max_age: 7_200e9 }]],
  ['f() {\nshift 3\nnats kv add A$1\n}\nf a b', [{ name: 'KV_Aa' }]],
  ['L=(a b)\nL=c\nfor i in "${L[@]}"; do nats kv add A$i; done', [{ name: 'KV_Ac' }, { name: 'KV_Ab' }]],
])('%j leaves no doubt', (script, streams) => {
  expect(read(script).design.streams).toMatchObject(streams);
  expect(gapsOf(script)).toBe('');
});

test('sudo calls no function', () => {
  expect(() => read('f() {\nnats kv add A\n}\nsudo f\n')).toThrow('never calls f');
});

test('an unknown field deep in a design has its own line', () => {
  expect(gapsOf(design('mappings:\n  - subject: a\n    to:\n      - subject: b\n        wieght: 3'))).toContain(
    'line 7',
  );
});

test('a script in a list of arguments is not said to be unread', () => {
  expect(gapsOf(compose('sh, -c, "nats stream add B --subjects b\\nnats stream ls\\n"'))).toBe('');
  expect(gapsOf('command:\n  - |\n    nats stream add A --subjects a\n    nats stream ls\n')).toBe('');
});

test('a number that loses its spelling in an example of a design is named', () => {
  expect(read(design('subjects: [{ subject: a, example: { v: 1.10 } }]')).notes).toEqual([
    expect.stringContaining('1.10'),
  ]);
});
