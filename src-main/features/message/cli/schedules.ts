import type { Command } from 'commander';
import { formatCountOf } from '#basics/text/count.ts';
import { formatDateAndClock } from '#basics/text/elapsed.ts';
import { shellWord } from '#basics/text/shell-word.ts';
import type { Cli } from '#cli/cli.ts';
import { table } from '#cli/format/table.ts';
import { withLab } from '#cli/lab.ts';
import { formatNext } from '../model/pending-schedule.ts';

const COLUMNS = ['SUBJECT', 'SCHEDULE', 'TARGET', 'NEXT'].map((title) => ({ title }));

export function scheduleCommand(schedule: Command, cli: () => Cli): void {
  schedule
    .command('list <stream>')
    .alias('ls')
    .description('list the schedules of a stream with their next time')
    .option('--subject <subject>', 'only schedules on this subject; wildcards are allowed', '>')
    .action((stream: string, { subject }: { subject: string }) =>
      withLab(cli(), async ({ host }) => {
        const listed = await host.call('schedule.list', { stream, filter: subject });
        const { schedules, unread } = listed;
        const rows = schedules.map((own) => [
          own.subject,
          own.schedule,
          own.target,
          formatNext(own, formatDateAndClock),
        ]);
        cli().out.answer(listed, (style) => [
          ...(rows.length > 0
            ? table(COLUMNS, rows)
            : unread === 0
              ? [`${stream} has no schedule. If one is missing: jetlab why ${shellWord(stream)}`]
              : []),
          ...schedules.flatMap((own) =>
            own.loss === null ? [] : style.late(`${own.subject}: ${own.loss.text} ${own.loss.remedy}.`),
          ),
          ...(unread > 0
            ? [style.late(`Jetlab has not read ${formatCountOf(unread, 'subject')}. Narrow the list with --subject.`)]
            : []),
        ]);
      }),
    );
  schedule
    .command('cancel <stream> <subject>')
    .description('delete the schedule on a subject; the messages that it has published stay')
    .action((stream: string, subject: string) =>
      withLab(cli(), async ({ host }) => {
        const { seq } = await host.call('schedule.cancel', { stream, subject });
        cli().out.answer({ stream, subject, seq }, () => `Cancelled the schedule ${subject} of ${stream}.`);
      }),
    );
}
