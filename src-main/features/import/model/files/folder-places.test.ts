import { expect, test } from 'vitest';
import { accountOf, describeEntry } from '../remarks/account.ts';
import { importFiles } from './files.ts';

async function reportOf(texts: Record<string, string>): Promise<string> {
  const files = Object.entries(texts).map(([path, text]) => ({ path, bytes: Buffer.from(text) }));
  const { imported, fault } = await importFiles(files, 'folder', null);
  return fault ?? accountOf(imported).map(describeEntry).join('\n');
}

test('an entry about an account names its file too', async () => {
  const conf = 'accounts { A { exports: [{ stream: a.b }] }, B { exports: [{ stream: e.f }] } }';

  expect(await reportOf({ 'x.conf': conf, 'subjects.txt': 'c.d' })).toContain('x.conf, A, line 1: subject a.b');
});

test('a syntax error in an included file has the line of that file', async () => {
  const files = { 'x.conf': 'port: 4222\n\n\ninclude y.conf\n', 'y.conf': 'accounts {\n  A { users: [ } }\n' };

  expect(await reportOf(files)).toMatch(/line 2 of y\.conf/i);
});

test('the text of a page of an EventCatalog is named', async () => {
  const page = '---\nid: a\nversion: 1.0.0\naddress: a.b\n---\n';

  expect(await reportOf({ 'a.md': `${page}Kept for 7 days.` })).toContain('only the front matter of a.md');
  expect(await reportOf({ 'a.md': `${page}<NodeGraph />` })).not.toContain('front matter');
});

test.each<Record<string, string>>([
  { 'a.conf': 'include b.conf\nmappings { a.b: c.d }', 'b.conf': 'include a.conf\nauthorization { user: c }' },
  { 'a.conf': 'port: 4222\ninclude b.conf', 'b.conf': 'debug: true' },
  { 'a.sh': 'nats stream add $NAME --config b.json', 'b.json': '{"name":"S","subjects":["s.>"]}' },
])('the account names each file of %j', async (files) => {
  const report = await reportOf({ ...files, 'subjects.txt': 'x.y' });

  expect(Object.keys(files).filter((path) => !report.includes(path))).toEqual([]);
});

test('a subject that the server refuses is assumed, at its line', async () => {
  expect(await reportOf({ 'subjects.txt': 'a.b\na.b*' })).toMatch(/Assumed, line 2: .*Jetlab takes it anyway/);
});

test.each(['a.sh', 'z.sh'])('a retention that only %s gives is assumed', async (path) => {
  const create = 'kafka-topics --create --topic a.b';

  expect(await reportOf({ 'm.sh': create, [path]: `${create} --config retention.ms=1000` })).toMatch(
    /Assumed.*retention 1s/,
  );
});

test('Terraform in JSON is not read with the units of another format', async () => {
  const resource = { jetstream_stream: { a: { name: 'A', subjects: ['a'], max_age: 1e9 } } };

  expect(await reportOf({ 'a.tf.json': JSON.stringify({ resource }) })).toContain('Terraform in JSON');
});

test.each(['a.csv.bak', 'a.csv~', 'a.old.csv'])('that %s is in use is assumed', async (path) => {
  expect(await reportOf({ 'a.csv': 'Subject\na.b', [path]: 'Subject\na.c' })).toContain(
    `Assumed, ${path}: By its name`,
  );
});

test('a file whose names are all set elsewhere is refused with their lines', async () => {
  expect(await reportOf({ 'a.yml': 'kafka:\n  topic: ${TOPIC}' })).toContain(
    'Line 2: ${TOPIC}. Its value is set elsewhere.',
  );
});
