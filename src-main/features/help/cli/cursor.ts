import type { Command, Option } from 'commander';

/** The context of the word that is being typed, derived from the words before it on the command line. */
export interface Cursor {
  command: Command;
  /** The arguments that the command has got so far. */
  args: string[];
  /** The option whose value is being typed. */
  option: Option | null;
  /** The values of the options so far, by their long flag. */
  values: Map<string, string>;
  /** Whether the cursor is after `--`, where the words belong to another program. */
  isAfterDashes: boolean;
}

/** Parses the finished words of a command line (without `jetlab`) to find the command and option at the cursor. */
export function findCursor(program: Command, words: readonly string[]): Cursor {
  const cursor: Cursor = { command: program, args: [], option: null, values: new Map(), isAfterDashes: false };
  for (const word of words) {
    if (word === '--') return { ...cursor, isAfterDashes: true };
    if (cursor.option !== null) {
      cursor.values.set(cursor.option.long ?? '', word);
      cursor.option = null;
    } else if (word.startsWith('-')) {
      const [flag = '', ...value] = word.split('=');
      const option = optionsOf(cursor.command).find(({ long, short }) => flag === long || flag === short);
      if (value.length > 0) cursor.values.set(flag, value.join('='));
      else if (option?.required) cursor.option = option;
    } else {
      const subcommand = cursor.command.commands.find((other) => [other.name(), ...other.aliases()].includes(word));
      if (subcommand !== undefined && cursor.args.length === 0) cursor.command = subcommand as Command;
      else cursor.args.push(word);
    }
  }
  return cursor;
}

/** The options that a command accepts: its own, then those of `jetlab`. */
export function optionsOf(command: Command): Option[] {
  const help = command.createHelp();
  help.showGlobalOptions = true;
  return [...help.visibleOptions(command), ...help.visibleGlobalOptions(command)];
}
