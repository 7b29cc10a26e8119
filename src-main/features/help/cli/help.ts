import type { Command } from 'commander';
import { explainArguments } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { OPEN_USAGE } from '#cli/help/open-usage.ts';
import { refuseUnknown } from '#cli/help/refuse-unknown.ts';

const AFTER_ALL = `
\`jetlab open\` opens the window. If a lab is already running, the window connects to it.

Exit codes:
  0    done
  1    refused or failed; also \`audit\` if something is wrong
  2    wrong usage
  3    no lab is running
  4    the connection to the lab was lost
  10   a check found a problem, such as \`why\`, \`try\` or \`design lint\`
  11   the verdict of an experiment is invalid
  12   a verdict is inconclusive
  130  Ctrl C

Environment:
  JETLAB_WORKSPACE    as --workspace
  JETLAB_PROJECT      the jetlab.yaml to use, also one of another user
  JETLAB_CONTEXT      as --context
  JETLAB_CACHE        the folder for what Jetlab fetches
  JETLAB_NATS_SERVER  a nats-server to use
  JETLAB_DOWNLOADS    where files are saved
  NO_COLOR            no colours`;

/** Defines the command `jetlab help`. */
export function helpCommand(help: Command, cli: () => Cli): void {
  explainArguments(help, 'such as `up` or `stream add`')
    .option('--all', 'list every command, the exit codes and the environment variables')
    .action(async (words: string[], { all }: { all?: boolean }) => {
      if (words[0] === 'open') return cli().out.lines(OPEN_USAGE.split('\n'));
      const program = await cli().programFor(words);
      const command = words.reduce(subcommandOf, program);
      if (command !== program || all !== true) return command.outputHelp();
      const list = program.createHelp();
      cli().out.lines(`${list.formatHelp(program, list)}${AFTER_ALL}`.split('\n'));
    });
}

function subcommandOf(parent: Command, word: string): Command {
  const found = parent.commands.find((command) => [command.name(), ...command.aliases()].includes(word));
  return (found as Command | undefined) ?? refuseUnknown(parent, word);
}
