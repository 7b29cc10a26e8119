import { expect, test } from 'vitest';
import { accountOf, describeEntry } from '../remarks/account.ts';
import { importFiles } from './files.ts';

async function readFolder(texts: Record<string, string>) {
  const files = Object.entries(texts).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }));
  const { imported, fault } = await importFiles(files, 'folder', null);
  if (imported === null) throw new Error(fault);
  return { ...imported.design, account: accountOf(imported).map(describeEntry).join('\n') };
}

const stream = (label: string, ...lines: string[]): string =>
  `resource "jetstream_stream" "${label}" {\n${lines.join('\n')}\n}\n`;

test('a module gets no default for what its callers set, and each call is named', async () => {
  const call = (name: string): string => `module "${name}" {\nsource = "./modules/s"\nname = "${name}"\nage = 0\n}\n`;
  const { streams, account } = await readFolder({
    'main.tf': call('orders') + call('audit'),
    'modules/s/main.tf': [
      'variable "name" { default = "X" }\nvariable "age" { default = 3600 }\n',
      stream('this', 'name = var.name'),
      stream('log', 'name = "LOG"', 'subjects = ["log"]', 'max_age = var.age'),
    ].join(''),
  });

  expect(streams).toMatchObject([{ name: 'LOG' }]);
  expect(streams[0]).not.toHaveProperty('max_age');
  expect(account).toContain('main.tf, line 1: module orders.');
  expect(account).toContain('main.tf, line 6: module audit.');
  expect(account).not.toMatch(/has its default|without streams|\*\.tf/);
});

test('a resource with a syntax error is left out', async () => {
  const { streams } = await readFolder({
    'a.tf': stream('a', 'name = "A"'),
    'b.tf': stream('b', 'name = "B"', 'max_msgs = 1_000'),
  });

  expect(streams).toMatchObject([{ name: 'A' }]);
});

test('a further line is that of its own file', async () => {
  const { account } = await readFolder({ 'a.tf': stream('a', 'name = "A"'), 'b.tf': stream('b', 'name = "B"') });

  expect(account).toContain('(also line 1 of b.tf).');
});

test('a script reads the JSON files of its folder', async () => {
  const { streams, consumers } = await readFolder({
    'init.sh': 'nats stream add B --config streams/b.json\nnats consumer add B w --config ./streams/w.json',
    'streams/b.json': '{"name":"B","subjects":["b.>"],"num_replicas":3}',
    'streams/w.json': '{"durable_name":"w","ack_policy":"explicit"}',
  });

  expect(streams).toMatchObject([{ name: 'B', subjects: ['b.>'], num_replicas: 3 }]);
  expect(consumers).toMatchObject([{ stream: 'B', durable_name: 'w' }]);
});

test('two services of a catalog with one name stay two', async () => {
  const page = (id: string): string => `---\nid: ${id}\nname: Shipping\nversion: 1\nreceives: [{ id: a.b }]\n---\n`;
  const { subjects, account } = await readFolder({
    'services/a/index.md': page('own'),
    'services/b/index.md': page('carrier'),
  });

  expect(subjects).toMatchObject([{ subscribers: ['own', 'carrier'] }]);
  expect(account).toContain('own and carrier have one name');
});

test('two names that become one subject are both named', async () => {
  const { account } = await readFolder({ 'a.txt': 'orders/new\norders/paid', 'b.txt': 'orders.new\norders.sent' });

  expect(account).toContain(
    'b.txt, line 1: orders/new (line 1 of a.txt), orders.new (line 1) are one subject orders.new',
  );
});

test('a variable that a configuration uses is not called left out', async () => {
  const conf = 'authorization {\nSVC = { publish: ["a.>"] }\nusers = [{ user: a, permissions: $SVC }]\n}';

  expect((await readFolder({ 'nats.conf': conf })).account).not.toContain('Left out');
});

test('a max_age in the file of a script is left out if it looks like milliseconds', async () => {
  const { streams, account } = await readFolder({
    'init.sh': 'nats stream add --config a.json',
    'a.json': '{"name":"A","subjects":["a"],"max_age":604800000}',
  });

  expect(streams[0]).not.toHaveProperty('max_age');
  expect(account).toContain('max_age is 604800000');
});

test('two AsyncAPI documents with one title are both named', async () => {
  const api = (address: string): string =>
    `asyncapi: 3.0.0\ninfo: { title: API }\nchannels: { c: { address: ${address} } }`;
  const { account } = await readFolder({ 'a.yaml': api('a.x'), 'b.yaml': api('b.x') });

  expect(account).toContain('b.yaml: a.yaml has the title API too.');
});

test.each(['compose.override.yaml', 'docker-compose.prod.yml'])('%s beside compose.yaml is assumed', async (path) => {
  const compose = (name: string): string => `services:\n  s:\n    command: nats stream add ${name} --subjects ${name}`;
  const { account } = await readFolder({ 'compose.yaml': compose('A'), [path]: compose('B') });

  expect(account).toMatch(/Assumed.* can override the other/);
});

test.each([
  ['jetstream.nats.io/v1beta2', 'Stream', 'name'],
  ['kafka.strimzi.io/v1beta2', 'KafkaTopic', 'topicName'],
])('two resources of %s with one name are assumed', async (apiVersion, kind, field) => {
  const resource = (name: string, namespace = 'shop'): string =>
    `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: a, namespace: ${namespace} }\nspec: { ${field}: ${name} }`;
  const isNamed = async (files: Record<string, string>) =>
    (await readFolder(files)).account.includes('Kubernetes keeps one');

  expect(await isNamed({ 'a.yaml': `${resource('A')}\n---\n${resource('B')}` })).toBe(true);
  expect(await isNamed({ 'a.yaml': resource('A'), 'b.yaml': resource('B') })).toBe(true);
  expect(await isNamed({ 'a.yaml': resource('A'), 'b.yaml': resource('B', 'other') })).toBe(false);
});
