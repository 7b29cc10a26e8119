import { expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';

test.each(['…', '...', '-', '→', '−', '❌', '..', '~', '\\'])(
  'the sign %s between two names of a cell is named',
  (sign) => {
    const tableWith = (between: string) => `| Subject | Publisher |\n|---|---|\n| \`b.1\` ${between} \`b.9\` | shop |`;

    expect(gapsOf(tableWith(sign))).toContain('line 3');
    expect(gapsOf(tableWith(','))).toBe('');
  },
);

test.each([
  ['# in megabytes\n    max_bytes: 512', true],
  ['max_bytes: 512 # the limit (MB)', true],
  ['max_bytes: 512 # 512MB', true],
  ['# 1 MiB\n    max_bytes: 1048576', false],
])('%j has its unit only in a comment: %s', (lines, isNamed) => {
  const gaps = gapsOf(`streams:\n  - name: B\n    subjects: [b]\n    replicas: 3\n    ${lines}\n`);

  expect(gaps.includes('no unit from a comment')).toBe(isNamed);
});

test('a 0 that leaves a setting to the server is named', () => {
  expect(JSON.stringify(read('nats stream add A --subjects a --dupe-window 0').remarks)).toContain(
    'A 0 leaves duplicate_window',
  );
});

test.each([
  'subjects:\n  include: [a.b]\n  exclude: [a.d]',
  'subjects:\n  retired: [a.d]',
  'nats:\n  ignore:\n    subjects: [a.d]',
])('a key that can turn the meaning of its names is named: %j', (text) => {
  expect(gapsOf(text)).toMatch(/^Assumed/m);
});

test.each([
  '# Subjects\n- `jobs.a`.*\n- `a.b`',
  '| Subject | Publisher |\n|---|---|\n| a.c[^1] | x |',
  'disabled:\n  streams:\n    - { name: A, subjects: [a], replicas: 3 }',
  '# all sizes in MB\nstreams:\n  - name: A\n    subjects: [a]\n    replicas: 3\n    max_bytes: 512',
  'resource "jetstream_stream" "A" {\nname = "A"\nsubjects = ["a"]\nmax_age = 604800000 # ms\n}',
])('what stands beside a value is a gap: %j', (text) => {
  expect(gapsOf(text)).not.toBe('');
});

test('a queue group in default permissions is no part of a subject', () => {
  const conf = 'authorization {\n default_permissions: {subscribe: ["jobs.* workers"]}\n users: [{user: a}]\n}';

  expect(read(conf).design.subjects).toEqual([{ subject: 'jobs.*' }]);
});

test.each(["nats stream add A --subjects 'SUBJECT'", "[nats, stream, add, A, --subjects, 'SUBJECT']"])(
  'single quotes do not keep Compose from filling in a variable: %s',
  (command) => {
    const fileWith = (subject: string) =>
      `services:\n  init:\n    command: ${command.replace('SUBJECT', () => subject)}`;

    expect(read(fileWith('${P:-dev}.a')).design.streams).toMatchObject([{ subjects: ['dev.a'] }]);
    expect(gapsOf(fileWith('$JS.EVENT.>'))).toContain('Compose reads a variable');
    expect(gapsOf(fileWith('$$JS.EVENT.>'))).not.toContain('Compose reads a variable');
  },
);

test.each([
  ['Max bytes (МБ)', 'Stream,Subjects,Max bytes (МБ)\nA,a.>,5\n'],
  ['Cleanup policy', 'Stream,Subjects,Cleanup policy\nA,a.>,compact\n'],
  ['in east', '| From | To |\n|---|---|\n| a.b | `a.c` in east 20% |\n'],
  ['no column Subscribe', '| Role | Publish |\n|---|---|\n| r | `a.c` |\n'],
  ['as a list of subjects', 'streams: [{ name: A, subjects: a.> except a.b, replicas: 3 }]\n'],
  ['takes orders.paid only as', 'Subjects:\norders.paid\n  billing\n  shipping\n'],
  ['takes shop only as', 'Subjects:\nshop\n  orders.paid\n  users.new\n'],
  ['takes a.b only as', 'Subjects:\na.b\n  a.b.c\n  a.b.d\n'],
  ['не file', 'Stream,Subjects,Storage\nA,a.>,не file\n'],
  ['the design lacks C', 'Stream,Subjects,Replicas\nA,"mirror of B, C",3\nB,b.>,3\n'],
  ['a.c', 'kafka-topics --create --topic a.b a.c\n'],
  ['NATS stream. Jetlab finds no name', '## NATS stream\n\n- Subjects: `a.>`\n'],
  ['“OLD” as the name', '## Stream `OLD`, now `NEW`\n\n- Subjects: `a.>`\n'],
])('the account names %s in %j', (words, text) => {
  expect(gapsOf(text)).toContain(words);
});

test('nanoseconds in a field of seconds are too large', () => {
  expect(gapsOf('resource "jetstream_stream" "a" {\nname = "A"\nmax_age = 604800000000000\n}\n')).toContain('64 bits');
});
