import type { Cli } from '#cli/cli.ts';
import { valueOf, waitFor, type Lab } from '#cli/lab.ts';
import { shellVariables } from '#features/program/cli/run-programs.ts';
import type { ProgramCommand } from '../service/run/instance.ts';

const GONE_MS = 5_000;

/**
 * If the command is the name of a program in jetlab.yaml, stops that program for the trial, and returns its command.
 * The host starts it again when this process has gone.
 */
export async function programOfProject(
  lab: Lab,
  { out, project }: Cli,
  given: ProgramCommand | null,
): Promise<ProgramCommand | null> {
  const [name, ...others] = given?.words ?? [];
  if (given === null || name === undefined || others.length > 0 || project === null) return null;
  const program = (await valueOf(lab, 'runner.list', null)).find((each) => each.name === name);
  if (program === undefined) return null;

  const { command, words, cwd, env } = await lab.host.call('runner.lend', { name, shell: shellVariables() });
  out.remark(`Trying ${name}: ${command}`);
  if (program.state === 'running')
    await waitFor(
      lab,
      'program.list',
      null,
      (all) => all.every((each) => each.name !== name || each.nodes.length === 0),
      {
        what: `Stopping ${name}`,
        withinMs: GONE_MS,
      },
    ).catch(() => undefined);
  return { ...given, words: words ?? [command], isShellLine: words === null, ofProject: { name, cwd, env } };
}
