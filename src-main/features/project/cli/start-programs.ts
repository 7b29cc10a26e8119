import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import type { UpOptions } from '#features/cluster/cli/up/up-options.ts';
import type { Host } from '#features/contracts.ts';
import { startPrograms } from '#features/program/cli/run-programs.ts';

/** Starts the programs of the project, if the user has typed `jetlab up`. After a failure the lab keeps running. */
export async function startProjectPrograms(cli: Cli, host: Host, { programs }: UpOptions): Promise<void> {
  if (cli.project === null || programs !== true || cli.actor !== 'cli') return;
  await startPrograms(cli, host, { names: null, what: 'missing' }).catch((error: unknown) => {
    cli.out.error(error, 'runner.start');
    process.exitCode = EXIT.refused;
  });
}
