import { expect, test } from 'vitest';
import { z } from 'zod';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { importDesign } from '#features/import/model/index.ts';
import type { KvImportFormat } from '#features/kv/model/kv-bulk.ts';
import { parseText } from '#features/kv/service/import/parse-text.ts';
import { readYamlFile } from './read-yaml-file.ts';

const FEW = 1_000;
const TIMES = 8;
/**
 * The lower bound for the short text's measured time, in microseconds. Shorter times are mostly noise from garbage
 * collection or other programs. Quadratic growth is still detected, because the long text then takes far longer.
 */
const MIN_US = 5_000;

const lines = (count: number, line: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => line(i)).join('\n');

const keys =
  (format: KvImportFormat, line: (i: number) => string, head = '') =>
  (count: number) => {
    const text = head + lines(count, line);
    return () => parseText(format, text, { delimiter: '.' });
  };
const design =
  (head: string, line: (i: number) => string, tail = '') =>
  (count: number) => {
    const text = head + lines(count, line) + tail;
    return () => parseDesign(text);
  };
const imported = (head: string, line: (i: number) => string) => (count: number) => {
  const text = head + lines(count, line);
  return () => importDesign(text, 'x');
};

/** Returns the processor time of the fastest round. Wall time would depend on other programs on the machine. */
function cost(work: () => unknown): number {
  const rounds = Array.from({ length: 2 }, () => {
    const before = process.cpuUsage();
    try {
      work();
    } catch {
      // Ignore the error: the time to reject a long text is measured too.
    }
    return process.cpuUsage(before).user;
  });
  return Math.min(...rounds);
}

test.each<[string, (count: number) => () => unknown]>([
  ['settings in YAML', keys('yaml', (i) => `app.k${i}: "value ${i}"`)],
  ['settings in YAML with a merge key', keys('yaml', (i) => `k${i}: ${i}`, 'x: &x {a: 1}\ny:\n  <<: *x\n')],
  ['settings in YAML that all have errors', keys('yaml', (i) => `k${i}: "a" b`)],
  ['a .env file with an open quote', keys('env', (i) => `K${i}=v`, 'A="\n')],
  ['a long value in a .properties file', keys('properties', (i) => `word${i} \\`, 'a=')],
  ['a page of small tables', imported('', (i) => `| a${i}.b | x |\n|--|--|`)],
  ['a page of code blocks', imported('', (i) => `\`\`\`sh\nnats stream add S${i} --subjects a${i}\n\`\`\``)],
  ['AsyncAPI channels', imported('asyncapi: 3.0.0\nchannels:\n', (i) => `  c${i}:\n    address: a.b${i}`)],
  ['subjects with wrong values', design('name: x # x\nsubjects:\n', (i) => `  - subject: a.b${i}\n    kind: wrong`)],
  ['subjects with wrong values in JSON', design('{"subjects":[{}', (i) => `,{"subject":"b${i}","kind":"x"}`, ']}')],
  [
    'unknown fields of a lesson',
    (count) => {
      const text = lines(count, (i) => `k${i}: a`);
      return () => readYamlFile(text, z.strictObject({ id: z.string() }), () => []);
    },
  ],
])('the time to read %s grows with the text, not with its square', (_, make) => {
  const few = Math.max(cost(make(FEW)), MIN_US);
  const many = cost(make(FEW * TIMES));

  // With quadratic growth, 8 times the text would cost 64 times as much.
  expect(many / few).toBeLessThan(TIMES * 2.5);
});
