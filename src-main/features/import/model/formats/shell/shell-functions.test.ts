import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const ADD = 'nats stream add A --subjects a --max-age $AGE';
const HOUR = 3_600e9;

test.each([
  ['is never called', `AGE=2h\nshort() {\n  AGE=1h\n}\n${ADD}`],
  ['is on one line', `AGE=2h\nshort() { AGE=1h; }\n${ADD}`],
  ['has a local of that name', `AGE=2h\nshort() {\n  local AGE=1h\n}\nshort\n${ADD}`],
  ['has a group of commands', `AGE=2h\nshort()\n{\n  ping || { exit 1; }\n  local AGE=1h\n}\nshort\n${ADD}`],
  ['sets it', `AGE=1h\nlong() { AGE=2h; }; long\n${ADD}`],
  ['is defined before it changes', `AGE=1h\nadd() {\n  ${ADD}\n}\nAGE=2h\nadd`],
  ['is defined after its caller', `main() {\n  add 2h\n}\nadd() {\n  local AGE=$1\n  ${ADD}\n}\nmain`],
  ['shifts its arguments', `add() {\n  local other=$1; shift\n  local AGE=$1\n  ${ADD}\n}\nadd 1h 2h`],
  ['has a default that it does not need', `add() {\n  local AGE=\${1:-1h}\n  ${ADD}\n}\nadd 2h`],
  ['gets an empty argument', `add() {\n  local AGE=\${1-1}2h\n  ${ADD}\n}\nadd ""`],
  ['names a local like a loop', `add() {\n  local t=$1\n  local AGE=$2\n  ${ADD}\n}\nfor t in 2h; do add 1h $t; done`],
  ['calls itself', `add() {\n  ${ADD}\n  add\n}\nAGE=2h\nadd`],
])('a variable has the value that the shell gives it, with a function that %s', (_, script) => {
  expect(read(script).design.streams).toMatchObject([{ name: 'A', max_age: 2 * HOUR }]);
});

test.each([
  ['under a condition', 'short() { AGE=1h; }\n[ -n "$CI" ] && short'],
  ['after a return', 'short() {\n  [ -z "$CI" ] && return\n  AGE=1h\n}\nshort'],
])('a variable that a function sets %s is left out', (_, setting) => {
  const { design, lines } = read(`AGE=2h\n${setting}\n${ADD}`);

  expect(design.streams[0]).not.toHaveProperty('max_age');
  expect(lines[0]?.why).toContain('$AGE');
});

test.each([
  ['is set in a subshell', `AGE=1h\n(\n  AGE=2h\n  ${ADD}\n)`],
  ['was set in a subshell', `AGE=2h\n(\n  cd /tmp\n  AGE=1h\n)\n${ADD}`],
  ['was set in a subshell on one line', `AGE=2h\n(AGE=1h; true); ${ADD}`],
  ['is used in a subshell', `AGE=2h\n(${ADD}) || true`],
  ['a function uses in a subshell', `add() { ${ADD}; }\nAGE=2h\n(add)`],
  ['is set after a prompt', `AGE=1h\n$ export AGE=2h\n$ ${ADD}`],
])('a variable that %s has the value that the shell gives it', (_, script) => {
  expect(read(script).design.streams).toMatchObject([{ name: 'A', max_age: 2 * HOUR }]);
});

test.each(["$age = '2h'", "$AGE='2h'"])('a variable of PowerShell does not keep its value after %s', (setting) => {
  expect(read(`$AGE = '1h'\n${setting}\n${ADD}`).design.streams[0]?.max_age).not.toBe(HOUR);
});

test('a switch with the value false is not taken as on', () => {
  const script = 'nats stream add A --subjects a --deny-purge=false';

  expect(read(script).design.streams[0]?.deny_purge).not.toBe(true);
  expect(gapsOf(script)).toContain('--deny-purge=false');
});

test('calls that multiply come to an end', () => {
  const doubling = Array.from({ length: 40 }, (_, at) => `f${at + 1}() { f${at}; f${at}; }`);

  expect(read([...doubling, 'f40', ADD].join('\n')).design.streams).toMatchObject([{ name: 'A' }]);
});

const MAKE = 'mk() { nats stream add "$1" --max-age $AGE; }\nAGE=1h\nmk A\n';

test('follows a call that has a variable in front of it', () => {
  expect(read(`${MAKE}NATS_URL=here mk B`).design.streams).toMatchObject([{ name: 'A' }, { name: 'B' }]);
});

test.each([
  ['out=$(mk B 2>&1)', 'B'],
  ['x=`mk B`', 'B'],
  ['all() { mk B; }\necho "$(all)"', 'B'],
  ['L=(B C)\nL[1]=D\nfor s in "${L[@]}"; do mk $s; done', 'B D'],
  ['L=(B C)\nfor s in $L; do mk $s; done', 'B'],
  ['old() { AGE=2h; }\nold | cat\nmk B', 'B'],
])('%j adds %s, as in bash', (lines, names) => {
  expect(read(MAKE + lines).design.streams).toMatchObject(
    ['A', ...names.split(' ')].map((name) => ({ name, max_age: HOUR })),
  );
});

test('the arguments of the script are unknown', () => {
  expect(gapsOf(`${MAKE}mk "$@"`)).toContain('cannot work out what $1 is');
});

test('a variable in front of a call holds for that call', () => {
  expect(read(`${MAKE}AGE=2h mk B\nmk C`).design.streams.map((stream) => stream.max_age)).toEqual([
    HOUR,
    2 * HOUR,
    HOUR,
  ]);
});

test.each(['<<JSON', "<< 'JSON'", '<<-"JSON"'])('a brace in the here-document %s does not end a function', (start) => {
  const old = `old() {\n  cat > old.json ${start}\n{\n"name": "OLD"\n}\nJSON\n  nats stream add --config old.json\n}\n`;

  expect(gapsOf(`${old}nats stream add NEW`)).toContain('The script never calls old');
  expect(read(`${old}nats stream add NEW`).design.streams).toMatchObject([{ name: 'NEW' }]);
  expect(read(`${old}old`).design.streams).toMatchObject([{ name: 'OLD' }]);
});
