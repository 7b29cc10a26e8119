import { resolve } from 'node:path';
import type { Command } from 'commander';
import { formatBytes } from '#basics/text/bytes.ts';
import type { Cli } from '#cli/cli.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { recordingError } from '../model/errors.ts';
import type { Recording } from '../model/recording.ts';
import { recordingLines, recordingTable } from './format.ts';

export function recordingCommand(recording: Command, cli: () => Cli): void {
  recording
    .command('list')
    .description('list the recordings, newest first')
    .action(() =>
      withLab(cli(), async (lab) => {
        const list = await valueOf(lab, 'recording.list', null);
        cli().out.answer(list, (style) => recordingTable(list, style));
      }),
    );

  recording
    .command('save [recording]')
    .description('save a recording to a .jetlab-replay file (default: the newest recording)')
    .option('--to <file>', 'the file to write (default: in the downloads folder); never overwrites a file')
    .action((id: string | undefined, options: { to?: string }) =>
      withLab(cli(), async (lab) => {
        const chosen = await find(lab, id);
        const path = options.to === undefined ? null : resolve(options.to);
        const saved = await lab.host.call('recording.save', { recording: chosen.id, path });
        cli().out.answer(
          { recording: chosen.id, ...saved },
          () => `Saved ${chosen.name} to ${saved.path}, ${formatBytes(saved.bytes)}.`,
        );
      }),
    );

  recording
    .command('open <file>')
    .description('add a .jetlab-replay file or the JSON report of an experiment to the recordings')
    .action((file: string) =>
      withLab(cli(), async (lab) => {
        const opened = await lab.host.call('recording.open', { path: resolve(file) });
        cli().out.answer(opened, (style) => recordingLines(opened, style));
      }),
    );

  recording
    .command('info <file>')
    .description('check a .jetlab-replay file and show what it contains; needs no lab')
    .action(async (file: string) => {
      const { describeReplay } = await import('../service/describe-replay.ts');
      const { REPORTS } = await import('#features/reports.ts');
      const info = await describeReplay(resolve(file), REPORTS[0] ?? null);
      cli().out.answer(info, (style) => recordingLines(info, style));
    });
}

/** @throws JetlabError `recording-unknown` */
async function find(lab: Lab, id: string | undefined): Promise<Recording> {
  const list = await valueOf(lab, 'recording.list', null);
  const found = id === undefined ? list.find((item) => item.origin === 'live') : list.find((item) => item.id === id);
  if (!found) throw recordingError('recording-unknown', { recording: id ?? 'of this workspace' });
  return found;
}
