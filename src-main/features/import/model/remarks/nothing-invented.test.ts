import { expect, test } from 'vitest';
import { importDesign } from '../index.ts';
import { gapsOf, read } from '../testing/read-import.ts';
import { describeEntry } from './account.ts';

const remarksOf = (text: string): string[] =>
  read(text).account.flatMap((entry) => (entry.kind === 'taken' ? [] : describeEntry(entry)));

test('a user of Mosquitto gets no right that the list does not give', () => {
  const list = '# doors\nuser guard\ntopic read #\nuser guest\npattern write doors/%u/open';

  expect(read(list).design.roles).toEqual([
    { name: 'guard', publish: { deny: ['>'] }, subscribe: { allow: ['>'] } },
    { name: 'guest', publish: { deny: ['>'] }, subscribe: { deny: ['>'] } },
    { name: 'everyone', publish: { allow: ['doors.*.open'] }, subscribe: { deny: ['>'] } },
  ]);
  expect(remarksOf(list)).toEqual([
    expect.stringMatching(/^Assumed, line 5: .*doors\.\*\.open/),
    expect.stringMatching(/^Changed, line 5/),
  ]);
});

test.each([
  'kubectl -n nats exec box -- nats stream add JOBS --subjects jobs.new',
  'make() {\n  local n=$1 s=$2\n  nats stream add "$n" --subjects "$s"\n}\nmake JOBS jobs.new',
  'N=JOBS S=jobs.new\nsh -c "/bin/nats stream add $N --subjects $S"',
])('finds the stream in %j', (script) => {
  expect(read(script).design.streams).toMatchObject([{ name: 'JOBS', subjects: ['jobs.new'] }]);
});

test('an unknown command is no subject', () => {
  expect(importDesign('mytool add --subjects jobs.new', 'file').imported).toBeNull();
});

test("a tool's own default is named, unless the file has the value", () => {
  const consumer = 'resource "jetstream_consumer" "w" {\n durable_name = "w"\n deliver_all = true\n}';

  expect(remarksOf('nats s add A --subjects a\nnats s add B --subjects b')).toEqual([
    'Changed, line 1: allow_direct: true is implied here, as the default of the nats command (also line 2).',
  ]);
  expect(remarksOf('nats s add A --subjects a --allow-direct')).toEqual([]);
  expect(remarksOf(consumer)).toContain(
    'Changed, line 1: max_ack_pending: 20000 is implied here, as the default of the Terraform provider.',
  );
});

test.each([
  ['["hall/front door"]', 'cannot have spaces'],
  ['["hall/v1.2/door"]', 'a dot separates tokens'],
  ['[{ "source": "shop", "destination": "q", "routing_key": "#" }]', 'its exchange shop'],
  ['[{ "source": "shop", "destination": "q", "routing_key": "#.paid" }]', 'can begin with a wildcard'],
])('says why the name in %s is not kept', (text, why) => {
  expect(remarksOf(text).at(-1)).toContain(why);
});

test.each([
  ['options in a variable', 'nats stream add A --subjects a $MORE', /line 1: .*\$MORE/],
  ['an if', 'if [ "$E" = dev ]; then\nnats stream add A --subjects a\nfi', /^Assumed, line 2: .*condition/],
  ['a test', '[ "$E" = dev ] && nats stream add A --subjects a', /^Assumed, line 1: .*condition/],
  ['two defaults', 'nats stream add A --subjects ${S:-a} --max-age ${AGE:-1h}', /^Assumed, line 1: AGE/],
])('names the line of a script with %s', (_, script, remark) => {
  expect(remarksOf(script)).toContainEqual(expect.stringMatching(remark));
});

test.each([
  ['a variable that grows', 'S=a; S+=,b\nnats stream add A --subjects $S', { subjects: ['a', 'b'] }],
  ['a list that grows', 'O=(--subjects a)\nO+=(--replicas 3)\nnats stream add A "${O[@]}"', { num_replicas: 3 }],
  ['braces', 'nats stream add A --subjects=a.{x,y}', { subjects: ['a.x', 'a.y'] }],
])('follows a script with %s', (_, script, stream) => {
  expect(read(script).design.streams).toMatchObject([stream]);
});

