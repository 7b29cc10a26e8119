import { Option, type Command } from 'commander';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { waitFor, withLab } from '#cli/lab.ts';
import { OutputFile } from '#cli/output-file.ts';
import { applyChange } from '../model/edit/change.ts';
import { WORKER_LANGUAGES, workerCode, type WorkerLanguage } from '../model/partition/code/index.ts';
import { formatKill } from '../model/partition/format.ts';
import {
  acceptPartitions,
  MAX_PARTITIONS,
  MAX_WORK_MS,
  MAX_WORKERS,
  PARTITION_METHODS,
  proposePartitions,
  trialOf,
  USUAL_WORK_MS,
  USUAL_WORKERS,
  type PartitionChoices,
} from '../model/partition/propose.ts';
import { TRIAL_LIMITS, type PartitionTrial, type TrialInput } from '../model/partition/trial.ts';
import { readDesignFile, writeDesignFile } from './design-file.ts';
import { holderLines, planLines, trialLines } from './format/partition.ts';
import { putText } from './put-text.ts';

interface PartitionOptions extends PartitionChoices {
  write?: boolean;
  code?: WorkerLanguage;
  out?: string;
  try?: boolean;
  maxAckPending?: number;
}

const VERDICT_EXIT = { held: EXIT.ok, broken: EXIT.fail, unproved: EXIT.inconclusive };
const STEP_MS = 120_000;

const WORKER = {
  name: 'a worker that Jetlab wrote',
  own: /^.*\n\S+ Start each worker with its number, from 0, and the number of workers: /,
};

/** Adds the command `jetlab design partitions`. */
export function addPartitionCommand(design: Command, cli: () => Cli): void {
  const partitions = design
    .command('partitions <file>')
    .description('propose partitions by key, so that many workers keep the order of each key')
    .option('--key <placeholder>', 'whose messages must keep their order, such as orderId')
    .option('--workers <count>', `how many workers share the work (default: ${USUAL_WORKERS})`, integer(1, MAX_WORKERS))
    .option('--work-ms <ms>', `how long one message takes (default: ${USUAL_WORK_MS})`, integer(1, MAX_WORK_MS))
    .option('--partitions <count>', 'how many (default: from the rates of the design)', integer(1, MAX_PARTITIONS))
    .addOption(new Option('--way <way>', 'map at publish, or copy from a stream').choices(PARTITION_METHODS))
    .option('--write', 'write mapping, stream and consumers into the file')
    .addOption(new Option('--code <language>', 'print a worker').choices(Object.keys(WORKER_LANGUAGES)))
    .option('--out <file>', 'with --code, the file to write')
    .option('--try', 'run workers in the lab, kill one, and check each key; exit code 10 if the order broke')
    .option(
      '--max-ack-pending <count>',
      'with --try, more than 1 shows how the order breaks',
      integer(1, TRIAL_LIMITS.maxAckPending),
    )
    .action(async (file: string, options: PartitionOptions) => {
      const { write = false, code, out, maxAckPending } = options;
      const isTried = options.try === true;
      if ([write, code !== undefined, isTried].filter(Boolean).length > 1) {
        return partitions.error('error: choose one of --write, --code and --try');
      }
      if (out !== undefined && code === undefined) return partitions.error('error: --out needs --code');
      if (maxAckPending !== undefined && !isTried) return partitions.error('error: --max-ack-pending needs --try');
      const worker = OutputFile.optional(out, WORKER);
      const read = readDesignFile(file);
      const plan = proposePartitions(read.design, options);
      if (code !== undefined) return putText(cli(), workerCode(plan, code), worker, { language: code });
      if (isTried) return tryPartitions(cli(), trialOf(read.design, plan, maxAckPending ?? 1));
      if (write) writeDesignFile(file, read, applyChange(read.design, acceptPartitions(read.design, plan)).design);
      cli().out.answer({ ...plan, written: write }, (style) => planLines(plan, write ? file : null, style));
    });
}

/**
 * Tries out a partition plan with real workers, always in the lab. Kills the busiest worker, and continues until the
 * message that it was working on has been processed.
 */
function tryPartitions(cli: Cli, input: TrialInput): Promise<void> {
  return withLab({ ...cli, context: null }, async (lab) => {
    const { host } = lab;
    const print = (lines: string | string[]) => {
      if (!cli.out.isJson) cli.out.lines(lines);
    };
    const until = async (what: string, fits: (trial: PartitionTrial) => boolean) => {
      const isFar = (trial: PartitionTrial | null) => trial !== null && (trial.at === 'ended' || fits(trial));
      const trial = await waitFor(lab, 'partition.trial', null, isFar, { what, withinMs: STEP_MS });
      return trial?.at === 'running' ? trial : null;
    };
    const play = async () => {
      const before = await until('The first messages', ({ keys }) => keys.every(({ done }) => done >= 2));
      if (before === null) return;
      print(holderLines(before));
      const done = before.members.map((member) => member.done);
      const member = done.indexOf(Math.max(...done));
      await host.call('partition.kill', { member });
      // If there is only one worker, restart it, because no other can take over.
      if (done.length === 1) await host.call('partition.revive', { member });
      const after = await until(
        'The takeover',
        ({ kills: [kill], partitions }) =>
          kill !== undefined &&
          kill.held?.doneAfterMs !== null &&
          (done.length === 1 || partitions.every(({ holder }) => holder !== member)),
      );
      if (after !== null) print([...after.kills.map(formatKill), ...holderLines(after), '']);
    };

    await host.call('partition.start', input);
    const isInterrupted = await Promise.race([
      play().then(() => false),
      cli.interrupt.requested().then(() => true),
    ]).catch(async (error: unknown) => {
      await host.call('partition.finish', null);
      throw error;
    });
    const ended = await host.call('partition.finish', null);
    if (ended.error !== null) throw JetlabError.fromData(ended.error as ErrorData);
    cli.out.answer(ended, (style) => trialLines(ended, style));
    process.exitCode = isInterrupted ? EXIT.interrupted : VERDICT_EXIT[ended.verdict ?? 'unproved'];
  });
}
