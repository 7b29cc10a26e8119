import { CommanderError, type Command } from 'commander';
import { describe, expect, test } from 'vitest';
import { hasCommand } from '#features/commands.ts';
import { withSubcommands } from '../program.ts';
import { parseError, usageError, wholeProgram } from '../testing/whole-program.ts';
import { EXAMPLES, examplesOf, pathOf } from './examples.ts';
import { overview } from './overview.ts';

const program = await wholeProgram();
const commands = program.commands.flatMap((command) => withSubcommands(command as Command));

describe('jetlab --help', () => {
  const lines = program.helpInformation().split('\n');

  test('fits 60 lines of 80 columns', () => {
    expect(lines.length).toBeLessThanOrEqual(60);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
  });

  test('names only commands that exist', () => {
    const rows = lines.flatMap((line) => /^ {2}([a-z][a-z, ]*?)(?: <| -| {2})/.exec(line)?.[1]?.split(', ') ?? []);

    expect(rows.length).toBeGreaterThan(15);
    expect(rows.filter((name) => !commands.some((command) => pathOf(command) === name))).toEqual(['open']);
  });

  test('leaves out a feature that the build does not have', () => {
    expect(overview('', (line) => !/^(?:design|try)/.test(line))).not.toMatch(/design|try/i);
  });
});

test('the help of every command has an example', () => {
  expect(commands.filter((command) => examplesOf(command).length === 0).map(pathOf)).toEqual([]);
});

test.each([
  ...EXAMPLES.filter(hasCommand),
  ...Array.from(program.helpInformation().matchAll(/\$ jetlab (.*)/g), ([, line = '']) => line),
])('the example is a complete command: jetlab %s', async (line) => {
  // `parseError` returns an error even for a valid command. Only a `CommanderError` means that the example is wrong.
  expect(await parseError(line)).not.toBeInstanceOf(CommanderError);
});

test.each([
  ['stauts', 'jetlab status'],
  ['STATUS', 'jetlab status'],
  ['opne', 'jetlab open'],
  ['publish orders.new', 'jetlab pub'],
  ['version', 'jetlab --version'],
  ['lame n1', 'jetlab lame-duck'],
  ['backup ORDERS', 'jetlab stream backup'],
  ['stream ls', 'jetlab streams'],
  ['stream describe ORDERS', 'jetlab stream info'],
  ['stream view ORDERS', 'jetlab messages'],
  ['consumer pasue ORDERS billing', 'jetlab consumer pause'],
  ['kv list', 'jetlab kv ls'],
  ['listeners opne mqtt', 'jetlab listeners open'],
  ['consumer add ORDERS billing --deliver-p new', '--deliver-policy'],
  ['load ORDERS --rat 5', '--rate'],
  ['status --jsno', '--json'],
])('jetlab %s suggests %s', async (line, meant) => {
  expect(await usageError(line)).toContain(`(Did you mean ${meant}?)`);
});

test('a command on one node without its node names the command for the whole lab', async () => {
  expect(await usageError('stop')).toContain('(For the whole lab: jetlab down)');
});

test('a word that is near nothing gets no suggestion', async () => {
  expect(await usageError('qwertz')).toMatch(/^error: unknown command 'qwertz'\nRun it with --help/);
});
