import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import { importDesign } from '../../index.ts';
import { accountOf, hasGaps } from '../../remarks/account.ts';
import { commandsIn } from '../../testing/commands-in.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

/** Stands for a command that adds a stream. Each occurrence gets a different stream name. */
const ADD = '<add>';
const separator = fc.constantFrom('; ', '\n');
const condition = fc.constantFrom('[ -n "$UNSET" ]', '[ -z "$UNSET" ]', 'true', 'false', 'cd .', 'C=c');
const simple = fc.constantFrom('A=a2', 'A=a3', 'B=b2', 'B=$A', 'A=${A}x', 'export A=a4', ADD, ADD, ADD, 'true');
const operator = fc.constantFrom(' && ', ' || ', ' &&\n', ' ||\n');

function scriptsOf(leaf: fc.Arbitrary<string>, depth: number): fc.Arbitrary<string> {
  const inner = depth === 0 ? leaf : scriptsOf(leaf, depth - 1);
  const block = fc
    .tuple(fc.nat(6), condition, inner, inner, separator)
    .map(
      ([kind, test, one, other, end]) =>
        [
          `if ${test}${end}then ${one}${end}fi`,
          `if ${test}; then ${one}${end}else ${other}${end}fi`,
          `case x in y) ${one} ;;${end.replace(';', '')}x) ${other} ;; esac`,
          `{ ${one}${end}}`,
          `( ${one}${end})`,
          `for i in 1 2${end}do ${one}${end}done`,
          `while false${end}do ${one}${end}done`,
        ][kind] ?? '',
    );
  const command = fc.oneof({ arbitrary: leaf, weight: 2 }, block);
  const chain = fc.tuple(condition, operator, command).map((parts) => parts.join(''));
  const statement = fc.oneof({ arbitrary: command, weight: 3 }, chain);
  return fc
    .tuple(fc.array(statement, { minLength: 1, maxLength: 2 }), separator)
    .map(([statements, end]) => statements.join(end));
}

const scripts = fc
  .tuple(
    scriptsOf(fc.oneof({ arbitrary: simple, weight: 6 }, fc.constantFrom('return', 'exit 0', 'local A=a5')), 0),
    scriptsOf(fc.oneof({ arbitrary: simple, weight: 4 }, fc.constantFrom('f', 'f', 'f', 'exit 0')), 1),
    separator,
  )
  .map(([body, main, end]) => {
    let count = 0;
    const definition = /\bf\b(?<!-f)/.test(main) ? `f() {\n${body.replaceAll(/^/gm, '  ')}\n}\n` : '';
    return `${definition}A=a1${end}B=b1${end}${main}${end}${ADD}\n`.replaceAll(
      ADD,
      () => `nats stream add S${(count += 1)} --subjects "s${count}.$A.$B"`,
    );
  });

test.skipIf(process.platform !== 'linux')(
  'an import without gaps has what bash runs',
  { timeout: 120_000 },
  async () => {
    const certain = (await fc.sample(scripts, { seed: 1, numRuns: caseCount(1000) })).flatMap((script) => {
      const { imported } = importDesign(script, 'file');
      if (imported === null || hasGaps(accountOf(imported))) return [];
      return { script, streams: imported.design.streams.map(({ name, subjects }) => `${name} ${String(subjects)}`) };
    });
    const input = ['nats() { echo "$3 $5"; }', ...certain.map(({ script }) => `(\n${script})\necho ---`)].join('\n');
    const { stdout, stderr } = spawnSync('bash', { input, env: { PATH: process.env['PATH'] }, encoding: 'utf8' });
    const runs = stdout.split('---\n').map((run) => [...new Set(run.split('\n').filter(Boolean))]);

    const wrong = certain
      .map((one, at) => ({ ...one, run: runs[at] }))
      .filter(({ streams, run }) => String(streams) !== String(run));

    expect(stderr).toBe('');
    expect(certain.length).toBeGreaterThan(caseCount(100));
    expect(wrong.toSorted((a, b) => a.script.length - b.script.length).slice(0, 8)).toEqual([]);
  },
);

const redirection = fc.constantFrom(
  ...['<', '>', '>>', '2>', '&>', '0<', '<>', '<<<'].flatMap((sign) => [` ${sign}/dev/null`, ` ${sign} /dev/null`]),
  ' 2>&1',
  ' <&0',
  ' <<< ""',
  ' <<<"a b"',
  ' < <(echo a b)',
  '>/dev/null',
  '</dev/null',
  '',
  '',
  '',
  ' <<END',
  " <<'END'",
  ' << END',
  ' <<-END',
  '<<END',
);

test.skipIf(process.platform !== 'linux')('a command has the arguments that bash passes', async () => {
  const words = ['nats', 'consumer', 'add', 'A', '--filter', '"a.>"', '--config', "<(echo '{ }' | cat)", "'<b'"];
  const lines = (
    await fc.sample(fc.array(redirection, { minLength: words.length, maxLength: words.length }), {
      seed: 1,
      numRuns: caseCount(200),
    })
  ).map((after) => {
    const line = words.map((word, at) => word + (word.startsWith('<') ? '' : after[at])).join(' ');
    return `${line}\n${'END\n'.repeat(line.split('END').length - 1)}`;
  });
  const input = ['exec 9>&1', 'nats() { echo "nats $*" >&9; }', ...lines].join('\n');
  const { stdout } = spawnSync('bash', { input, env: { PATH: process.env['PATH'] }, encoding: 'utf8' });
  const runs = stdout
    .replaceAll(/\/dev\/fd\/\d+/g, '/dev/fd/63')
    .trimEnd()
    .split('\n');

  expect(lines.map((line) => commandsIn(line).at(-1)?.words.join(' '))).toEqual(runs);
});

test.each(['/dev/stdin <<EOF\n{"name":"B"}\nEOF', `<(echo '{"name":"B"}')`])('--config %j is read', (rest) => {
  const script = `nats stream add A --subjects a\nnats stream add --config ${rest}`;

  expect(read(script).design.streams).toMatchObject([{ name: 'A' }, { name: 'B' }]);
});

test('a value that a condition may change on the same line is left out', () => {
  const script = 'AGE=30d; [ -n "$CI" ] && AGE=10m\nnats stream add A --subjects a --max-age "$AGE"';

  expect(read(script).design.streams[0]).not.toHaveProperty('max_age');
  expect(gapsOf(script)).toContain('$AGE');
});

test('a copy of an unknown value does not get a later one', () => {
  expect(gapsOf('B=$A; A=a\nnats stream add S --subjects "s.$B"')).toContain('$A');
});

test.each(['exit', 'exit 1', 'stop() { exit 2; }; stop'])('a command after %j is left out', (exit) => {
  const script = `nats stream add A --subjects a\n${exit}\nnats stream add B --subjects b`;

  expect(read(script).design.streams).toMatchObject([{ name: 'A' }]);
  expect(gapsOf(script)).toMatch(/^Left out, line 3: .*never runs[^\n]*$/);
});
