import { expect, test } from 'vitest';
import { importDesign } from '../index.ts';
import { gapsOf, read } from '../testing/read-import.ts';

const STREAM = '  streams: [{ name: A, subjects: [a] }]\n';

test('each name outside the streams of a project is left out by its line', () => {
  const gaps = gapsOf(`app:\n  name: shop\n${STREAM}  readers:\n    - name: one\n\n    - name: two\n`);
  expect(gaps).toContain('line 5: Jetlab left out these fields: readers.name (lines 5, 7).');
});

test('a consumer without a stream is left out by its own line', () => {
  expect(gapsOf(`app:\n${STREAM}consumers:\n  - { name: A, filter: a }\n`)).toContain(
    'line 4: A. Jetlab finds no stream',
  );
});

test('of several streams with one name, those that differ from the first are left out, with their subjects', () => {
  const text = ['a', 'b', 'c', 'a'].map((subject) => `nats stream add A --subjects ${subject}`).join('\n');
  expect(gapsOf(text).match(/line \d(?=: The file has A more)/g)).toEqual(['line 2', 'line 3']);
  expect(read(text).design.subjects).toEqual([{ subject: 'a' }]);
});

test('one remark says which slashes are dropped', () => {
  const account = read('asyncapi: 2.6.0\ninfo: { title: a }\nchannels:\n  /a/b: {}\n  /a/c: {}\n').account;
  expect(account.filter(({ text }) => text.includes('empty tokens'))).toMatchObject([
    { line: 4, text: expect.stringContaining('/a/b as a.b, /a/c as a.c') },
  ]);
});

test('a consumer without a filter gets no empty list', () => {
  expect(read('nats consumer add A c --pull').design.consumers).toEqual([{ stream: 'A', durable_name: 'c' }]);
});

test('an address on the web is no subject, and the comments of a script are no page', () => {
  expect(read('# Subjects\n- http://www.example.org/LICENSE-2.0\n- a.b\n').design.subjects).toEqual([
    { subject: 'a.b' },
  ]);
  expect(importDesign('#!/bin/sh\n# orders.paid\nrpk cluster health\n', 'file').imported).toBeNull();
});

test('each consumer that stands beside the streams of a project is left out by its line', () => {
  const gaps = gapsOf(`app:\n${STREAM}  consumers:\n    - { name: c, filter: a }\n    - { name: d, filter: a }\n`);
  expect(gaps).toMatch(/line 4: consumer c\. [^]*line 5: consumer d\. /);
});

test('of two AsyncAPI channels with one address, the one that is named as left out is the one that is dropped', () => {
  const channel = (n: number): string =>
    `  c${n}: { address: a.b, description: d${n}, x-rate: ${n}, messages: { m: { examples: [{ payload: e${n} }] } } }\n`;
  const text = `asyncapi: 3.0.0\ninfo: { title: a }\nchannels:\n${channel(1)}${channel(2)}`;
  expect(read(text).design.subjects).toEqual([{ subject: 'a.b', purpose: 'd1', rate: 1, example: 'e1' }]);
  expect(gapsOf(text).match(/(?<=Left out, )line \d/g)).toEqual(['line 5', 'line 5', 'line 5']);
});

test('a rule of an access list that ends with # also covers its parent topic', () => {
  const [role] = read('user a\ntopic readwrite cmd/#\ntopic deny cmd/admin/#\n').design.roles ?? [];
  expect(role?.publish).toEqual({ allow: ['cmd.>', 'cmd'], deny: ['cmd.admin.>', 'cmd.admin'] });
});

test.for([
  'Topic,Purpose\ncmd/#,commands\n',
  'asyncapi: 2.6.0\nchannels: { "cmd/#": {} }\n',
  '{"rabbit_version":"3","exchanges":[{"name":"x","type":"topic"}],"queues":[{"name":"q"}],"bindings":[{"source":"x","destination":"q","destination_type":"queue","routing_key":"cmd.#"}]}',
])('the account says that > does not match the parent topic: %s', (text) => {
  expect(JSON.stringify(read(text).account)).toMatch(/does not match (?:x\.)?cmd itself/);
});

test('an escaped backslash does not continue a line', () => {
  expect(read('nats stream add D --subjects d \\\\\n  --max-age 1h\n').design.streams[0]).not.toHaveProperty('max_age');
});

test('a comma between braces does not end a subject in a table', () => {
  expect(read('| Subject | Purpose |\n|-|-|\n| a.{x,y}, b.c | two |\n').design.subjects).toHaveLength(2);
});

test('a file with only consumers gives consumers', () => {
  const text = 'consumers:\n  - { name: w, stream_name: A, deliver_policy: new }\n';

  expect(read(text).design.consumers).toEqual([{ stream: 'A', durable_name: 'w', deliver_policy: 'new' }]);
});

test('an import from the system account is left out by its own line', () => {
  const accounts = [
    'SYS { exports: [{ service: a }] }',
    'B {}',
    'A { imports: [{ service: { account: SYS, subject: a } }] }',
  ];
  const gaps = gapsOf(`system_account: SYS\naccounts {\n${accounts.join('\n')}\n}\n`);

  expect(gaps).toContain('line 3: SYS');
  expect(gaps).toContain('line 5: A imports a');
});

test.each([
  ['subjects: { orders.new: billing.handlers.on_new }', 'orders.new. It can be a label or a name'],
  ['topics: { a: { name: a.b, consumers: [billing.api] } }', 'as such: billing.api'],
  ['topics: { host: kafka.internal, a: a.b }', 'although its key is host'],
  ['Service,Publishes,Subscribes\na,x.y,x.z\nTotal,1,1', 'the sum of the rows'],
  ['Stream,Subjects,Replicas\nA,a.b,1\nTotal,1,1', 'the sum of the rows'],
  ['Stream,Subjects,Replicas\nA,a.b,1\nB,b.c,1\nC,12,1', '“12”'],
  ['topics: { a.b: { schema: a.json } }', 'left out schema'],
  ['topics:\n- { name: a.b, dlq: a.c }\n- { name: a.c }', 'left out dlq'],
  ['nats: { consumers: { bill: { filter_subject: o.a } } }', 'keys filter_subject, bill, consumers'],
  ['services: { shop: { publish_subjects: [a.b] } }', 'keys publish_subjects, shop'],
  ['spring: { cloud: { stream: { bindings: { input: { destination: a.b } } } } }', 'keys input.'],
  ['{"Nats": {"Streams": {"A": {"Subjects": ["a"]}}, "Consumers": {"w": {"FilterSubject": "a"}}}}', 'consumer w'],
  ['streams: { A: { subjects: [a] } }\nbuckets: { cfg: {} }', 'cfg'],
  ['subjects: { orders.new: [billing, audit] }', 'the value of orders.new'],
  [
    JSON.stringify({
      type: 'io.nats.jetstream.api.v1.stream_list_response',
      streams: [{ config: { name: 'A', subjects: ['a'] }, state: { consumer_count: 1 } }],
    }),
    'A counts 1 consumer',
  ],
])('the account of %s names: %s', (text, named) => {
  expect(gapsOf(text)).toContain(named);
});

test('no remark says how the cells of a total were taken', () => {
  expect(gapsOf('Subject,Publisher\na.b,shop\nTotal,1\n')).not.toContain('Assumed');
});
