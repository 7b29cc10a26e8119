import type { Command } from 'commander';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { valueOf, waitFor, withLab } from '#cli/lab.ts';
import { chosenConnection } from '#cli/local-connections.ts';
import { readDesignFile, writeDesignFile } from '#features/design/cli/design-file.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { rolloutError } from '../model/errors.ts';
import { renameInDesign } from '../model/rename/rename-in-design.ts';
import type { Rehearsal } from '../model/rename/rename.ts';
import { checkRenaming } from '../model/rename/renaming.ts';
import { reportLines } from './format-apply.ts';
import { rehearsalLines, renameLines } from './format-rename.ts';

interface RenameOptions {
  next?: boolean;
  anyway?: boolean;
  rehearse?: number | true;
  in?: string;
}

const MESSAGES = 50_000;
const REHEARSAL_MS = 3_600_000;

export function addRenameCommand(design: Command, cli: () => Cli): void {
  const rename = design
    .command('rename <from> <to>')
    .description(
      'rename subjects while clients run, such as "orders.>" to "shop.order.>": show the phases, apply the next one',
    )
    .option('--next', 'apply the next phase')
    .option('--anyway', 'with --next, also while somebody would lose messages')
    .option(
      '--rehearse [messages]',
      `rename copies in the lab under load, and count every message (default: ${MESSAGES})`,
      integer(1_000, 1_000_000),
    )
    .option('--in <file>', 'give a design the new names, and write its file; the servers stay as they are')
    .action(async (from: string, to: string, { next, anyway = false, rehearse, in: file }: RenameOptions) => {
      const names = { from, to };
      const chosen = [next, rehearse, file].filter((item) => item !== undefined);
      if (chosen.length > 1) return rename.error('error: choose one of --next, --rehearse and --in');
      if (file !== undefined) return renameInFile(cli(), names, file);
      if (rehearse !== undefined) return rehearseRename(cli(), names, rehearse === true ? MESSAGES : rehearse);
      await withLab(cli(), async ({ host }) => {
        const plan = await host.call('rename.plan', names);
        if (next !== true) {
          const users = await host.call('rename.users', names);
          return cli().out.answer({ ...plan, ...users }, (style) => renameLines(names, plan, users, style));
        }
        if (plan.next === null) throw rolloutError('rename-refused', { ...names, reasons: ['It has ended.'] });
        const report = await host.call('rename.apply', { ...names, phase: plan.next, anyway });
        cli().out.answer({ phase: plan.next, ...report }, (style) => reportLines(report, style, 'the phase'));
        if (report.outcome !== 'applied' && report.outcome !== 'nothing-to-do') process.exitCode = EXIT.refused;
      });
    });
}

function renameInFile(cli: Cli, names: { from: string; to: string }, file: string): void {
  const problem = checkRenaming(names);
  if (problem !== null) throw rolloutError('rename-refused', { ...names, reasons: [problem] });
  const read = readDesignFile(file);
  const renamed = renameInDesign(read.design, names);
  if (renamed.names.length > 0) writeDesignFile(file, read, applyChange(read.design, renamed.change).design);
  cli.out.answer({ file, names: renamed.names }, () => [
    ...renamed.names.map(({ of, before, after }) => `${of}: ${before} -> ${after}`),
    renamed.names.length === 0 ? `${file} does not have ${names.from}.` : `Wrote ${file}.`,
  ]);
}

/** Rehearses a rename. The rehearsal always runs in the lab, on copies of the streams of the chosen connection. */
async function rehearseRename(cli: Cli, names: { from: string; to: string }, messages: number): Promise<void> {
  const { context } = cli;
  await withLab({ ...cli, context: null }, async (lab) => {
    const connectionId =
      context === null ? null : chosenConnection(cli, await valueOf(lab, 'connection.list', null), context).id;
    await lab.host.call('rehearsal.start', { ...names, site: connectionId, messages });
    void cli.interrupt.requested().then(() => {
      process.exitCode = EXIT.interrupted;
      return lab.host.call('rehearsal.stop', null);
    });
    let reported = 0;
    const isOver = (value: Rehearsal): boolean => {
      if (value.at === 'idle') return false;
      if (!cli.out.isJson) for (const phase of value.phases.slice(reported)) cli.out.lines(rehearsalLines.phase(phase));
      reported = value.phases.length;
      return value.at !== 'running';
    };
    const ended = await waitFor(lab, 'rehearsal.value', null, isOver, {
      what: 'The rehearsal',
      withinMs: REHEARSAL_MS,
    });
    if (ended.at === 'idle') return;
    if (ended.error !== null) throw JetlabError.fromData(ended.error as ErrorData);
    cli.out.answer(ended, (style) => rehearsalLines.end(ended, style));
    const missed = ended.receivers.reduce((sum, receiver) => sum + receiver.missed, ended.lost ?? 0);
    if (ended.at === 'ended' && missed > 0) process.exitCode = EXIT.fail;
  });
}