test.each([
  'echo "Next: nats stream add B --subjects b"',
  'echo Next: nats stream add B --subjects b',
  'cat <<EOF\nnats stream add B --subjects b\nEOF',
])('a command that is only printed adds nothing: %j', (printed) => {
  expect(read(`${printed}\nnats stream add A --subjects a\n`).design.streams).toMatchObject([{ name: 'A' }]);
});

test('the command that an if asks runs under no condition', () => {
  expect(remarksOf('if nats stream add A --subjects a --allow-direct; then\n  exit\nfi')).toEqual([]);
});

test.each(['1h', '$FROM'])('a consumer gets no start from --deliver %s, which is left out', (start) => {
  const script = `nats consumer add A w --pull --deliver ${start}`;

  expect(remarksOf(script)).toEqual([expect.stringContaining(`--deliver ${start}`)]);
  expect(JSON.stringify(read(script).design.consumers)).not.toMatch(/deliver_policy|opt_start_seq/);
});

test.each(['subjects = ["a.${var.env}.>"]', 'subjects = [var.env]', 'description = "of ${var.env}"'])(
  'names a variable of Terraform that has no value: %s',
  (line) => {
    expect(remarksOf(`resource "jetstream_stream" "a" {\n name = "A"\n ${line}\n}`)).toContainEqual(
      expect.stringMatching(/^Left out, line 1: .*var\.env/),
    );
  },
);

test.each(['name: 007', 'subjects: [1.10]', 'metadata: { v: 1.10 }'])('NACK gets no other text for %s', (field) => {
  const resource = `apiVersion: jetstream.nats.io/v1beta2\nkind: Stream\nmetadata: { name: a }\nspec: { ${field} }`;

  expect(read(resource).design.streams).toEqual([]);
  expect(remarksOf(resource)).toEqual([expect.stringContaining('Put the value in quotes')]);
});

test.each([
  ['nats stream add A --subjects "$PREFIX.>"', '*.> in place of $PREFIX.>'],
  ['nats consumer add A w --pull --filter "$FILTER"', '* in place of $FILTER'],
  ['resource "jetstream_stream" "a" {\n name = "A"\n subjects = ["${var.p}.>"]\n}', '*.> in place of ${var.p}.>'],
])('the wildcard for an unknown value is named first: %j', (text, said) => {
  expect(remarksOf(text)[0]).toContain(`Assumed, line 1: Jetlab takes ${said}.`);
});

test('names a number of a schema that loses its zeros, and keeps those of a parameter', () => {
  const api = (values: string) =>
    `asyncapi: 3.0.0\nchannels:\n  a:\n    address: a.{n}\n    parameters: { n: { enum: [${values}] } }\n    messages: { m: { payload: { enum: [${values}] } } }`;

  expect(read(api('007, 1.10')).design.placeholders).toMatchObject([{ values: ['007', '1.10'] }]);
  expect(remarksOf(api('007, 1.10'))).toEqual([
    expect.stringMatching(/^Assumed, line 6: .*007/),
    expect.stringMatching(/^Changed, line 6: .*1\.10/),
    expect.stringContaining('without their ids'),
  ]);
  expect(remarksOf(api("'007', 7"))).toEqual([expect.stringContaining('without their ids')]);
});

test('a design names a duration without a unit, and a field that the server calls otherwise', () => {
  const design = (stream: string, consumer: string) =>
    `version: 1\nname: d\nstreams:\n  - { name: A, subjects: [a], ${stream} }\nconsumers:\n  - stream: A\n    durable_name: w\n    ${consumer}\n`;

  expect(remarksOf(design('max_age: 604800000, replicas: 3', 'ack_wait: 30'))).toEqual([
    expect.stringMatching(/^Assumed, line 4: max_age of A has no unit/),
    expect.stringMatching(/^Assumed, line 8: ack_wait of A\/w has no unit/),
    expect.stringMatching(/^Left out, line 4: replicas of A .*num_replicas/),
  ]);
  expect(remarksOf(design('max_age: 7d, num_replicas: 3', 'filter_subject: a'))).toEqual([]);
});

