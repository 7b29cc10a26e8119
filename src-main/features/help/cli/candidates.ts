import type { Command } from 'commander';
import { pathOf } from '#cli/help/examples.ts';
import { OPEN_USAGE } from '#cli/help/open-usage.ts';
import { optionsOf, type Cursor } from './cursor.ts';
import type { NameKind } from './names.ts';

/**
 * The possible completions at the cursor: fixed `words`, and the `kinds` of names to look up on the servers or in the
 * workspace.
 */
export interface Candidates {
  words: readonly string[];
  kinds: readonly NameKind[];
}

/**
 * Lists which kinds of names the shell completion offers for each argument or option value. A row's pattern is matched
 * against the command, followed by the argument's name or the option's flag: `stream info <name>`, `stepdown --prefer`.
 * The first matching row is used.
 */
const NAMED: readonly [place: RegExp, kinds: NameKind[], words?: string[]][] = [
  // These arguments name something new, so existing names are not offered.
  [/^(stream add <name>|consumer add <name>|(kv|obj) add <bucket>)$/, []],
  [/ --(context|of)$/, ['connection']],
  [/ <node>$|^fault add <target>$/, ['node', 'role']],
  [/ (<nodes>|--node|--prefer|--kill)$|^node move --(from|to)$/, ['node']],
  [/^(stepdown|election) <group>$/, ['stream', 'stream/consumer'], ['meta']],
  [/^why <what>$/, ['stream', 'stream/consumer', 'kv/bucket', 'node'], ['publish', 'message']],
  [/^history <thing>$/, ['stream', 'stream/consumer', 'node']],
  [/^kv \w+ (<bucket>|--bucket)$/, ['kv']],
  [/^obj \w+ <bucket>$/, ['object']],
  [/^consumer \w+ <name>$| <consumer>$/, ['consumer']],
  [/^stream \w+ <name>$| (<stream>|--stream|--expected-stream)$/, ['stream']],
];

/** The options of `jetlab open`, extracted from its usage text because Commander does not know that command. */
const OPEN_OPTIONS = OPEN_USAGE.match(/(?<=^ {2})--[\w-]+/gm) ?? [];

/**
 * The candidates for the word at the cursor. `typed` is the part that is written so far. Without candidates, the shell
 * completes file names.
 */
export function candidatesAt({ command, args, option, isAfterDashes }: Cursor, typed: string): Candidates {
  if (isAfterDashes) return { words: [], kinds: [] };
  if (command.parent === null && args[0] === 'open' && typed.startsWith('-')) return { words: OPEN_OPTIONS, kinds: [] };
  if (option !== null) return valuesOf(command, option.long ?? '', option.argChoices);
  const [flag = '', value] = typed.split('=');
  if (typed.startsWith('--') && value !== undefined) {
    const choices = optionsOf(command).find(({ long }) => long === flag)?.argChoices ?? [];
    return { words: choices.map((choice) => `${flag}=${choice}`), kinds: [] };
  }
  if (typed.startsWith('-')) return { words: optionsOf(command).flatMap(({ long }) => long ?? []), kinds: [] };
  if (command.commands.length > 0 && args.length === 0) {
    const names = command.commands.map((subcommand) => subcommand.name());
    return { words: command.parent === null ? ['open', ...names] : names, kinds: [] };
  }
  const last = command.registeredArguments.at(-1);
  const argument = command.registeredArguments[args.length] ?? (last?.variadic ? last : undefined);
  return valuesOf(command, `<${argument?.name()}>`, argument?.argChoices);
}

/** The candidates for an argument or an option's value. `term` is `<name>` or `--flag`. */
export function valuesOf(command: Command, term: string, choices: readonly string[] = []): Candidates {
  const [, kinds = [], words = []] = NAMED.find(([place]) => place.test(`${pathOf(command)} ${term}`)) ?? [];
  return { words: [...choices, ...words], kinds };
}
