import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { OPEN_USAGE } from '#cli/help/open-usage.ts';
import { parseOpenArguments, UsageError, webHostArguments } from './open-arguments.ts';

test.each([
  [[], { web: false, port: null, workspace: null, openBrowser: true }],
  [['--web'], { web: true, port: null, workspace: null, openBrowser: true }],
  [['--port', '8080'], { web: true, port: 8080, workspace: null, openBrowser: true }],
  [['--web', '--workspace=/a b/ü', '--no-open'], { web: true, port: null, workspace: '/a b/ü', openBrowser: false }],
])('reads the arguments %j', (args, expected) => {
  expect(parseOpenArguments(args)).toEqual(expected);
});

test.each([[['--port', 'x']], [['--port', '0']], [['--port', '70000']], [['--prot', '1']], [['extra']]])(
  'refuses the arguments %j',
  (args) => {
    expect(() => parseOpenArguments(args)).toThrow(UsageError);
  },
);

test('names the option that was probably meant', () => {
  expect(() => parseOpenArguments(['--wbe'])).toThrow('Did you mean --web?');
});

test('passes only the given options to the web host', () => {
  expect(webHostArguments(parseOpenArguments([]))).toEqual([]);
  expect(webHostArguments(parseOpenArguments(['--port', '81', '--workspace', 'w', '--no-open']))).toEqual([
    '--port',
    '81',
    '--workspace',
    'w',
    '--no-open',
  ]);
});

test('accepts --workspace before the command', () => {
  const bin = join(import.meta.dirname, '../../bin/jetlab.mjs');
  const help = (args: string[]) => spawnSync(process.execPath, [bin, ...args, '--help'], { encoding: 'utf8' }).stdout;

  expect(help(['--workspace', 'w', 'open'])).toBe(`${OPEN_USAGE}\n`);
  expect(help(['--workspace=w', 'open'])).toBe(`${OPEN_USAGE}\n`);
});
