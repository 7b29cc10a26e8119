import { Option, type Command } from 'commander';
import { DEBUG_BUFFER_BYTES, DEBUG_LIMIT_MS, type Debugged } from '#broker/observe/program/model/debug.ts';
import type { Cli } from '#cli/cli.ts';
import { withLab } from '#cli/lab.ts';
import { valueOf } from '#cli/lab.ts';
import { describeDebugged } from '../model/format-debugged.ts';

export function debugCommand(command: Command, cli: () => Cli): void {
  command
    .option('--until-answered', 'keep each delivery alive until it is answered, for a debugger that stops one thread')
    .addOption(new Option('--off', 'end the mode').conflicts('untilAnswered'))
    .action((program: string | undefined, { untilAnswered, off }: { untilAnswered?: true; off?: true }) => {
      if (program === undefined && (untilAnswered || off))
        command.error('error: name the program', { code: 'commander.missingArgument' });
      return withLab(cli(), async (lab) => {
        const mode = off ? null : untilAnswered ? 'until-answered' : 'while-silent';
        const all =
          program === undefined
            ? await valueOf(lab, 'debug.list', null)
            : await lab.host.call('debug.set', { program, mode });
        cli().out.answer(all, () => linesOf(all, program));
      });
    });
}

function linesOf(all: readonly Debugged[], name: string | undefined): string[] {
  const shown = all.filter(({ program }) => (name ?? program) === program);
  if (shown.length === 0)
    return [name === undefined ? 'No program is in debug mode.' : `${name} is not in debug mode.`];
  const limits = `for up to ${DEBUG_LIMIT_MS / 60_000} minutes and ${DEBUG_BUFFER_BYTES / 1024 ** 2} MB at a stop`;
  return [
    ...shown.map((own) => `${own.program} is in debug mode. ${describeDebugged(own)}`),
    ...(name === undefined
      ? []
      : [`That holds ${limits}. When it ends, what it held is delivered again at once, as far as max_deliver allows.`]),
  ];
}
