import { describe, expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';

const subjectsOf = (text: string): string[] => read(text).design.subjects.map(({ subject }) => subject);
const add = (name: string): string => `nats stream add ${name} --subjects ${name.toLowerCase()} --defaults`;

describe('commands', () => {
  const service = (more: string) => `services:\n  init:\n    ${more}\n    command: ${add('A')}\n`;

  test.each([
    `version: '3'\ntasks:\n  setup:\n    cmds:\n      - ${add('A')}\n`,
    `{ "name": "shop", "scripts": { "setup": "${add('A')}" } }`,
    service('deploy: { replicas: 0 }'),
    service('scale: 0'),
    `.template:\n  script: [${add('A')}]\n`,
    `job:\n  script:\n    - if [ -f a ]; then\n    - ${add('A')}\n    - fi\n`,
    `- debug:\n    msg: ${add('A')}\n`,
    service('profiles: [debug]'),
    `x-off: &off { profiles: [debug] }\n${service('<<: *off')}`,
    `kind: Job\nspec:\n  suspend: true\n  containers:\n    - command: [sh, -c, ${add('A')}]\n`,
    `kind: Job\nmetadata: { annotations: { helm.sh/hook: test } }\nspec:\n  command: [sh, -c, ${add('A')}]\n`,
  ])('a command that runs only on demand is assumed: %j', (text) => {
    expect(gapsOf(text)).toMatch(/Assumed, line \d.* as run/);
  });

  test('a service with a replica runs', () => {
    expect(gapsOf(service('deploy: { replicas: 1 }'))).toBe('');
  });

  test('the commands of a recipe are not folded into one, as YAML would', () => {
    const text = `setup:\n    ${add('A')}\n    ${add('B')}\n`;

    expect(read(text).design.streams).toMatchObject([{ subjects: ['a'] }, { subjects: ['b'] }]);
    expect(gapsOf(text)).toContain('Jetlab takes every task as run.');
  });

  test('a script that is also valid YAML is read as a script', () => {
    expect(gapsOf(`#!/bin/sh\necho Creating: streams\n  ${add('A')}\n`)).toBe('');
  });

  test('a line of JSON is no command', () => {
    const json = '{\n"name": "A", "subjects": ["a"],\n"placement": { "tags": [\n"ssd"\n] }\n}';
    expect(gapsOf(`cat > a.json <<'EOF'\n${json}\nEOF\nnats stream add --config a.json\n`)).not.toContain('ssd');
  });

  test('a change and a second definition have their own lines', () => {
    const text = `${add('A')} \\\n  --storage file || \\\nnats stream update A\n${add('A')} --max-age 1h\n`;

    expect(gapsOf(text)).toContain('line 3: Jetlab does not follow nats stream update');
    expect(gapsOf(text)).toContain('line 4: The file has A more');
    expect(gapsOf(text)).not.toContain('here');
  });
});

describe('Terraform', () => {
  const stream = (body: string) => `resource "jetstream_stream" "s" {\n  name = "A"\n  ${body}\n}\n`;
  const subjectsIn = (value: string) => read(stream(`subjects = ${value}`)).design.streams[0]?.subjects;

  test('an optional attribute is valid, and lookup does not replace its default', () => {
    const type = 'object({\n    subjects = list(string)\n    replicas = optional(number, 3)\n  })';
    const variable = `variable "s" {\n  type = ${type}\n  default = { subjects = ["a"] }\n}\n`;
    const text = variable + stream('subjects = var.s.subjects\n  replicas = lookup(var.s, "replicas", 2)');

    expect(read(text).design.streams[0]).toHaveProperty('num_replicas', 3);
    expect(gapsOf(text)).toBe('Assumed, line 1: var.s has its default.');
  });

  test.each([
    ['[for key, value in toset(["a"]) : key]', ['a']],
    ['[keys({ b = 1, a = 2 })[0]]', ['a']],
    ['"${concat(["a"], ["b"])}"', ['a', 'b']],
    ['["a"] == ["a"] ? ["yes"] : ["no"]', undefined],
    ['"x${var.env}" == "xprod" ? ["yes"] : ["no"]', undefined],
    ['keys(merge([{ a = 1 }]...))', undefined],
  ])('%s is worked out as Terraform does, or not at all', (value, subjects) => {
    expect(subjectsIn(value)).toEqual(subjects);
  });

  test('a count can be a text', () => {
    const text = stream('subjects = ["a"]') + stream('count = "0"').replace('"A"', '"B"');
    expect(read(text).design.streams).toHaveLength(1);
  });
});

describe('definitions', () => {
  const rabbit = (type: string, key: string) =>
    JSON.stringify({
      exchanges: [{ name: 'x', type }],
      bindings: [{ source: 'x', destination: 'q', routing_key: key }],
    });
  const api = 'asyncapi: 3.0.0\nchannels:\n  a: { address: a.b }\n';

  test.each([
    [rabbit('direct', 'a.*'), 'A direct exchange does not'],
    [rabbit('x-consistent-hash', '10'), 'the type x-consistent-hash'],
    [`${rabbit('topic', 'a.b')}\n${rabbit('topic', 'a.c')}`, 'only the first document'],
    [`${api}---\n${api}`, 'line 5: Jetlab reads only the first document'],
    [`${api}operations:\n  o: { action: send, channel: { $ref: 'other.yaml#/channels/a' } }`, 'left out operation o'],
    ['user ann\ntopic read a/*', 'no such wildcard'],
    ['mappings { "a.b": $TO }', 'what $TO is'],
    [
      'accounts:\n  A: { users: [{ user: a }] }\n---\naccounts:\n  B: { users: [{ user: b }] }',
      'line 4: Jetlab took nothing',
    ],
    [
      `${api}operations:\n  user.send.mail: { action: send, channel: { $ref: '#/channels/a' } }`,
      'takes user, from the id',
    ],
    [`${api}  b: { $ref: '#/components/channels/b' }`, 'point to: #/components/channels/b'],
    [`include: [other.yaml]\nservices:\n  init:\n    command: ${add('A')}`, 'the files of include'],
    ['{ "name": "A", "mirror": { "name": "${FROM}" } }', 'what ${FROM} is'],
    ['streams:\n  - { name: A, subjects: [a], replicas: true }', 'replicas is true'],
  ])('%j is not taken in silence', (text, said) => {
    expect(gapsOf(text)).toContain(said);
  });
});

test('a user has the line of its entry', () => {
  const { lines } = read('accounts {\n  A {\n    exports: [{ stream: ann }]\n    users: [{ user: ann }]\n  }\n}');
  expect(lines.find(({ is }) => is === 'role')?.line).toBe(4);
});

describe('names in YAML', () => {
  test.each([
    ['topics:\n  - { name: a.b, partitions: 3, enabled: false }', 'partitions, enabled'],
    ['topics:\n  - name: a.b\n  - id: a.c', 'line 3: item 2 of topics'],
    ['topics:\n  paid: orders.paid\n  log: audit', 'line 3: log'],
    ['topics:\n  orders: { partitions: 3 }', 'partitions'],
    ['topics:\n  orders: { schema: com.shop.Order }', 'although its key is schema'],
    ['topics: [a.b]\nexcluded_topics: [a.c]', 'line 2: excluded_topics'],
    ['mail:\n  subject: Welcome', 'because its key is subject'],
    ['dev:\n  streams: [{ name: A, subjects: [a] }]\nprod:\n  streams: [{ name: B, subjects: [b] }]', 'further list'],
  ])('%j is not taken in silence', (text, said) => {
    expect(gapsOf(text)).toContain(said);
  });

  test('a key that stands for a name is no subject', () => {
    expect(subjectsOf('topics:\n  orderCreated: order-created')).toEqual(['order-created']);
    expect(subjectsOf('topics:\n  created: ${TOPIC:orders.created}')).toEqual(['orders.created']);
  });
});

describe('free text', () => {
  test('a stray quote does not end a CSV file', () => {
    expect(subjectsOf('Subject,Purpose\na.b,"Paid" orders\na.c,Sent\n')).toEqual(['a.b', 'a.c']);
  });

  test('a sentence about prefixes is no prefix', () => {
    expect(subjectsOf('Prefix every subject with care.\n\n| Subject | Owner |\n|---|---|\n| a.b | ann |')).toEqual([
      'a.b',
    ]);
  });

  test.each(['a.b: It is paid\na.c: It is sent', '# All\n\n- a.b: It is paid\n- a.c: It is sent'])(
    '%j is a list',
    (text) => {
      expect(read(text).design.subjects[1]).toEqual({ subject: 'a.c', purpose: 'It is sent' });
    },
  );

  test('a later list is not about the stream', () => {
    const text = '## ORDERS stream\n- Subjects: a.b\n\nIts consumer:\n- Name: billing\n- Replicas: 1';
    expect(read(text).design.streams).toEqual([{ name: 'ORDERS', subjects: ['a.b'] }]);
  });

  test('the list of a stream is read value by value', () => {
    const items = ['Subjects: `a.>` (all)', 'Max messages: 1M', 'Max age: 1.5 hours', 'Replicas: 1 or 3', 'Team: x'];
    const text = `## ORDERS stream\n${items.map((item) => `- ${item}\n`).join('')}`;

    expect(read(text).design.streams).toEqual([{ name: 'ORDERS', subjects: ['a.>'], max_msgs: 1e6, max_age: 5.4e12 }]);
    expect(gapsOf(text)).toMatch(/"1 or 3".*\(all\)[^]*these lines: 6/);
  });

  test.each([
    ['Stream,Subjects,Discard\nA,a.>,new per subject\n', 'beyond Discard new'],
    ['Topic,Retention,cleanup.policy\na.{id},7d,compact\n', 'the retention 7d'],
    ['a.b, a.c, audit\na.d', 'line 1: audit'],
    ['app.title: My shop\napp.error: It failed', 'keys of the file'],
    ['a.b, audit\na.d', 'line 1: audit'],
    ['orders  # also a subject\n  paid\n  sent', 'line 1: orders also a subject'],
    ['src\n├── main.go\n└── README.md', 'does not look like one'],
    ['# Events\n\n- `a.b` has the field `order.id`', 'takes order.id as a subject'],
    ['# Events\n\n- `a.b`, `audit`', 'line 3: audit'],
    ['const x = 1;\nnc.publish(name, "hello.world");', 'its line publishes'],
    ['const SUBJECTS = ["a.b", "audit"];', 'line 1: audit'],
    ['class Subjects {\n  PAID = "a.b";\n  QUEUE = "workers";\n}', 'although its line has “QUEUE”'],
  ])('%j is not taken in silence', (text, said) => {
    expect(gapsOf(text)).toContain(said);
  });

  test('a name in a comment after code is no subject', () => {
    expect(subjectsOf('const SUBJECT = "a.b"; // was "a.old"')).toEqual(['a.b']);
  });
});
