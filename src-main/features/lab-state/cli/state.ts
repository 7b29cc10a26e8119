import type { Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import type { Cli } from '#cli/cli.ts';
import { lossOption } from '#cli/confirm-loss.ts';
import { restarting } from '#cli/confirm-stop.ts';
import { waitFor, withLab, type Lab } from '#cli/lab.ts';
import type { InputOf } from '#features/contracts.ts';
import { describeKept } from '../model/contents.ts';
import { labStateError } from '../model/errors.ts';
import type { LabState, ReadyMadeState } from '../model/lab-state.ts';
import { stateLines } from './format.ts';

interface Replacing {
  keep: boolean;
  confirm?: string;
}

/** Defines `jetlab state`, which saves and restores the data of the whole lab under a name. */
export function stateCommand(states: Command, cli: () => Cli): void {
  states
    .command('list')
    .description('list saved states, and the ready-made ones that come with Jetlab')
    .action(() =>
      withLab(cli(), async (lab) => {
        const list = await listed(lab);
        cli().out.answer(list, (style) => stateLines(list, style));
      }),
    );

  states
    .command('save <name>')
    .description('save the state of the lab; the lab stops for some seconds')
    .option('--note <text>', 'a note for the list', '')
    .option(...lossOption('state'))
    .action((name: string, options: { note: string; confirm?: string }) =>
      withLab(cli(), async (lab) => {
        const save = (acceptsLoss: boolean) =>
          lab.host.call('labState.save', { name, note: options.note, acceptsLoss });
        const saved = await restarting(cli(), options.confirm, save, name);
        cli().out.answer(saved, () => `Saved “${saved.state.name}” in ${seconds(saved.tookMs)}.`);
      }),
    );

  states
    .command('restore <state>')
    .description('restore a saved state by its name or id; it replaces the present data')
    .option('--no-keep', 'do not save the present data first; you lose it')
    .option(
      '--confirm <name>',
      'repeat the name of the state; --no-keep needs it, and so does a loss of data in memory',
    )
    .action((wanted: string, options: Replacing) =>
      withLab(cli(), async (lab) => {
        const state = await savedState(lab, wanted);
        const done = await replacing(cli(), state.name, options, (input) =>
          lab.host.call('labState.restore', { id: state.id, ...input }),
        );
        cli().out.answer(done, (style) =>
          [describeDone(state.name, done), done.loginChange === null ? [] : style.late(done.loginChange)].flat(),
        );
      }),
    );

  states
    .command('begin <state>')
    .description('fill the lab with a ready-made state by its title or id; it replaces the present data')
    .option('--no-keep', 'do not save the present data first; you lose it')
    .option(
      '--confirm <title>',
      'repeat the title of the state; --no-keep needs it, and so does a loss of data in memory',
    )
    .action((wanted: string, options: Replacing) =>
      withLab(cli(), async (lab) => {
        const { readyMade } = await listed(lab);
        const state = chosen(readyMade, wanted, ({ title }) => title);
        const done = await replacing(cli(), state.title, options, (input) =>
          lab.host.call('labState.make', { id: state.id, ...input }),
        );
        cli().out.answer(done, () => describeDone(state.title, done));
      }),
    );

  states
    .command('rename <state> <name>')
    .description('rename a saved state')
    .action((wanted: string, name: string) =>
      withLab(cli(), async (lab) => {
        const { id, note } = await savedState(lab, wanted);
        const state = await lab.host.call('labState.rename', { id, name, note });
        cli().out.answer(state, () => `The state is now named “${state.name}”.`);
      }),
    );

  states
    .command('remove <state>')
    .description('delete a saved state')
    .requiredOption('--confirm <name>', 'repeat the name of the state to confirm')
    .action((wanted: string, options: { confirm: string }) =>
      withLab(cli(), async (lab) => {
        const { id, name } = await savedState(lab, wanted);
        await lab.host.call('labState.remove', { id, confirm: options.confirm });
        cli().out.answer({ removed: id }, () => `Removed “${name}”.`);
      }),
    );
}

/** Runs a command that replaces the lab's data. `--no-keep` always needs `--confirm`. */
function replacing<T>(
  cli: Cli,
  name: string,
  { keep, confirm }: Replacing,
  call: (input: Omit<InputOf<'labState.restore'>, 'id'>) => Promise<T>,
): Promise<T> {
  if (!keep && confirm === undefined) throw commandError('confirmation-mismatch', { expected: name, isMissing: true });
  return restarting(
    cli,
    confirm,
    (acceptsLoss) => call({ keepsBefore: keep, confirm: confirm ?? '', acceptsLoss }),
    name,
  );
}

function listed(lab: Lab) {
  return waitFor(lab, 'labState.list', null, () => true, { what: 'The list of lab states', withinMs: 10_000 });
}

async function savedState(lab: Lab, wanted: string): Promise<LabState> {
  const { states } = await listed(lab);
  return chosen(states, wanted, ({ name }) => name);
}

/**
 * Finds a state by its id, or by its name regardless of case.
 *
 * @throws JetlabError `lab-state-unknown`
 */
function chosen<T extends LabState | ReadyMadeState>(
  all: readonly T[],
  wanted: string,
  nameOf: (state: T) => string,
): T {
  const isNamed = (state: T) => nameOf(state).toLowerCase() === wanted.trim().toLowerCase();
  const found = all.find(({ id }) => id === wanted) ?? all.find(isNamed);
  if (found === undefined) throw labStateError('lab-state-unknown', { id: wanted });
  return found;
}

function describeDone(name: string, { tookMs, kept }: { tookMs: number; kept: LabState[] }): string {
  const rest = kept.map((state) => ` ${describeKept('The earlier data', state)}`).join('');
  return `The lab now has the state “${name}”. This took ${seconds(tookMs)}.${rest}`;
}

function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}
