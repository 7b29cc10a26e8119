import { expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';
import { countAccount, describeEntry } from './account.ts';

const HOUR = 3_600e9;
const COMPOSE = 'services:\n  init: { command: nats stream add A --subjects a }\n';
const ASYNCAPI = 'asyncapi: 3.0.0\ninfo: { title: a }\nchannels:\n  c:\n    address: a.b\n';

test.each([
  ['authorization {\n  user: a\n  timeout: 3\n}', 'line 3: Jetlab left out these fields: authorization.timeout.'],
  ['{\n"queues": [{ "name": "q",\n"durable": true }] }', 'line 3: Jetlab left out these fields: queues.durable.'],
  ['app:\n  streams: [{ name: A, subjects: [a] }]\n\n  port: 1', 'line 4: Jetlab left out these fields: port.'],
  [
    `${ASYNCAPI}    messages:\n      m: { name: Paid }`,
    'line 7: Jetlab left out these fields: channels.*.messages.*.name.',
  ],
  [`${ASYNCAPI}    messages:\n      m: { examples: [{ headers: { a: 1 } }] }`, 'examples.headers'],
  [`${ASYNCAPI}    x-rate: often`, 'line 6: channels.c.x-rate is “often”, but Jetlab reads only a number'],
  [
    `${ASYNCAPI}    bindings: { kafka: { topic: a.b }, mqtt: { topic: c/d } }`,
    'line 4: Another binding of c names c/d.',
  ],
  [
    `${ASYNCAPI}operations:\n  o: { action: send, channel: { $ref: '#/channels/c' }, bindings: { nats: { queue: q } } }`,
    'line 7: a.b has a queue group',
  ],
  ['Subject;Retention (days)\na.b;3.650', 'line 2: a detail of subject a.b: Retention (days): left out 3.650'],
  ['Subject;Messages per day;Retention (days)\na.b;20.000;3.650', 'left out 3.650, whose number can be 3.65 or 3650'],
  ['Subject;Messages per second\na.b;1,250\na.c;0,5', 'line 2: Messages per second: Jetlab reads 1,250 as 1250,'],
  [
    '{"stream_name":"A","config":{"durable_name":"c","deliver_policy":"all"}}',
    'c sets no ack_policy. The server then uses none',
  ],
  ['app:\n  streams: [{ name: A, subjects: [a], consumers: [{ name: c, filter: a }] }]', 'c sets no ack policy'],
  ['nats stream add A --subjects a \\\n  # --replicas 3 \\\n  --max-age 1h', 'line 3: Jetlab finds no command'],
  ['nats stream add A --subjects a\nmore() {\n  nats stream add B\n}', 'line 2: The script never calls more.'],
  [
    'resource "jetstream_stream" "A" {\n  provider = jetstream.edge\n  name = "A"\n}',
    'line 1: A names its own provider.',
  ],
  ['- `POST /api/orders`\n- `orders.created`', 'It looks like an HTTP route.'],
  [
    '| Subject | Consumer |\n|---|---|\n| a.b | billing/shipping |',
    'line 3: Jetlab reads billing/shipping as a service',
  ],
  [`${COMPOSE}  other: { entrypoint: /setup.sh }`, 'line 3: Jetlab takes no streams or subjects from entrypoint.'],
  [
    `${COMPOSE}configs:\n  nats:\n    content: |\n      accounts { APP {} }`,
    'line 5: Jetlab takes no streams or subjects from content.',
  ],
  ['const SubjectDone = "orders.%s.done"', 'Assumed, line 1: Jetlab takes orders.*.done'],
  ['{ "name": "A", "subjects": ["a"], "max_msgs": 1234567890123456789 }', 'Assumed, line 1: The number'],
  ['Subject,Rate\na.b,5', 'Assumed, line 2: Rate: Jetlab reads 5 and the like as messages per second.'],
  ['Subject,Throughput (MB/s)\na.b,5', 'left out the columns Throughput'],
  ['Stream,Subjects,Retention\nA,a.>,6m', 'minutes or months'],
  [`${ASYNCAPI}    description: one\n    summary: two`, 'has a summary'],
  [`${ASYNCAPI}    parameters: { id: {} }`, 'line 6: The parameter id is no placeholder in the subject'],
  [`${ASYNCAPI.replace('a.b', 'a.{id}')}    parameters: { id: { schema: { type: number } } }`, 'not number'],
  ['mappings { a: [{ destination: b, wieght: 50% }] }', 'mappings.*.wieght'],
  ['nats stream add A --subjects "$JS.EVENT.>"', 'Assumed, line 1: Jetlab takes $JS as it is written'],
  [
    'services:\n  a:\n    command: sh -c "for s in A B; do nats stream add $s; done"',
    'line 3: Jetlab takes $s as it is meant for the container',
  ],
  ['Subject,Size\na.b,5', 'as bytes'],
  [`${ASYNCAPI}components: { messages: { Paid: { name: Paid } } }`, 'components.messages.*.name'],
  [`${ASYNCAPI}    messages: { m: { $ref: paid.yaml } }`, 'line 6: The file does not have what'],
  ['port: 1\nkafka:\n  topic: a.b\n  dlq-name: a.c\n  port: 2', 'port (lines 1, 5), dlq-name (line 4)'],
  ['kafka-topics --create --topic a --partitions 1\n'.repeat(2), '--partitions (lines 1-2)'],
  ['\nresource "kafka_topic" "a" {\n  name = "a"\n  partitions = 1\n}', 'line 2: Jetlab left out partitions'],
  ['if [ -f a ]; then nats kv add rabbit; fi', 'nats kv add rabbit '],
  ['resource "jetstream_consumer" "c" {\n  deliver_all = false\n}', 'and takes deliver_all'],
  ['Subject,Retention\na.b,6m', 'minutes or months'],
])('the account of %j has %j', (text, entry) => {
  expect(gapsOf(text)).toContain(entry);
});

test.each([
  'Subject,Msg/s,Bytes,Keep\na.b,5,100,6m',
  'Subject,Rate,Message size (KiB),Retention\na.b,5/min,1,6 min',
  'Subject,TPS\na.b,5',
  "echo hello; sleep 1; nats stream add A --subjects '$JS.EVENT.>'",
  'const SubjectAll = "orders.*.done"',
])('nothing is assumed of %j', (text) => {
  expect(gapsOf(text)).toBe('');
});

test('a wrong cell is one entry', () => {
  expect(gapsOf('Subject,Msg/s\na.b,lots').split('\n')).toEqual([expect.stringMatching(/line 2.*lots/)]);
});

test('slashes that become dots are a change', () => {
  const account = read(ASYNCAPI.replace('a.b', 'a/b')).account;

  expect(account.map(describeEntry)).toContain('Changed, line 4: The slashes in addresses became dots.');
});

test.each(['main "$@"', 'main a'])('a stream has the line that gives its values, and not that of %s', (call) => {
  const script = `mk() {\n  nats stream add "$1" --subjects "$2"\n}\nmain() {\n  mk A a.x\n  nats stream add B\n}\n${call}`;
  const streams = read(script).lines.filter(({ is }) => is === 'stream');

  expect(streams.map(({ became, line }) => `${became} ${line}`)).toEqual(['A 5', 'B 6']);
});

test.each(['export $(cat .env | xargs)', 'export `cat .env`', 'export "$line"', 'declare -x "$key=$value"'])(
  'no variable is known after %s',
  (line) => {
    expect(gapsOf(`Z=1h\n${line}\nnats stream add A --max-age $Z`)).toMatch(/line 3: a detail of stream A: .*\$Z/);
  },
);

test.each([
  'Z=1h\nexport PATH=$(dirname $0):$PATH\nnats stream add A --max-age $Z',
  'Z=\nnats stream add A --max-age ${Z:-1h}',
  'O=(--max-age 1h); nats stream add A "${O[@]}"',
  'O=(--max-age 1h) # short\nnats stream add A "${O[@]}"',
  'mk() { nats stream add $1 ${2:+--max-age $2} ${3:+--storage $3}; }\nmk A 1h',
])('takes the age in %j', (script) => {
  expect(read(script).design.streams).toMatchObject([{ name: 'A', max_age: HOUR }]);
  expect(gapsOf(script)).not.toContain('stream A');
});

test.each([
  ['O=(--replicas 3); O+=(--max-age 1h)\nnats stream add A "${O[@]}"', { num_replicas: 3, max_age: HOUR }],
  ['X=1; L=(A)\nfor s in "${L[@]}"; do nats stream add $s; done', { name: 'A' }],
  ['Z=\n: "${Z:=b}"\nnats stream add A --subjects "a$Z"', { subjects: ['ab'] }],
])('%j gives %j, as in bash', (script, stream) => {
  expect(read(script).design.streams).toMatchObject([stream]);
});

test('an option that depends on the environment is named by its variable', () => {
  const { remarks } = read('nats stream add A ${KIND:+--storage $KIND}');

  expect(remarks).toContainEqual(expect.objectContaining({ code: 'empty-default', about: { variable: 'KIND' } }));
});

test.each([
  "nats stream add A --description 'in $HOME'",
  `cat > c.json <<'EOF'\n{ "name": "A", "description": "in $HOME" }\nEOF\nnats stream add --config c.json`,
])('a description keeps a $ that the shell leaves alone: %j', (script) => {
  expect(read(script).design.streams).toMatchObject([{ description: 'in $HOME' }]);
  expect(read(script.replace("'EOF'", 'EOF').replaceAll("'", '"')).design.streams[0]).not.toHaveProperty('description');
});

test.each(['command: stream add B --subjects b', 'args: [stream, add, B, --subjects, b]'])(
  'takes %s of a container whose entrypoint is nats',
  (field) => {
    const { design } = read(`${COMPOSE}  other: { image: natscli, ${field} }`);

    expect(design.streams).toMatchObject([{ name: 'A' }, { name: 'B', subjects: ['b'] }]);
  },
);

test.each(['environment: { AGE: 48h }', 'environment: [AGE=48h]', 'env: [{ name: AGE, value: 48h }]'])(
  'a variable does not take its default in a container with %s',
  (setting) => {
    const file = `services:\n  init:\n    ${setting}\n    command: nats stream add A --subjects a --max-age $\${AGE:-1h}`;

    expect(read(file).design.streams[0]).not.toHaveProperty('max_age');
    expect(gapsOf(file)).toMatch(/^Left out, line 4: .*AGE.*$/);
    // Only a shell fills in a variable of the container.
    expect(read(`${file.replace('command: ', 'command: sh -c "')}"`).design.streams).toMatchObject([
      { max_age: 48 * HOUR },
    ]);
  },
);

test('a topic that an access list repeats is one item, and is allowed once', () => {
  const imported = read('user a\ntopic read a/b\ntopic readwrite a/b');

  expect(imported.design.roles[0]?.subscribe).toEqual({ allow: ['a.b'] });
  expect(countAccount(imported.account)).toMatch(/^2 items taken/);
});

test.each([
  'base: &base { replicas: 3 }\nstreams:\n  A:\n    <<: *base\n    subjects: [a]\n    max_age: soon',
  '- &base { name: B, subjects: [b] }\n\n- <<: *base\n  name: A\n  max_age: soon',
])('a stream with << has its own line: %j', (text) => {
  expect(gapsOf(text)).toContain('line 3: a detail of stream A');
});

test('a single $ in Compose is named at its own line', () => {
  const text = 'services:\n  a:\n    command:\n      - |\n        S=A\n        nats stream add $S --subjects a';

  expect(gapsOf(text)).toContain('line 6: Jetlab takes $S as it is meant for the container');
});

test.each([
  ['Role,Publish\nt,`t.>` except `t.{id}.admin`', 'line 2: The design has t.{id}.admin as written'],
  ['streams:\n  A: { subjects: ["a.{id}"] }', 'line 2: The design has a.{id} as written'],
  ["nats consumer add A c --filter 'a.{id}'", 'line 1: The design has a.{id} as written'],
  ['Stream,Consumer,Filter\nA,c,TBD', 'line 2: Filter: Jetlab takes what “TBD” leaves open'],
  ['Subject,Stream\na.b,A\na.c,?', 'line 3: Stream: Jetlab takes what “?” leaves open'],
])('what %j leaves open is assumed', (text, words) => {
  expect(gapsOf(text)).toContain(words);
});

test.each(['(true ? 1 : "x") == "1" ? "y" : "n"', '"a${1e21}"'])(
  'Terraform’s %s is left out, and not guessed',
  (value) => {
    const text = `resource "jetstream_stream" "a" {\nname = "A"\nsubjects = ["a"]\ndescription = ${value}\n}`;

    expect(gapsOf(text)).toContain('a detail of stream A: description');
  },
);

test.each(['labels: { app: shop-nats }', 'labels: { note: for the nats server }', 'command: [--log=/nats/a.log]'])(
  '%s is no command',
  (setting) => {
    expect(gapsOf(`${COMPOSE}  other: { ${setting} }`)).toBe('');
  },
);

test('a comma inside a printed subject stays there', () => {
  const text = 'Information for Stream A created 2024-01-01 10:00:00\n\n  Subjects: a.>, n.1,000';

  expect(read(text).design.streams).toMatchObject([{ subjects: ['a.>', 'n.1,000'] }]);
});
