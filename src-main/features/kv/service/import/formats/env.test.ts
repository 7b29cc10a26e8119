import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { envOf, parseEnv } from './env.ts';

const PIECES = [
  '`echo ran`',
  '$(echo ran)',
  '$HOME',
  '\\',
  'n',
  '"',
  "'",
  '`',
  '!',
  '#',
  ' ',
  '\t',
  '\n',
  '\r',
  '\u2028',
  'ü😀',
  '=',
];
const VALUES = (
  await fc.sample(fc.array(fc.constantFrom(...PIECES), { maxLength: 6 }), { seed: 11, numRuns: 1_000 })
).map((pieces) => pieces.join(''));
const EXPORTED = VALUES.map((value, at) => envOf(`K${at}`, value))
  .map((item) => ('line' in item ? item.line : ''))
  .join('');

const valuesIn = (text: string) => parseEnv(text).keys.map(({ value }) => Buffer.from(value).toString());

test.skipIf(process.platform === 'win32').each(['sh', 'bash'])('%s gets each value of an export unchanged', (shell) => {
  const dir = mkdtempSync(join(tmpdir(), 'jetlab-env-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, 'keys.env'), EXPORTED);
  const script = `. ./keys.env; printf '%s\\0' ${VALUES.map((_, at) => `"$K${at}"`).join(' ')}`;

  const printed = execFileSync(shell, ['-ec', script], { cwd: dir, encoding: 'utf8' });

  expect(printed.split('\0').slice(0, -1)).toEqual(VALUES);
});

test('Jetlab imports each value of an export unchanged', () => {
  expect(valuesIn(EXPORTED)).toEqual(VALUES);
});

test('an export with escaped line breaks and bare backticks, as of earlier releases, imports unchanged', () => {
  const named: Record<string, string> = { '\n': 'n', '\r': 'r', '\t': 't' };
  const lines = VALUES.map(
    (value, at) => `K${at}="${value.replace(/[\\"$\n\r\t]/g, (one) => `\\${named[one] ?? one}`)}"\n`,
  );

  expect(valuesIn(lines.join(''))).toEqual(VALUES);
});

test('a comment is no part of a value', () => {
  const lines = [
    'A= # filled in later',
    'B="The shop" # shown as "title"',
    "C='fast' # don't change",
    'D=#1',
    'E="{"a":1}"',
  ];

  expect(valuesIn(lines.join('\n'))).toEqual(['', 'The shop', 'fast', '#1', '{"a":1}']);
});

test('line ends of Windows inside a value are line feeds', () => {
  expect(valuesIn('A="one \r\ntwo"\r\nB=b \r\nC="x\r\ny"')).toEqual(['one \ntwo', 'b', 'x\ny']);
});

test('a value with NUL is left out', () => {
  expect(envOf('A', 'a\0b')).toEqual({ reason: expect.stringContaining('NUL') });
});
