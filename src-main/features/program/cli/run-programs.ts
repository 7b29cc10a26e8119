import { setTimeout as delay } from 'node:timers/promises';
import type { Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { withLab } from '#cli/lab.ts';
import { valueOf } from '#cli/lab.ts';
import type { Host, InputOf } from '#features/contracts.ts';
import { describeState, type RunnerProgram } from '../model/runner.ts';

/** A program that ends this soon has failed to start, and the command says so. */
const STARTS_MS = 800;

/** Adds the commands that start and stop the programs of a project. */
export function addRunCommands(programs: Command, cli: () => Cli): void {
  const start = (what: InputOf<'runner.start'>['what']) => (given: string | string[]) =>
    withLab(cli(), async ({ host }) => {
      const names = [given].flat();
      if (!(await startPrograms(cli(), host, { names: names.length === 0 ? null : names, what })))
        cli().out.answer({ programs: [] }, () => 'No program was to be started.');
    });
  programs
    .command('list')
    .description('show the programs of the project, with their commands and processes')
    .action(() =>
      withLab(cli(), async (lab) => {
        const all = await valueOf(lab, 'runner.list', null);
        cli().out.answer(all, (style) =>
          all.length === 0 ? ['No jetlab.yaml lists programs for this lab.'] : runnerLines(all, style),
        );
      }),
    );
  programs
    .command('start [names...]')
    .description('start programs of the project; without a name, all that you do not run yourself')
    .action(start('missing'));
  programs.command('restart [names...]').description('stop programs, and start them again').action(start('all-anew'));
  programs.command('more <name>').description('start one more instance of a program').action(start('one-more'));
  programs
    .command('stop [names...]')
    .description('stop programs of the project, with the processes that they have started')
    .action((names: string[]) =>
      withLab(cli(), async ({ host }) => {
        await host.call('runner.stop', { names: names.length === 0 ? null : names, isOwn: false });
        cli().out.answer({ stopped: names }, () => `Stopped ${names.join(', ') || 'all programs'}.`);
      }),
    );
  programs
    .command('mine <name>')
    .description('leave a program to you, such as for your debugger, and print its variables')
    .action((name: string) =>
      withLab(cli(), async ({ host }) => {
        await host.call('runner.stop', { names: [name], isOwn: true });
        const variables = await host.call('runner.variables', { name });
        cli().out.remark(`You run ${name} now, with these variables. \`jetlab programs start ${name}\` gives it back.`);
        cli().out.answer({ name, variables }, () => Object.entries(variables).map((pair) => pair.join('=')));
      }),
    );
}

/** Starts programs of the project, and prints each command. Returns whether it has started one. */
export async function startPrograms(
  { out }: Cli,
  host: Host,
  wanted: Pick<InputOf<'runner.start'>, 'names' | 'what'>,
): Promise<boolean> {
  const started = await host.call('runner.start', { ...wanted, shell: shellVariables() });
  if (started.length > 0) await delay(STARTS_MS);
  const listed = Promise.withResolvers<RunnerProgram[]>();
  const stop = host.watch('runner.list', null, listed.resolve);
  const all = await listed.promise.finally(stop);
  for (const { name } of all.filter(({ differs }) => differs === 'removed'))
    out.remark(`${name} is no longer in jetlab.yaml, and still runs. \`jetlab programs stop ${name}\` ends it.`);
  for (const { name } of all.filter(({ state }) => state === 'own' && wanted.names === null))
    out.remark(`You run ${name} yourself. \`jetlab programs start ${name}\` gives it back.`);
  if (started.length === 0) return false;
  const programs = started.map((program) => all.find(({ name }) => name === program.name) ?? program);
  out.item({ programs }, (style) =>
    programs.flatMap((program) => {
      const count = program.processes.length > 1 ? ` × ${program.processes.length}` : '';
      return [`Started ${style.strong(program.name)}${count}: ${program.command}`, ...endLines(program, style)];
    }),
  );
  if (programs.some(hasFailed)) process.exitCode = EXIT.refused;
  return true;
}

/** The table of the project's programs, and why any has ended. */
export function runnerLines(programs: readonly RunnerProgram[], style: Style): string[] {
  const rows = programs.map((program) => [style.strong(program.name), describeState(program), program.command]);
  const columns = ['In jetlab.yaml', 'State', 'Command'].map((title) => ({ title }));
  return [...table(columns, rows), ...programs.flatMap((program) => endLines(program, style))];
}

/** The environment of this process, for the programs that the host starts for it. */
export function shellVariables(): Record<string, string> {
  return Object.fromEntries(
    Object.entries(process.env).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  );
}

function hasFailed({ processes }: RunnerProgram): boolean {
  return processes.some(({ ended }) => ended !== null && ended.code !== 0);
}

function endLines(program: RunnerProgram, style: Style): string[] {
  const { ended } = program.processes.findLast((process) => process.ended !== null) ?? {};
  if (!ended) return [];
  const sentence = `${program.name} has ended with ${ended.how}.`;
  return [hasFailed(program) ? style.bad(sentence) : sentence, ...ended.lastLines.map((line) => `  ${line}`)];
}
