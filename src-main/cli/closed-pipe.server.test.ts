import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { CliLab } from './testing/run-cli.ts';

const lab = forAllTests(async () => {
  const cli = await CliLab.up();
  await cli.json('stream', 'add', 'ORDERS', '--subjects', 'orders');
  await cli.json('pub', 'orders', 'one');
  return { cli, [Symbol.asyncDispose]: () => cli[Symbol.asyncDispose]() };
});

/** Runs a command whose output nobody reads, and returns its exit code. */
async function withoutReader(...words: string[]): Promise<number | null> {
  const command = lab.cli.start(...words);
  command.child.stdout?.destroy();
  return (await command.ended()).code;
}

test('a command with a verdict ends with its own exit code', async () => {
  expect(await withoutReader('why', 'publish', 'nowhere')).toBe(10);
  expect(await withoutReader('why', 'publish', 'orders')).toBe(0);
});

test('a run of requests goes on to its last file, and writes its report', async () => {
  const paths = ['orders', 'nowhere'].map((subject) => {
    const path = join(lab.cli.workspace, `${subject}.yaml`);
    writeFileSync(path, `jetlab: request\nsubject: ${subject}\n`);
    return path;
  });
  const report = join(lab.cli.workspace, 'report.xml');

  expect(await withoutReader('request', 'run', ...paths, '--junit', report)).toBe(1);
  expect(readFileSync(report, 'utf8')).toContain('failures="1"');
});

test.for(['events --follow', 'logs --follow', 'messages ORDERS --follow', 'programs --follow'])(
  'jetlab %s ends with its reader',
  async (line) => expect(await withoutReader(...line.split(' '))).toBe(0),
);
