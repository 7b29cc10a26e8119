import type { Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatDateAndClock } from '#basics/text/elapsed.ts';
import { integer, millis } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { table } from '#cli/format/table.ts';
import { withLab, type Lab } from '#cli/lab.ts';
import type { InputOf } from '#features/contracts.ts';
import { resultLines } from '#features/message/cli/format-publish.ts';
import { REPLICAS, usualReplicas } from '#features/stream/cli/replicas.ts';
import { subjectOrFate, whyGivenUp, type DeadLetter } from '../model/dead-letters.ts';
import { consumerError } from '../model/errors.ts';
import type { RepublishPlan } from '../model/republish.ts';

const PAGE = 100;
const MONTH_MS = 30 * 86_400_000;
const SEQ = ['--seq <n>', 'only the message with this sequence; you can repeat this option', sequences] as const;
const CONFIRM = ['--confirm <stream>', 'repeat the name of the stream to confirm'] as const;

interface Options {
  seq?: number[];
  confirm?: string;
  subject?: string;
  dryRun?: boolean;
}

export function deadLettersCommand(letters: Command, cli: () => Cli): void {
  letters
    .command('ls [stream] [consumer]', { isDefault: true })
    .description('list the messages that consumers gave up, newest first')
    .option('-n, --limit <n>', 'how many to list at most', integer(1, 100_000), 50)
    .action((stream: string | undefined, consumer: string | undefined, { limit }: { limit: number }) =>
      withLab(cli(), async (lab) => {
        const { found, hasMore } = await newest(lab, { stream: stream ?? null, consumer: consumer ?? null }, limit);
        if (found.length === 0 && stream !== undefined) await lab.host.call('stream.get', { name: stream });
        cli().out.answer(found, () => letterLines(found));
        if (hasMore) cli().out.remark('There may be older ones. List more with --limit.');
      }),
    );
  letters
    .command('capture [name]')
    .description('create the stream that keeps the notices about dead letters from now on (default: DEAD_LETTERS)')
    .option(...REPLICAS)
    .option('--max-age <duration>', 'how long it keeps a notice (default: 30d)', millis)
    .action((name: string | undefined, { replicas, maxAge = MONTH_MS }: { replicas?: number; maxAge?: number }) =>
      withLab(cli(), async (lab) => {
        const made = await lab.host.call('deadLetters.create', {
          name: name ?? 'DEAD_LETTERS',
          replicas: replicas ?? (await usualReplicas(lab)),
          maxAge: maxAge * 1e6,
        });
        cli().out.answer(made, () => `${made.stream} keeps the notices from now on. Earlier ones are not known.`);
      }),
    );
  letters
    .command('republish <stream> [consumer]')
    .description('publish dead letters again, oldest first; without --confirm, say who would get them')
    .option(...SEQ)
    .option('--subject <subject>', 'publish them on this subject instead of their own')
    .option('--dry-run', 'only say what would happen')
    .option(...CONFIRM)
    .action((stream: string, consumer: string | undefined, options: Options) =>
      withLab(cli(), async (lab) => {
        const { out } = cli();
        const subject = options.subject ?? null;
        const plan = await lab.host.call('deadLetters.plan', { ...choiceOf(stream, consumer, options), subject });
        const warnings = plan.warnings.map(({ text }) => text);
        const what = formatCountOf(plan.messages.length, 'message');
        if (options.dryRun) return out.answer(plan, () => [`Would publish ${what} again.`, ...warnings]);
        if (plan.messages.length === 0) await lab.host.call('stream.get', { name: stream });
        else requireConfirmed(stream, options, [`This publishes ${what} again.`, ...warnings].join(' '));
        for (const text of warnings) out.remark(text);
        const { published, failure } = await republish(lab, plan, subject);
        out.answer({ published, failure, warnings: plan.warnings, later: plan.later }, () => [
          `Published ${formatCount(published.length)} of ${what} again.`,
          ...(failure === null
            ? []
            : [`Message ${failure.seq} and those after it are still dead letters:`, ...resultLines(failure.result)]),
          ...(plan.later === 0 ? [] : [`${formatCountOf(plan.later, 'newer notice')} can follow: repeat the command.`]),
        ]);
        if (failure !== null || plan.warnings.some(({ code }) => code === 'untaken')) process.exitCode = EXIT.refused;
      }),
    );
  letters
    .command('rm <stream> [consumer]')
    .description('remove notices about dead letters; the messages stay in their stream')
    .option(...SEQ)
    .option(...CONFIRM)
    .action((stream: string, consumer: string | undefined, options: Options) =>
      withLab(cli(), async ({ host }) => {
        requireConfirmed(stream, options, 'This removes notices for good. The server does not send them again.');
        const { notices } = await host.call('deadLetters.forget', choiceOf(stream, consumer, options));
        cli().out.answer({ notices }, () => `Removed ${formatCountOf(notices, 'notice')}.`);
      }),
    );
}

function sequences(text: string, before: number[] = []): number[] {
  return [...before, integer(1, Number.MAX_SAFE_INTEGER)(text)];
}

function choiceOf(stream: string, consumer: string | undefined, { seq }: Options): InputOf<'deadLetters.forget'> {
  return { stream, consumer: consumer ?? null, seqs: seq ?? null };
}

function requireConfirmed(stream: string, { confirm }: Options, effect: string): void {
  if (confirm === undefined) throw consumerError('dead-letters-unconfirmed', { stream, effect });
  if (confirm !== stream) throw commandError('confirmation-mismatch', { expected: stream });
}

async function newest({ host }: Lab, context: { stream: string | null; consumer: string | null }, limit: number) {
  const found: DeadLetter[] = [];
  let before: number | null = null;
  do {
    const asked: InputOf<'deadLetters.list'> = { ...context, before, limit: Math.min(PAGE, limit - found.length) };
    const page = await host.call('deadLetters.list', asked);
    found.push(...page.letters);
    before = page.next;
  } while (before !== null && found.length < limit);
  return { found, hasMore: before !== null };
}

/** Republishes the planned messages. Stops at the first one that is not stored, to preserve their order. */
async function republish({ host }: Lab, { messages }: RepublishPlan, subject: string | null) {
  const published: { seq: number; as: { stream: string; seq: number } }[] = [];
  for (const { seq, advisorySeq, moreAdvisories, removeMessage } of messages) {
    const asked = { advisorySeq, moreAdvisories, removeMessage, removeAdvisory: true, draft: null, subject };
    const { result } = await host.call('deadLetters.republish', asked);
    if (result.at !== 'acked') return { published, failure: { seq, result } };
    published.push({ seq, as: { stream: result.ack.stream, seq: result.ack.seq } });
  }
  return { published, failure: null };
}

function letterLines(letters: readonly DeadLetter[]): string[] {
  if (letters.length === 0) return ['No dead letters.'];
  return table(
    [
      { title: 'GIVEN UP' },
      { title: 'STREAM' },
      { title: 'CONSUMER' },
      { title: 'SEQ', align: 'right' },
      { title: 'SUBJECT' },
      { title: 'REASON' },
    ],
    letters.map((letter) => [
      formatDateAndClock(letter.at),
      letter.stream,
      letter.consumer,
      String(letter.streamSeq),
      subjectOrFate(letter),
      whyGivenUp(letter),
    ]),
  );
}
