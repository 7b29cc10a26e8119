import { expect, test } from 'vitest';
import { importDesign } from '../../index.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

const A = 'nats stream add A --subjects a\n';
const namesOf = (text: string): string[] => read(text).design.streams.map(({ name }) => name);

test('a command whose output goes to a variable is read', () => {
  const text = [
    'create() {',
    '  if ! output=$(rpk topic create "$1"); then exit 2; fi',
    '}',
    'P=shop',
    'topics=("$P.paid" "$P.sent")',
    'for topic in "${topics[@]}"; do create "$topic"; done',
  ].join('\n');
  expect(read(text).design.subjects).toEqual([{ subject: 'shop.paid' }, { subject: 'shop.sent' }]);
  expect(gapsOf(text)).toBe('');
});

test('a stream whose command is assigned to a variable is taken, and not named as missing', () => {
  const text = `${A}OUT=$(nats stream add B --subjects b 2>&1)`;
  expect([namesOf(text), gapsOf(text)]).toEqual([['A', 'B'], '']);
});

test('a script with nothing but an uncalled function says so', () => {
  expect(importDesign(`#!/bin/sh\nsetup() {\n  ${A}}\n`, 'file').fault).toContain(
    'line 2: The script never calls setup',
  );
});

test.each([
  ['N=A\ndocker exec -i box sh <<EOF\nN=B\nnats stream add $N\nEOF', ['A']],
  ["N=A\ndocker exec -i box sh <<'EOF'\nN=B\nnats stream add $N\nEOF\nnats stream add $N", ['B', 'A']],
  ['N=A\nfor i in 1; do\n  N=B\ndone | tee log\nnats stream add $N', ['A']],
  ['N=A\n{\n  N=B\n} &\nnats stream add $N', ['A']],
  ['f() { for s in P; do :; done; }\nfor s in A B; do f; nats stream add $s; done', ['P']],
  ['add_b() { nats stream add B; }\nfor x in b; do "add_$x"; done', ['B']],
  ['IFS=,\nALL=A,B\nfor s in $ALL; do nats stream add $s; done', ['A', 'B']],
  ['f() { while [ $# -gt 0 ]; do nats stream add $1; shift; done; }\nf A B', ['A', 'B']],
  ['N=A\nX=$(\n  N=B\n)\nnats stream add $N', ['A']],
  [`add() { nats stream add B; }\nunset -f add\nadd\n${A}`, ['A']],
])('%j adds %j, as in bash', (text, names) => {
  expect(namesOf(text)).toEqual(names);
});

test.each([
  ["N=A\ndocker exec box sh -c 'nats stream add X$N'", "line 2: Jetlab takes the script's value for $N"],
  ["N=A\nssh box <<'EOF'\nnats stream add X$N\nEOF", "line 2: Jetlab takes the script's value for $N"],
  ['if test -f x; then\n  add() { nats stream add B; }\nfi\nadd', 'nats stream add B may not run'],
  [
    `add() { nats stream add $1; }\nadd A\nls | xargs bash -c 'add $1' _`,
    'line 3: nats stream add $1. Jetlab cannot work out',
  ],
  [`${A}nats --password secret pub -s box a.b ready`, 'line 2: Jetlab left out the other commands: nats pub a.b.'],
  [
    `${A}fill() {\n  nats kv put $1 a 1\n  nats kv put $1 b 2\n}\nfill K`,
    'line 6: Jetlab left out the other commands: nats kv put.',
  ],
])('the account of %j has %j', (text, entry) => {
  expect(gapsOf(text)).toContain(entry);
});
