import type { Command } from 'commander';
import { formatCountOf } from '#basics/text/count.ts';
import { formatDateAndClock } from '#basics/text/elapsed.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { table } from '#cli/format/table.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { wasInterrupted, type Applied } from '../model/applied.ts';
import { rolloutError } from '../model/errors.ts';
import { confirmOption, requireConfirmed } from './confirm-steps.ts';
import { reportLines, stepLines } from './format-apply.ts';

/**
 * The number of trailing characters of an id that are enough to identify an entry in the history of applied designs.
 */
const SHORT = 8;

export function addDesignHistoryCommands(design: Command, cli: () => Cli): void {
  design
    .command('history')
    .description('list what was applied, newest first')
    .action(() =>
      withLab(cli(), async (lab) => {
        const list = await valueOf(lab, 'applied.list', null);
        cli().out.answer(list, () => (list.length === 0 ? 'Nothing was applied yet.' : historyTable(list)));
      }),
    );

  design
    .command('undo [id]')
    .description('take back an apply in one step; without ID the last one')
    .option('--dry-run', 'show the steps and what does not come back, but change nothing')
    .addOption(confirmOption())
    .action((typed: string | undefined, options: { dryRun?: boolean; confirm?: string[] }) =>
      withLab(cli(), async (lab) => {
        const id = await idOf(lab, typed);
        const { digest, ...plan } = await lab.host.call('applied.plan', { id });
        if (options.dryRun === true) {
          return cli().out.answer({ id, ...plan }, () => [...plan.steps.flatMap(stepLines), ...plan.remarks]);
        }
        requireConfirmed(plan.steps, options.confirm, plan.questions);
        for (const remark of plan.remarks) cli().out.remark(remark);
        const report = await lab.host.call('applied.takeBack', { id, digest });
        cli().out.answer({ id, ...report }, (style) => reportLines(report, style, 'the state from before'));
        if (report.outcome !== 'applied' && report.outcome !== 'nothing-to-do') process.exitCode = EXIT.refused;
      }),
    );
}

async function idOf(lab: Lab, typed: string | undefined): Promise<string> {
  const list = await valueOf(lab, 'applied.list', null);
  const isMeant = ({ id, takenBackAt, report }: Applied): boolean =>
    typed === undefined ? takenBackAt === null && report.outcome !== 'rolled-back' : id.endsWith(typed);
  const found = list.find(isMeant);
  if (found === undefined) throw rolloutError('applied-unknown', { id: typed ?? 'before' });
  return found.id;
}

function historyTable(list: readonly Applied[]): string[] {
  const titles = ['ID', 'TIME', 'BY', 'RESULT', 'STEPS', 'WHAT'].map((title) => ({ title }));
  return table(
    titles,
    list.map(({ id, at, by, report, takenBackAt, title }) => [
      id.slice(-SHORT),
      formatDateAndClock(at),
      by,
      takenBackAt !== null ? 'taken back' : wasInterrupted(report) ? 'interrupted' : report.outcome,
      formatCountOf(report.steps.length, 'step'),
      title,
    ]),
  );
}
