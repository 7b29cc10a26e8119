import { expect, test } from 'vitest';
import { importFiles } from '../files/files.ts';
import { gapsOf, read } from '../testing/read-import.ts';

test.each([
  'rpk --brokers kafka:9092 topic create a.b',
  `S=x # the '90s\nS=a.b # it's new\nnats stream add A --subjects $S`,
  'rem=a.b\nnats stream add A --subjects $rem',
  'Events:\n- a\n  - b\n  - c',
  '"""Usage:\n```\nrun\n```\n"""\nimport os\nSUBJECT_A = "a.b"',
  'package x\n/*\n| a | b |\n|---|---|\n*/\nconst SubjectA = "a.b"',
  'Stream,Consumer,Subject Pattern\nA,c,a.b',
  '# Streams\n\n```yaml\nstreams:\n  - { name: A, subject: a.b }\n```',
])('%j has the subject a.b', (text) => {
  expect(read(text).design.subjects[0]).toMatchObject({ subject: 'a.b' });
});

test.each([
  ['{"durable_name":"c","filter_subject":"a"}', { consumers: [{ durable_name: 'c' }] }],
  ['{"name":"A","storage":"file"}', { streams: [{ name: 'A' }] }],
  ['{"Name":"A","Subjects":["a"],"Storage":"file"}', { streams: [{ name: 'A', subjects: ['a'] }] }],
  ['nats consumer add A 0 --pull --filter 0', { consumers: [{ durable_name: '0', filter_subject: '0' }] }],
])('%s is taken', (text, expected) => {
  expect(read(text).design).toMatchObject(expected);
});

test.each([
  'PK,Subject\n1,a.b',
  'SQLite,Subject\n1,a.b',
  '| Name | Subject | Messages |\n|---|---|---|\n| x | a.b | 1 |',
])('%j is not mistaken for another kind of file', async (text) => {
  const { imported } = await importFiles([{ path: 'a', bytes: new TextEncoder().encode(text) }], 'a', null);

  expect(imported?.design.subjects).toEqual([{ subject: 'a.b' }]);
});

test('the keys of a ConfigMap are not read as options of its configuration', () => {
  const text = 'kind: ConfigMap\ndata:\n  a.conf: |\n    mappings { a: b }\n    debug: true\n  b: c\n';

  expect(read(text).design.mappings).toHaveLength(1);
  expect(gapsOf(text).split('\n')).toEqual([
    'Left out, line 3: Jetlab left out all of the file but the entry a.conf.',
    'Left out, line 5: Jetlab left out these fields: debug.',
  ]);
});

test('a lone include is no subject', () => {
  expect(() => read('include ../shared/auth.conf\n')).toThrow('only includes others');
});

test('the comments of a configuration give no subjects', () => {
  expect(() => read('# v0.1.0 - adds a token\nport: 4222\njetstream {\n}\n')).toThrow('configuration of nats-server');
});