test('a name of digits does not make the streams of a project a design', () => {
  const { design } = read('streams:\n  - { name: 2024, subjects: [a], max_age: 604800000, replicas: 3 }');

  expect(design.streams).toEqual([{ name: '2024', subjects: ['a'], num_replicas: 3 }]);
});

test.each([
  [
    '[{"name":"A","subjects":["a"],\n"max_msgs":5,"max_msgs":500}]',
    /^Left out, line 2: "max_msgs" is set more than once/,
  ],
  [
    'authorization { users = [\n{ user: a, permissions: { publish: "x.y", publish: "z.y" } } ] }',
    /^Left out, line 2: publish is set more than once/,
  ],
  ['nats --js-domain hub stream add A --subjects a', /^Left out, line 1: .*--js-domain/],
  ['nats stream add A --config ./a.json', /^Assumed, line 1: Jetlab found no subjects of A/],
  [
    'asyncapi: 3.0.0\nchannels:\n  a: { address: a.b, bindings: { nats: { queue: pool } } }',
    /^Left out, line 3: .*queue group pool/,
  ],
])('names what becomes of %j', (text, remark) => {
  expect(remarksOf(text)).toContainEqual(expect.stringMatching(remark));
});

test('equal keys of different JSON objects, and text that looks like a key, are not repeated keys', () => {
  const streams = ['A', 'B'].map((name) => ({ name, subjects: [name], description: '{"name": 1, "name": 2}' }));

  expect(remarksOf(JSON.stringify(streams))).toEqual([]);
});

test('a constant in a comment is no subject', () => {
  const { design } = read('package x\nconst (\n  SubjectPaid = "pay.done"\n  // SubjectOld = "pay.old"\n)');

  expect(design.subjects).toEqual([{ subject: 'pay.done' }]);
});

test('a command that xargs completes is left out by its line', () => {
  const script = 'nats stream add A --subjects a\ncat names | xargs -I{} nats stream add {} --subjects b';

  expect(read(script).design.streams.map(({ name }) => name)).toEqual(['A']);
  expect(remarksOf(script)).toContainEqual(expect.stringMatching(/^Left out, line 2: .*xargs gives/));
});

test('topics that are separated by commas are several subjects', () => {
  const { design } = read('kafka:\n  topics: orders.new,orders.paid');

  expect(design.subjects).toEqual([{ subject: 'orders.new' }, { subject: 'orders.paid' }]);
});

test.each([
  [
    'topics: ["${A:orders.created.v1}", "${B:-payments.settled.v1}"]',
    ['orders.created.v1', 'payments.settled.v1'],
    'A has its default',
  ],
  ['a: { topic: "${TOPIC}" }\nb: { topic: home/b }', ['home.b'], 'set elsewhere'],
  ['a:\n  state_topic: !secret door\nb:\n  state_topic: home/b', ['home.b'], 'set elsewhere'],
  ['a: { state_topic: 433 }\nb: { state_topic: home/b }', ['home.b'], 'It is a number'],
  ['orders.paid\nspring.kafka.topic=orders.new', ['orders.paid'], 'a setting with its value'],
])('takes no variable, tag or setting for a subject: %s', (text, subjects, named) => {
  expect(read(text).design.subjects.map(({ subject }) => subject)).toEqual(subjects);
  expect(gapsOf(text)).toContain(named);
});

test.each(['6M', '1y6m'])('does not read the retention %s as minutes', (keep) => {
  const text = `Subject,Retention\norders.paid,${keep}\norders.new,7d\n`;

  expect(read(text).design.subjects.map((subject) => subject.keep)).toEqual([undefined, '7d']);
  expect(gapsOf(text)).toContain('Retention');
});
