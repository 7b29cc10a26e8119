import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { commandsIn } from '../../testing/commands-in.ts';

/** Lines to insert between `A=1` and `nats $A`. Each may change the variable, or keep the command from running. */
const BETWEEN = [
  'A=2',
  'A=2 true',
  'A=2 B=3 env >/dev/null',
  'A=2 nats first',
  'A=',
  "A='2 3'",
  'A=${A}0',
  'A=${A/1/2}',
  'A=${A:+2}',
  'A=${#A}',
  'A=$((A + 1))',
  'B=2; A=$B',
  'B=A; A=${!B}',
  'export A=2',
  'export B=2 A=3',
  'declare -i A=1+1',
  'typeset A=2',
  'readonly A=2',
  'let A=A+1',
  '((A = 2))',
  '((A--))',
  ': $((A = 2))',
  'unset A; : "${A:=2}"',
  'printf -v A %s 2',
  'read A <<< 2',
  'IFS=, read -r B A <<< 2,3',
  'mapfile -t A <<< 2',
  'set -- -x; getopts x A',
  'eval A=2',
  'eval "$(echo A=2)"',
  'source ./other.sh',
  '. ./other.sh',
  '[ -f other.sh ] && . ./other.sh',
  '(A=2)',
  '( A=2; true )',
  '(\nA=2\n)',
  '{ A=2; }',
  'false && { A=2; }',
  'false && {\nA=2\n}',
  '[ -z "$A" ] && {\nnats never\n}',
  'A=2 | cat',
  'true | A=2',
  'A=2 &',
  'false && A=2',
  'true || A=2',
  'if false; then A=2; fi',
  'case x in y) A=2 ;; esac',
  'case x in y) nats never ;; esac',
  'false && nats never',
  'true || nats never',
  'grep -q dev other.sh && nats never',
  'echo prod | grep -q dev && cd . && nats never',
  'for A in 2 3; do :; done',
  'for B in 2 3; do A=$B; done',
  'for B in 2 3; do nats $A; A=$B; done',
  'for B in 2 3; do nats $B; break; done',
  'for B in 2 3; do [ $B = 2 ] && continue; nats $B; done',
  'for B in; do A=2; done',
  'while false; do A=2; done',
  'while false; do nats never; done',
  'echo x | while read B; do A=2; done',
  'f() { A=2; }',
  'f() { A=2; }; f',
  'f() { local A=2; }; f',
  'f() { return; nats never; }; f',
  'f() (A=2); f',
  'sh -c "A=2"',
  "sh -c 'A=2; nats $A' 2>/dev/null",
  'exit 0',
  'exec true',
  '[ -n "$A" ] && exit 0',
  'if true; then exit; fi',
  ': <<END\nnats never\nA=2\nEND',
  "cat >/dev/null <<'END'\nA=2\nEND",
  'cat > notes.txt <<END\nnats never\nEND',
  '# A=2',
  'echo A=2',
  'alias B="nats never"',
];

test.skipIf(process.platform !== 'linux').each(BETWEEN)('claims no command that bash does not run after %j', (line) => {
  using folder = tempFolder('jetlab-shell-');
  writeFileSync(join(folder.path, 'other.sh'), 'A=2\n');
  writeFileSync(join(folder.path, 'nats'), '#!/bin/sh\necho "nats $*"\n', { mode: 0o755 });
  const script = `A=1\n${line}\nnats "$A"\n`;
  const env = { PATH: `${folder.path}:${process.env['PATH']}` };
  // Without `--norc`, bash takes Node's socket on stdin for a remote login and runs the developer's `.bashrc`.
  const { stdout } = spawnSync('bash', ['--norc', '-c', script], { cwd: folder.path, env, encoding: 'utf8' });
  const run = stdout.split('\n');

  const certain = commandsIn(script)
    .filter(({ words, isCertain }) => words.includes('nats') && isCertain)
    .map(({ words }) => words.slice(words.indexOf('nats')).join(' '));

  expect(certain.filter((command) => !run.includes(command))).toEqual([]);
});

test.each([
  'B=2 true',
  'printf "%s" A',
  'echo "A|B"',
  'command -v nats >/dev/null || {\necho missing\nexit 1\n}',
  'until ping; do sleep 1; done',
  'for B in 2 3; do ping && break; done',
  'cat > config.json <<END\n{}\nEND',
  'exec >log 2>&1',
])('keeps the variable and the command certain after %j', (line) => {
  expect(commandsIn(`A=1\n${line}\nnats "$A"\n`).at(-1)).toMatchObject({ words: ['nats', '1'], isCertain: true });
});

test.each([
  'cd /tmp && sleep 1 && nats last',
  'nats first && nats last',
  'nats stream info A || nats last',
  'yes | nats last || true',
])('takes the last nats command of %j as certain', (line) => {
  expect(commandsIn(line).find(({ words }) => words.includes('last'))).toMatchObject({ isCertain: true });
});

test('a comment does not end a continued instruction of a Dockerfile', () => {
  const commands = commandsIn('FROM box\nRUN nats stream add A \\\n  # its subjects\n\n  --subjects a');

  expect(commands.at(-1)?.words.slice(-3)).toEqual(['A', '--subjects', 'a']);
});
