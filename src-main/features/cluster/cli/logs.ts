import { Option, type Command } from 'commander';
import type { LogLevel, LogLine } from '#broker/cluster/lab/model/node.ts';
import { explainArguments, integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { follow } from '#cli/follow.ts';
import { valueOf, withLab } from '#cli/lab.ts';
import type { Lab } from '#cli/lab.ts';
import { isAtLeast, LEVELS, logLine } from './format-log.ts';
import { NODE_HELP, nodeOf } from './node-of.ts';

interface LogsOptions {
  follow?: boolean;
  level: LogLevel;
  limit: number;
}

/** @param printOthers prints the logs of these names if they are no nodes, and returns whether it has */
export function logsCommand(
  command: Command,
  cli: () => Cli,
  printOthers: (lab: Lab, names: string[], options: LogsOptions) => Promise<boolean>,
): void {
  explainArguments(command, NODE_HELP)
    .option('-f, --follow', 'keep showing new lines')
    .addOption(new Option('--level <level>', 'the lowest level to show').choices(LEVELS).default('TRC'))
    .option('-n, --limit <n>', 'how many earlier lines to show first', integer(0, 15_000), 200)
    .action((nodes: string[], options: LogsOptions) =>
      withLab(cli(), async (lab) => {
        if (await printOthers(lab, nodes, options)) return;
        const named = await Promise.all(nodes.map((word) => nodeOf(lab, word)));
        const all = (await valueOf(lab, 'lab.snapshot', null)).nodes.map(({ name }) => name);
        const isShown = (line: LogLine): boolean => isAtLeast(line.level, options.level);
        await follow(lab, cli(), {
          feed: 'node.log',
          params: { nodes: named.length > 0 ? named : all },
          goesOn: options.follow === true,
          comesLater: true,
          held: (lines) =>
            lines
              .filter(isShown)
              .toSorted((a, b) => a.at - b.at)
              .slice(options.limit === 0 ? Infinity : -options.limit),
          write: (line: LogLine) => {
            if (isShown(line)) cli().out.item(line, (style) => logLine(line, style));
          },
        });
      }),
    );
}
