import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { importDesign } from '#features/import/model/index.ts';
import { emptyDesign, type Design } from '../document.ts';
import { EXPORTS } from './index.ts';

const PIECES = [
  '<b>x</b>',
  '&lt;',
  '&#42;',
  '`',
  '``',
  '**a**',
  '_a_',
  '[a](./b)',
  '~~',
  '|',
  '\\',
  '#',
  '- ',
  '1. ',
  ' ',
  '$(touch ran)',
  '`touch ran`',
  '; touch ran',
  '"',
  "'",
  '"""',
  '*/',
  '\\u002a/',
  '\\N',
  'ü😀',
  'word',
];
const TEXTS = (await fc.sample(fc.array(fc.constantFrom(...PIECES), { maxLength: 5 }), { seed: 11, numRuns: 150 })).map(
  (pieces) => `a${pieces.join('')}z`.replaceAll(/ +/g, ' '),
);
/**
 * A design that uses each text twice: as the purpose of a subject, and as an enum value, which becomes a string literal
 * in generated code.
 */
const WITH_TEXTS: Design = {
  ...emptyDesign(PIECES.join('')),
  placeholders: [{ name: 'kind', type: 'enum', values: TEXTS }],
  subjects: [{ subject: 'kinds.{kind}' }, ...TEXTS.map((purpose, at) => ({ subject: `a.s${at}`, purpose }))],
};

const has = (program: string, option: string): boolean => spawnSync(program, [option]).status === 0;

let dir: string;
beforeEach(() => void (dir = mkdtempSync(join(tmpdir(), 'jetlab-texts-'))));
afterEach(() => rmSync(dir, { recursive: true, force: true }));

test('Markdown has no HTML of a design, and no character reference in a code span', () => {
  const page = EXPORTS.markdown.text({
    ...emptyDesign('a'),
    description: '<b>x</b>\n# y',
    subjects: [{ subject: 'a.<b>.`c`' }],
  });

  expect(page).toContain('\n&lt;b>x&lt;/b>\n&#35; y\n');
  expect(page).toContain('| `` a.<b>.`c` `` |');
});

test('Jetlab reads each text back from Markdown', () => {
  for (const text of TEXTS) {
    const roles = [{ name: 'r', publish: { allow: ['a.`b`', 'c.<d>|'] } }];
    const design = {
      ...emptyDesign('a'),
      description: `${text.slice(1)}\n${text}`,
      subjects: [{ subject: 'a.b', purpose: text }],
      roles,
    };

    const read = importDesign(EXPORTS.markdown.text(design), 'a').imported?.design;

    expect(read).toMatchObject({ description: design.description, subjects: [{ purpose: text }], roles });
  }
});

test('Mermaid gets no line with a direction that a text names', () => {
  const design: Design = {
    ...emptyDesign('direction TB'),
    subjects: [{ subject: 'a.b', publishers: ['the direction LR'] }],
  };

  for (const format of ['c4', 'mermaid'] as const) expect(EXPORTS[format].text(design)).not.toMatch(/direction\s/);
});

test.skipIf(process.platform === 'win32')('the CLI script passes each text to nats, and runs none', () => {
  writeFileSync(join(dir, 'nats'), `#!/bin/sh\nprintf '%s\\0' "$@"\n`, { mode: 0o755 });
  const streams = TEXTS.flatMap((text, at) =>
    [
      { name: `S${at}`, subjects: [`s${at}`], description: text },
      { name: `T${at}`, subjects: [`t${at}`], retention: text, [text]: text },
    ].slice(0, at < 20 ? 2 : 1),
  );
  const input = EXPORTS['nats-cli'].text({ ...emptyDesign('a'), streams });

  const env = { PATH: `${dir}:${process.env['PATH']}`, NATS_URL: 'nats://127.0.0.1:4222' };
  const words = execFileSync('sh', { input, env, cwd: dir, encoding: 'utf8' }).split('\0');

  expect(words.filter((_, at) => words[at - 1] === '--description')).toEqual(TEXTS);
  expect(readdirSync(dir)).toEqual(['nats']);
});

test.skipIf(!has('python3', '--version'))('the Python code has each text', () => {
  writeFileSync(join(dir, 'subjects.py'), EXPORTS.python.text(WITH_TEXTS));
  const program = `import json, sys, subjects
for at, text in enumerate(json.load(sys.stdin.buffer)):
    assert getattr(subjects, f"AS{at}").__doc__ == text.replace("*/", "* /"), text
    assert str(subjects.Kinds(text)) == "kinds." + text`;

  const { status, stderr } = spawnSync('python3', ['-W', 'error', '-c', program], {
    cwd: dir,
    input: JSON.stringify(TEXTS),
    encoding: 'utf8',
  });

  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

test.for([
  ['java', 'javac', '-version', ['-encoding', 'UTF-8']],
  ['rust', 'rustc', '--version', ['--crate-type', 'lib', '--emit', 'metadata']],
  ['go', 'gofmt', '-h', ['-e', '-l']],
] as const)('no text ends a comment or a literal of %s', ([format, compiler, probe, options], { skip }) => {
  if (spawnSync(compiler, [probe]).error) skip();
  const { fileName, text } = EXPORTS[format];
  writeFileSync(join(dir, fileName), text({ ...WITH_TEXTS, subjects: WITH_TEXTS.subjects.slice(0, 40) }));

  const { status, stderr } = spawnSync(compiler, [...options, fileName], { cwd: dir, encoding: 'utf8' });

  expect(status, stderr).toBe(0);
});

test('server.conf leaves out a key that would end its quotes', () => {
  const mappings = [{ subject: `a"':[],b`, to: [{ subject: 'c' }] }];

  expect(EXPORTS['server-conf'].text({ ...emptyDesign('a'), mappings })).toMatch(/mappings \{\n +# Left out: .*\n +\}/);
});

test.each(['terraform', 'nack'] as const)('the name of an unknown field stays in its comment in %s', (format) => {
  const streams = [{ name: 'A', subjects: ['a'], 'odd\nline': 1 }];

  expect(EXPORTS[format].text({ ...emptyDesign('a'), streams })).toMatch(/# .* cannot set odd\\nline: 1\n/);
});
