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

const FILES = globSync(['samples/*-0*', 'findings/inputs/{code/{shell,markdown},designer}/*'], { cwd: SHARED });

test.runIf(FILES.length > 0)('the account of each public sample has five lines at most', () => {
  const long = FILES.filter((path) => linesOf(readFileSync(join(SHARED, path), 'utf8'), basename(path)).length > 5);

  expect(long).toEqual([]);
});
