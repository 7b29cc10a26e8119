import { readFileSync } from 'node:fs';
import type { Command } from 'commander';
import { expect, test } from 'vitest';
import { wholeProgram } from './testing/whole-program.ts';

/*
 * Command lines of earlier releases must still work. Each file `testdata/commands-N.json` maps the commands of one
 * release to their arguments and options.
 */

test.each([1, 2, 3])('has every command, argument and option of release %s', async (release) => {
  const file = new URL(`testdata/commands-${release}.json`, import.meta.url);
  const released = JSON.parse(readFileSync(file, 'utf8')) as Record<string, string>;
  const program = await wholeProgram();

  const missing = Object.entries(released).flatMap(([path, text]) => {
    const command = path.split(' ').reduce<Command | undefined>(commandIn, program);
    if (command === undefined) return [path];
    const parts = text.split(', ').filter(Boolean);
    const given = parts.filter((part) => !part.startsWith('-'));
    const accepted = command.registeredArguments;
    // An argument that was optional must not have become required.
    const needed = accepted.filter(({ required }) => required).length;
    const isShort = given.length > accepted.length && accepted.at(-1)?.variadic !== true;
    const isMore = needed > given.filter((part) => part.startsWith('<')).length;
    return [
      ...(isShort || isMore ? [`${path}: ${given.join(' ')}`] : []),
      ...parts.filter((part) => part.startsWith('-') && !hasOption(command, part)).map((flag) => `${path} ${flag}`),
    ];
  });

  expect(missing).toEqual([]);
});

function commandIn(parent: Command | undefined, name: string): Command | undefined {
  if (name === '') return parent;
  return parent?.commands.find((command) => command.name() === name || command.aliases().includes(name));
}

/** Whether the command has the flag. A flag is one comma-separated part, such as `-d` or `--port-base <n>`. */
function hasOption(command: Command, flag: string): boolean {
  const [name = '', value] = flag.split(' ');
  const option = command.options.find(({ short, long }) => short === name || long === name);
  if (option === undefined) return false;
  // In `-n, --limit <n>` only the long flag shows the value, so the value is checked only for long flags.
  const takesValue = option.required || option.optional;
  return flag.startsWith('--') ? takesValue === (value !== undefined) : true;
}
