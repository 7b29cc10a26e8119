import { Option, type Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError, JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { header, integer, millis } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { confirmDeletion, requireLossConfirmed } from '#cli/confirm-loss.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { waitFor, withOwnedWork, type Lab } from '#cli/lab.ts';
import { readBytes } from '#cli/text-file.ts';
import { EMPTY_DRAFT, NO_OPTIONS } from '../model/empty-draft.ts';
import { messageError } from '../model/errors.ts';
import { judgeReply } from '../model/judge-reply.ts';
import { PAYLOAD_FILE } from '../model/payload-limit.ts';
import type { PublishDraft, PublishOptions } from '../model/publish-draft.ts';
import type { PublishPlan } from '../model/publish.ts';
import { resultLines } from './format-publish.ts';
import { limitLosses, rollupLosses } from './publish-losses.ts';
import { remarkMisfit } from './remark-misfit.ts';

const LARGE_BYTES = 1_000_000;
const RUN_MS = 24 * 3_600_000;

type Options = Partial<PublishOptions> & {
  core?: boolean;
  request?: boolean;
  all?: boolean;
  reply?: string;
  header?: [string, string][];
  file?: string;
  timeout?: number;
  count?: number;
  rate?: number;
  confirm?: string;
};

const sequence = integer(0, Number.MAX_SAFE_INTEGER);

/**
 * Returns the CLI options for the headers that a stream acts on. They are named like the publish form's fields:
 * `messageId` is `--message-id`.
 */
const streamOptions = (): Record<keyof PublishOptions, Option> => ({
  messageId: new Option('--message-id <id>', 'the stream stores messages with the same id only once'),
  expectedStream: new Option('--expected-stream <name>', 'only if this stream stores the message'),
  expectedLastSequence: new Option(
    '--expected-last-sequence <n>',
    'only if this is the last sequence of the stream',
  ).argParser(sequence),
  expectedLastSubjectSequence: new Option(
    '--expected-last-subject-sequence <n>',
    'only if this is the last sequence on the subject; 0 means that it has no message',
  ).argParser(sequence),
  expectedLastSubject: new Option('--expected-last-subject <subject>', 'the subject that this sequence belongs to'),
  expectedLastMessageId: new Option(
    '--expected-last-message-id <id>',
    'only if the last message of the stream has this id',
  ),
  ttl: new Option('--ttl <duration>', 'how long to keep the message, if the stream allows it: 90s, 2h, never'),
  schedule: new Option(
    '--schedule <when>',
    'publish it later: "@at 2026-12-24T18:00:00Z", "@every 30s" or six cron fields',
  ),
  scheduleTarget: new Option(
    '--schedule-target <subject>',
    'the subject of the scheduled messages, in the same stream',
  ),
  scheduleTtl: new Option('--schedule-ttl <duration>', 'how long to keep the scheduled messages'),
  rollup: new Option(
    '--rollup <what>',
    'replace all earlier messages on the subject (sub) or in the stream (all)',
  ).choices(['sub', 'all']),
  increment: new Option('--increment <n>', 'add to a counter: +1, -5'),
});

export function publishCommand(command: Command, cli: () => Cli): void {
  command
    .option('-H, --header <"name: value">', 'a header; you can repeat this option', header)
    .option('--file <file>', 'send the bytes of this file, without filling in fields; - means standard input')
    .option('--core', 'use Core NATS, without an ack')
    .addOption(new Option('--request', 'send a request and print the answer').conflicts('core'))
    .addOption(
      new Option('--all', 'send a request, and print every answer that comes within the timeout')
        .implies({ request: true })
        .conflicts(['core', 'reply', 'count', 'rate']),
    )
    .addOption(
      new Option('--reply <subject>', 'where to answer; uses Core NATS').implies({ core: true }).conflicts('request'),
    )
    .option('--timeout <duration>', 'how long to wait for the ack or the answer (default: 5s)', millis)
    .option('--count <n>', 'publish this many messages, and show a summary', integer(1, 100_000_000))
    .option(
      '--rate <n>',
      'publish this many messages per second, without --count until you press Ctrl C',
      integer(1, 50_000),
    );
  for (const option of Object.values(streamOptions())) command.addOption(option.conflicts(['core', 'request']));
  command.option('--confirm <subject>', 'repeat the subject, to go on although stored messages would be deleted');
  command.action((subject: string, body: string | undefined, options: Options) =>
    withOwnedWork(cli(), async (lab) => {
      if (body !== undefined && options.file !== undefined)
        throw commandError('bad-input', { name: 'pub', issues: ['write a body or --file, not both'] });
      const content =
        options.file === undefined
          ? { body: body ?? '' }
          : { body: await readBody(lab, options.file), encoding: 'base64' as const };
      const draft = { ...draftOf(subject, options), ...content };
      const hasFields = draft.encoding === 'text';
      const bytes = Buffer.from(draft.body, hasFields ? 'utf8' : 'base64');
      await remarkMisfit(cli(), lab, { subject, bytes, hasFields });
      const rollup: [string, string][] = options.rollup ? [['Nats-Rollup', options.rollup]] : [];
      const { count = null, rate = null } = options;
      const isOne = count === null && rate === null;
      const rolledUp = await rollupLosses(lab, cli(), subject, [...rollup, ...draft.headers]);
      if (!isOne) {
        const max = count ?? Number.MAX_SAFE_INTEGER;
        const effect = (await limitLosses(lab, cli(), [subject], { count: max, bytes: max * bytes.length })).join(' ');
        if (effect !== '') requireLossConfirmed(cli(), { name: subject, effect }, options.confirm);
      }
      if (rolledUp.length > 0)
        await confirmDeletion(cli(), { name: subject, effect: rolledUp.join(' ') }, options.confirm);
      const sent = options.all
        ? gather(lab, cli(), draft)
        : isOne
          ? sendOne(lab, cli(), draft)
          : sendMany(lab, cli(), { draft, count, rate });
      return sent.catch((error: unknown) => {
        throw namingOption(error);
      });
    }),
  );
}

function draftOf(subject: string, options: Options): PublishDraft {
  const chosen = Object.keys(NO_OPTIONS).flatMap((name) => {
    const value = options[name as keyof PublishOptions];
    return value === undefined ? [] : [[name, value] as const];
  });
  return {
    ...EMPTY_DRAFT,
    subject,
    headers: options.header ?? [],
    how: options.core ? 'core' : options.request ? 'request' : 'jetstream',
    reply: options.reply ?? '',
    timeoutMs: options.timeout ?? EMPTY_DRAFT.timeoutMs,
    options: { ...NO_OPTIONS, ...Object.fromEntries(chosen) },
  };
}

/**
 * Reads the file as base64. A large file is first checked against max_payload here, because it may be too large even to
 * send to the host for that check.
 */
async function readBody(lab: Lab, path: string): Promise<string> {
  const file = readBytes(path, PAYLOAD_FILE);
  if (file.length > LARGE_BYTES) {
    const { maxPayload } = await lab.host.call('publish.place', { bytes: file.length });
    if (maxPayload !== null && file.length > maxPayload) {
      const { describeTooLarge } = await import('../model/publish-draft.ts');
      const reason = describeTooLarge(file.length, maxPayload).replace(/\.$/, '');
      throw natsError('invalid-config', { field: '--file', reason, advice: 'Nothing was sent.' });
    }
  }
  return file.toString('base64');
}

async function sendOne(lab: Lab, cli: Cli, draft: PublishDraft): Promise<void> {
  const result = await lab.host.call('publish.send', draft);
  if (result.at === 'replied' && !cli.out.isJson) {
    const answer = Buffer.from(result.payload, 'base64');
    cli.out.data(answer);
    // Add a newline only in a terminal, where a remark or the prompt would otherwise look like a part of the answer. A
    // pipe gets the exact bytes.
    if (process.stdout.isTTY && answer.length > 0 && answer.at(-1) !== 0x0a) cli.out.data('\n');
    const verdict = judgeReply(result);
    if (verdict.is !== 'answer') cli.out.remark(verdict.text);
    if (result.others) cli.out.remark(`${formatCountOf(result.others, 'more answer')} came. This is the first one.`);
    if (result.others || result.ackOf !== undefined)
      cli.out.remark('To see every answer, send the request with --all.');
  } else cli.out.answer(result, () => resultLines(result));
  const isError = result.at === 'replied' && judgeReply(result).is === 'refusal';
  if (isError || result.at === 'refused' || result.at === 'indeterminate') process.exitCode = EXIT.refused;
}

async function gather(lab: Lab, cli: Cli, draft: PublishDraft): Promise<void> {
  const { contentLines, textOf } = await import('./format-payload.ts');
  const { replies, leftOut, failure } = await lab.host.call('publish.gather', draft);
  for (const [at, reply] of replies.entries()) {
    cli.out.item({ ...reply, text: textOf(reply.payload) }, (style) => [
      `${style.strong(`Answer ${at + 1}`)}  ${style.faint(`after ${formatLength(reply.tookMs)}${reply.ackOf === undefined ? '' : `, the ack of the stream ${reply.ackOf}`}`)}`,
      ...contentLines(reply, style),
    ]);
  }
  if (failure?.at === 'refused') throw JetlabError.fromData(failure.error as ErrorData);
  if (failure === null && replies.length === 0) throw messageError('request-unanswered', { subject: draft.subject });
  const summary =
    failure === null ? [`${formatCountOf(replies.length + leftOut, 'answer')} came.`] : resultLines(failure);
  for (const line of summary) cli.out.remark(line);
  if (leftOut > 0) cli.out.remark(`Jetlab shows and checks only the first ${formatCountOf(replies.length, 'answer')}.`);
  if (failure !== null || replies.some((reply) => judgeReply(reply).is === 'refusal')) process.exitCode = EXIT.refused;
}

async function sendMany(lab: Lab, cli: Cli, plan: PublishPlan): Promise<void> {
  const interrupted = cli.interrupt.requested().then(async () => {
    process.exitCode = EXIT.interrupted;
    await lab.host.call('publish.stop', null);
  });
  interrupted.catch(() => undefined);
  await lab.host.call('publish.start', plan);
  const timeout = { what: 'The last ack', withinMs: RUN_MS };
  const run = await waitFor(lab, 'publish.run', null, ({ at }) => at === 'ended', timeout);
  if (run.at === 'idle') return;
  const { runLines } = await import('./format-publish-run.ts');
  cli.out.answer(run, () => runLines(run));
  const isCutShort = plan.count !== null && run.sent < plan.count;
  if (isCutShort)
    cli.out.remark(`The run was stopped with ${formatCountOf((plan.count ?? 0) - run.sent, 'message')} unsent.`);
  if (isCutShort || run.refused + run.indeterminate > 0) process.exitCode ??= EXIT.refused;
}

/**
 * Rewrites an error so that it names the CLI option (`--ttl`). The host's error names the form field (`options.ttl`).
 */
function namingOption(error: unknown): unknown {
  if (!isJetlabError(error, 'invalid-config')) return error;
  const name = error.details.field?.replace(/^options\./, '') ?? '';
  const options: Partial<Record<string, Option>> = streamOptions();
  const option = options[name]?.long;
  return option === undefined ? error : natsError('invalid-config', { ...error.details, field: option });
}
