import { expect, test } from 'vitest';
import { commandsIn } from '../../testing/commands-in.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

const argumentsOf = (script: string) => commandsIn(script).at(-1)?.words.slice(1);

// The expected values are what PowerShell 7.6 passes to a program.
test.each([
  ['a.>', 'a.>'],
  ['a.`>', 'a.>'],
  ["'Bob''s'", "Bob's"],
  ['"say ""hi"""', 'say "hi"'],
  ['"a`"b"', 'a"b'],
  ['"C:\\dir\\"', 'C:\\dir\\'],
  ['"`$JS.x"', '$JS.x'],
  ['"$p.created"', 'orders.created'],
  ['$env:p', 'e'],
])('PowerShell passes %s as %s', (written, passed) => {
  expect(argumentsOf(`$env:p = "e"\n$p = "orders"\n$env = "dev"\nnats ${written} --next`)).toEqual([passed, '--next']);
});

test.each([
  ['a.^>', 'a.>'],
  ["'a.b'", "'a.b'"],
  ['#1', '#1'],
  ['"100%%"', '100%'],
  ['"$JS.>"', '$JS.>'],
  ['%A%%A%', '11'],
])('a batch file passes %s as %s', (written, passed) => {
  expect(argumentsOf(`set A=1\nnats ${written} --next`)).toEqual([passed, '--next']);
});

test.each([
  'nats stream add A --subjects a.^> --defaults',
  'set A=1\nnats stream add A --subjects %1.a --defaults',
  '$p = "a"\nnats stream add A --subjects $p.created --defaults',
])('a script for Windows counts as assumed: %j', (script) => {
  expect(gapsOf(script)).toContain('much as sh does');
});

test('a block for Windows leaves the sh block of the same page alone', () => {
  const page = "```sh\nnats stream add A --subjects 'a.>'\n```\n```bat\nnats stream add B --subjects b.^>\n```";

  expect(read(page).design.streams).toMatchObject([{ subjects: ['a.>'] }, { subjects: ['b.>'] }]);
});
