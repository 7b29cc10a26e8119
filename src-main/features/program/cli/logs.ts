import type { Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { valueOf } from '#cli/lab.ts';
import { logsCommand as nodeLogsCommand } from '#features/cluster/cli/logs.ts';
import { printOutput } from './program-logs.ts';

/** `jetlab logs` takes the names of nodes, or those of the project's programs. */
export function logsCommand(command: Command, cli: () => Cli): void {
  nodeLogsCommand(command, cli, async (lab, names, options) => {
    const known = names.length === 0 || cli().context !== null ? [] : await valueOf(lab, 'runner.list', null);
    const areOfPrograms = known.length > 0 && names.every((name) => known.some((program) => program.name === name));
    if (areOfPrograms) await printOutput(lab, cli(), names, options);
    return areOfPrograms;
  });
}
