import { Command, Help } from 'commander';
import { GROUPS, hasCommand, MODULES, nameIn } from '#features/commands.ts';
import type { Cli } from './cli.ts';
import { addExamples } from './help/examples.ts';
import { overview } from './help/overview.ts';
import { suggestOnError } from './help/suggest.ts';

const DESCRIPTION = 'A workbench for NATS JetStream, with a real cluster on your machine.';

/**
 * Builds the Commander program for these arguments. If the arguments name a known command, the program has only that
 * command. Otherwise the program lists all commands for the help. If the arguments name an unknown command, all
 * commands are also loaded, so that the error can suggest the nearest one.
 *
 * @param cli called when the command runs, after its options are parsed
 */
export async function buildProgram(version: string, args: readonly string[], cli: () => Cli): Promise<Command> {
  const usages = new Map<Command, string>();
  const program = new Command('jetlab')
    .exitOverride()
    .description(DESCRIPTION)
    .version(version, '-V, --version', 'show the version')
    .helpOption('-h, --help', 'show help')
    .helpCommand(false)
    .option('--workspace <dir>', 'the folder of the lab (default: JETLAB_WORKSPACE, or the folder for user data)')
    .option(
      '--context <name>',
      'work on the servers of this connection: a context of the nats command line, or one that you made in Jetlab (default: the lab)',
    )
    .option('--json', 'print answers and errors as JSON; commands that keep running print one object per line')
    .option('--verbose', 'show the cause of an error')
    .showHelpAfterError('Run it with --help to see its usage.')
    .configureHelp({
      showGlobalOptions: true,
      minWidthToWrap: 30,
      subcommandTerm: (command) => usages.get(command) ?? new Help().subcommandTerm(command),
    });
  program.helpInformation = () => overview(DESCRIPTION, hasCommand);

  const word = firstWord(args);
  const isKnown = word !== undefined && MODULES.has(word);
  for (const { title, commands } of GROUPS) {
    program.commandsGroup(title);
    for (const [usage, [description]] of Object.entries(commands)) {
      if (isKnown && nameIn(usage) !== word) continue;
      const command = program.command(usage.replace(' [options]', '')).description(description);
      usages.set(command, usage);
    }
  }
  if (word !== undefined) await Promise.all(program.commands.map((command) => complete(command as Command, cli)));
  suggestOnError(program);
  return program;
}

/** The first argument that is neither an option of `jetlab` nor an option's value. */
function firstWord(args: readonly string[]): string | undefined {
  return args.find((arg, i) => !arg.startsWith('-') && !/^--(workspace|context)$/.test(args[i - 1] ?? ''));
}

/** Loads the module of a command, and adds its options, subcommands and action. */
export async function complete(command: Command, cli: () => Cli): Promise<void> {
  const add = await MODULES.get(command.name())?.();
  add?.(command, cli);
  for (const each of withSubcommands(command)) {
    requireOptionsLast(each);
    suggestOnError(each);
    addExamples(each);
  }
}

/** A command, and its subcommands at every level. */
export function withSubcommands(command: Command): Command[] {
  return [command, ...command.commands.flatMap((subcommand) => withSubcommands(subcommand as Command))];
}

/**
 * Makes Commander report an unknown option before a missing required option, because the unknown option may be a
 * misspelling of the required option.
 */
function requireOptionsLast(command: Command): void {
  const required = command.options.filter((option) => option.mandatory);
  for (const option of required) option.makeOptionMandatory(false);
  command.hook('preAction', (owner, action) => {
    const missing =
      owner === action && required.find((option) => action.getOptionValue(option.attributeName()) === undefined);
    if (missing) {
      action.error(`error: required option '${missing.flags}' not specified`, {
        code: 'commander.missingMandatoryOptionValue',
      });
    }
  });
}
