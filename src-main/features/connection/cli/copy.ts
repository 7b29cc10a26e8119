import type { Command } from 'commander';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { integer, timeOf } from '#cli/arguments.ts';
import { withSecret } from '#cli/ask-secret.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { valueOf, waitFor, withLab, type Lab } from '#cli/lab.ts';
import { chosenConnection } from '#cli/local-connections.ts';
import { copiedSum, describeCopied, type CopiedStream, type CopyJob, type CopyPlan } from '../model/copy.ts';

interface CopyOptions {
  wholeAccount?: boolean;
  most?: number;
  subject?: string;
  since?: number;
  until?: number;
  mask: string[];
  consumers: boolean;
  fromStart?: boolean;
}

/** The timeout of a copy. A large account takes hours. */
const COPY_MS = 24 * 3_600_000;

export function copyCommand(copy: Command, cli: () => Cli): void {
  copy
    .option('--whole-account', 'copy every stream and bucket')
    .option('--most <n>', 'only the newest messages up to this number, of all streams together', integer(0, 1e9))
    .option('--subject <subject>', 'only messages on this subject; wildcards are allowed')
    .option('--since <time>', 'only messages from this time on, such as 2h, 14:30 or 2026-11-21', timeOf)
    .option('--until <time>', 'only messages before this time', timeOf)
    .option(
      '--mask <value...>',
      'replace these values: JSONPaths such as $.customer.email, or names of headers',
      [] as string[],
    )
    .option('--no-consumers', 'leave out the durable consumers')
    .option('--from-start', 'let the consumers get all copied messages, also those that they have acked')
    .addHelpText('after', '\nWrite a bucket as KV_NAME or OBJ_NAME. Nothing changes on the other servers.')
    .action(async (stream: string | undefined, options: CopyOptions) => {
      const { context } = cli();
      if (context === null) return copy.error('error: name the servers to copy from with --context');
      if ((stream === undefined) !== (options.wholeAccount === true)) {
        return copy.error('error: name one stream, or choose --whole-account');
      }
      await withLab({ ...cli(), context: null }, async (lab) => {
        const connection = chosenConnection(cli(), await valueOf(lab, 'connection.list', null), context);
        const {
          most = null,
          subject = null,
          since = null,
          until = null,
          mask: masks,
          consumers,
          fromStart = false,
        } = options;
        const from = connection.id;
        const plan = { from, stream: stream ?? null, most, subject, since, until, masks, consumers, fromStart };
        await copyAndReport(cli(), lab, plan);
      });
    });
}

async function copyAndReport(cli: Cli, lab: Lab, plan: CopyPlan): Promise<void> {
  const { id } = await withSecret(
    cli,
    () => lab.host.call('copy.start', plan),
    (secret) => lab.host.call('connection.giveSecret', { id: plan.from, secret }),
  );
  let isInterrupted = false;
  void cli.interrupt.requested().then(() => {
    isInterrupted = true;
    return lab.host.call('copy.cancel', { id });
  });
  const ofJob = (jobs: readonly CopyJob[]) => jobs.find((job) => job.id === id);
  let reported = 0;
  const isOver = (jobs: readonly CopyJob[]): boolean => {
    const job = ofJob(jobs);
    const ended = job?.streams.slice(reported).findIndex(({ at }) => at === 'waiting' || at === 'copying') ?? 0;
    const next = job?.streams.slice(reported, ended === -1 ? undefined : reported + ended) ?? [];
    if (!cli.out.isJson) cli.out.lines(next.flatMap(streamLines));
    reported += next.length;
    return job !== undefined && job.at !== 'running';
  };
  const job = ofJob(await waitFor(lab, 'copy.jobs', null, isOver, { what: 'The copy', withinMs: COPY_MS }));
  if (job === undefined) return;
  const sum = `${job.at === 'cancelled' ? 'Cancelled after' : 'In all:'} ${describeCopied(copiedSum(job.streams))}`;
  cli.out.answer(job, () => (job.streams.length > 1 || job.at === 'cancelled' ? sum : []));
  if (isInterrupted) process.exitCode = EXIT.interrupted;
  else if (job.error !== null) throw JetlabError.fromData(job.error as ErrorData);
}

function streamLines(copied: CopiedStream): string[] {
  const words = copied.at === 'left-out' ? 'left out.' : describeCopied(copied);
  return [`${copied.stream}: ${words}`, ...copied.problems.map((problem) => `  ${problem}`)];
}
