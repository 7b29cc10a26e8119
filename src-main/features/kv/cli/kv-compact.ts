import type { Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { parseDuration } from '#basics/text/duration.ts';
import { parsedBy } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { withLab } from '#cli/lab.ts';
import { jobOver } from '../contract/job-over.ts';
import { jobLines } from './format.ts';

/** Defines `jetlab kv compact`. The command writes no message, so it also works on a full bucket. */
export function addKvCompactCommand(kv: Command, cli: () => Cli): void {
  kv.command('compact <bucket>')
    .description('remove the markers and old revisions of deleted keys; keys with a value stay; you cannot undo this')
    .requiredOption('--confirm <name>', 'repeat the name of the bucket to confirm')
    .option(
      '--older-than <duration>',
      'keep newer markers, for watchers that are disconnected: 30m',
      parsedBy(parseDuration),
      0,
    )
    .action((bucket: string, { confirm, olderThan }: { confirm: string; olderThan: number }) =>
      withLab(cli(), async (lab) => {
        if (confirm !== bucket) throw commandError('confirmation-mismatch', { expected: bucket });
        const input = { bucket, olderThanMs: olderThan / 1e6, dryRun: false };
        const { markers, job } = await lab.host.call('kv.purgeMarkers', input);
        const done = job === null ? null : await Promise.race([jobOver(lab.host, job), lab.lost]);
        const removed = done?.stored ?? 0;
        const isComplete = done === null || done.stored + done.skipped === done.total;
        cli().out.answer({ bucket, markers, removed, job: done }, (style) =>
          isComplete
            ? `Removed ${formatCountOf(removed, 'marker')} of deleted keys from ${bucket}.`
            : jobLines(done, style),
        );
        if (!isComplete) process.exitCode = EXIT.refused;
      }),
    );
}
