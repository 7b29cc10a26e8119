import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { accountLines } from '../../cli/format-import.ts';
import { importDesign } from '../index.ts';

const SHARED = join(import.meta.dirname, '../../../../../../shared');

function linesOf(text: string, name = 'file'): string[] {
  const { imported, fault } = importDesign(text, name);
  return imported === null ? [fault] : accountLines(imported, []);
}

test('says what came, then what is missing, and folds defaults away', () => {
  const script = [
    'nats stream add ORDERS --subjects "orders.>" --replicas $REPLICAS --max-age ${AGE:-7d} --defaults',
    'nats consumer add ORDERS billing --pull --defaults',
    'nats stream add $NAME --subjects a --defaults',
  ];

  expect(linesOf(script.join('\n'))).toEqual([
    'Commands: 1 stream, 1 consumer, 1 subject.',
    expect.stringMatching(/^Left out, line 3: nats stream add \$NAME\./),
    expect.stringMatching(/^Left out, line 1: a detail of stream ORDERS: replicas/),
    '--explain shows 2 minor remarks.',
  ]);
});

test('names every missing stream, also beyond five lines', () => {
  const names = Array.from({ length: 7 }, (_, at) => `$NAME${at}`);

  const lines = linesOf(['A', ...names].map((name) => `nats stream add ${name} --subjects a`).join('\n'));

  expect(names.filter((name) => !lines.some((line) => line.includes(name)))).toEqual([]);
});

test('items that lack the same thing share a line', () => {
  const lines = linesOf('for s in A B C; do\n  nats stream add $s --subjects $s.x --replicas $R\ndone');

  expect(lines[1]).toMatch(/^Left out, line 2: a detail of stream A, stream B, stream C: replicas/);
});

/** The files whose account has more than five lines. Sources have `.txt` added, so that no tool reformats them. */
const tooLong = (paths: string[]): string[] =>
  paths.filter(
    (path) => linesOf(readFileSync(path, 'utf8'), basename(path).replace(/(?<=\.\w+)\.txt$/, '')).length > 5,
  );

test('the account of each small input has five lines at most', () => {
  const inputs = globSync(join(import.meta.dirname, '../testdata/*'));

  expect(inputs.length).toBeGreaterThan(20);
  expect(tooLong(inputs)).toEqual([]);
});

const SAMPLES = globSync(join(SHARED, 'samples/*-0*'));

test.runIf(SAMPLES.length > 0)('the account of each public sample has five lines at most', () => {
  expect(tooLong(SAMPLES)).toEqual([]);
});

test.each([
  [
    'a.yaml',
    'streams:\n  - { name: A, subject: a.b, max_bytes: 1000000, max_message_bytes: 4096 }',
    'max_message_bytes',
  ],
  ['a.yaml', 'streams:\n  - { name: A, subjects: [a], messageLimit: 5 }', 'messageLimit'],
  ['a.json', '{ "name": "A", "subjects": ["a"], "retention": "limits", "max_total_size": 5 }', 'max_total_size'],
  ['a.json', '{ "streams": [{ "name": "A", "subjects": ["a"] }], "kvBuckets": [{ "id": 1 }] }', 'kvBuckets'],
  ['a.sh', 'kafka-topics --create --topic a.b --config max.compaction.lag.ms=5', 'max.compaction.lag.ms'],
  ['a.tf', 'resource "jetstream_stream" "A" {\n name = "A"\n subjects = ["a"]\n byte_quota = 5\n}', 'byte_quota'],
])('a limit or an asset that is left out of %s is named at once: %s', (name, text, lost) => {
  expect(linesOf(text, name).join('\n')).toContain(lost);
});
