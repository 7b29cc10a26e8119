import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const FOUND = globSync(join(import.meta.dirname, '../../testdata/[0-9]*.sh'));

/** Prints its call as a script in which every argument is in single quotes. */
const NATS = 'exec 9>&1\nnats() { printf nats; for w; do printf " %s" "${w@Q}"; done; echo; } >&9';

const USUAL = [
  'declare -A S=([ORDERS]="orders.>" [PAID]=paid.*)\nfor n in ORDERS PAID; do nats stream add "$n" --subjects "${S[$n]}"; done',
  'for e in A:a.x:1h B:b.x:; do\n  IFS=: read -r n s age <<< "$e"\n  nats stream add $n --subjects $s ${age:+--max-age "$age"}\ndone',
  'while read -r name subjects; do\n  nats stream add "$name" --subjects "$subjects"\ndone <<EOF\nA a.>\nB   b.>\nEOF',
  'add() {\n  local args=(--subjects "$2")\n  if [ -n "${3:-}" ]; then args+=(--replicas "$3"); fi\n  nats stream add "$1" "${args[@]}"\n}\nadd A a 3\nadd B b',
  'add() {\n  case $1 in\n    A*) r=3 ;;\n    *) r=1 ;;\n  esac\n  nats stream add $1 --subjects "${1,,}.>" --replicas $r\n}\nadd AUDIT\nadd LOGS',
  'for ((i = 0; i < 3; i++)); do nats stream add P$i --subjects p.$i --max-bytes $((2 * 1024 ** 3)); done',
  'i=1\nwhile [ $i -le 2 ]; do nats stream add S$i --subjects s.$i; i=$((i + 1)); done',
  'for p in a-b.json c.json; do n=${p%.json}; nats stream add ${n//-/_} --subjects $n; done',
  'mk() { nats stream add A --subjects a --max-bytes $(( $1 * 1024 + ${1} )); }\nmk 2',
  'while read -r n; do [[ $n =~ ^[[:space:]]*# ]] && continue; nats stream add $n --subjects $n; done <<EOF\n#OLD\nA\nEOF',
  'run() { "$@"; }\nfor try in 1 2 3; do run nats stream add A --subjects a && break; done',
  'name() { printf "%s_%s" SHOP "$1"; }\nnats stream add "$(name ORDERS)" --subjects a',
];

test.runIf(process.platform === 'linux').each([...USUAL, ...FOUND.map((path) => readFileSync(path, 'utf8'))])(
  'the design of %j is what bash runs',
  (script) => {
    const run = execFileSync('bash', { input: `${NATS}\n{\n${script}\n} >/dev/null 2>&1`, encoding: 'utf8' });

    expect(read(script).design).toEqual(read(run).design);
  },
);

test.each(USUAL)('%j needs no remark', (script) => {
  expect(gapsOf(script)).toBe('');
});

test('a here-document goes to the reader of its format', () => {
  const resource =
    'apiVersion: jetstream.nats.io/v1beta2\nkind: Stream\nmetadata: { name: a }\nspec: { name: $NAME, subjects: [a.x], storage: file }';

  const { design, lines } = read(`NAME=A\nkubectl apply -f - <<EOF\n${resource}\nEOF\nnats kv add K`);

  expect(design.streams.map(({ name }) => name)).toEqual(['KV_K', 'A']);
  expect(lines).toContainEqual(expect.objectContaining({ became: 'A', line: 4 }));
});

test('a line that is no shell command hides no later one', () => {
  const text =
    "Don't forget these (or nothing works):\nnats stream add A --subjects a\nfoo(x) bar\nnats stream add B --subjects b\nIt's done";

  expect(read(text).design.streams).toMatchObject([{ name: 'A' }, { name: 'B' }]);
});

test('a script gets the variables of its container', () => {
  const job =
    'containers:\n  - env: [{ name: AGE, value: 48h }]\n    command: [sh, -c, "nats stream add A --subjects a --max-age ${AGE:-1h}"]';

  expect([read(job).design.streams[0]?.max_age, gapsOf(job)]).toEqual([48 * 3_600e9, '']);
});

test.each([
  [
    'R=3\nwhile getopts r: o; do case $o in r) R=$OPTARG ;; esac; done\nnats stream add A --replicas $R',
    'without options',
  ],
  [
    'R=3\nwhile [ $# -gt 0 ]; do case $1 in -r) R=$2; shift ;; esac; shift; done\nnats stream add A --replicas $R',
    'without options',
  ],
  ['R=3\nsource ./.env\nnats stream add A --replicas $R', '.env can change R'],
  ['#!/bin/sh\nc="nats stream add A --replicas 3"\n[ -f x ] && c="$c --max-age 1h"\neval "$c"', 'the argument $c'],
  [
    'if [ "${BIG:-0}" = 1 ]; then nats stream add A --replicas 3; fi',
    'decides whether these are added. Jetlab takes them all: A',
  ],
  [
    'v=add; if x; then v=edit; fi\nnats stream $v B\nnats stream add A --replicas 3',
    'cannot work out the command nats stream $v B',
  ],
])('%j gives its stream, and says "%s"', (script, words) => {
  expect(read(script).design.streams).toMatchObject([{ name: 'A', num_replicas: 3 }]);
  expect(gapsOf(script)).toContain(words);
});
