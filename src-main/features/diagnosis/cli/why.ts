import { InvalidArgumentError, type Command } from 'commander';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import { explainArguments, header, integer, millis } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { withLab } from '#cli/lab.ts';
import { askServers, type OnServers } from '#cli/on-servers.ts';
import { OutputFile } from '#cli/output-file.ts';
import { readTextFile } from '#cli/text-file.ts';
import type { Verdict } from '../model/finding.ts';
import { forTarget } from '../model/for-target.ts';
import { MAX_WATCH_MS } from '../model/watch-time.ts';
import { verdictLines } from './format-verdict.ts';
import { parseAsset, parseStream } from './parse-asset.ts';

interface Options {
  size?: number;
  header?: [string, string][];
  messageId?: string;
  expectedStream?: string;
  expectedLastSequence?: number;
  for?: number;
  save?: string;
  from?: string;
}

export function whyCommand(why: Command, cli: () => Cli): void {
  explainArguments(
    why,
    'a stream, a bucket as kv/NAME, a consumer as NAME or STREAM/NAME, a node, its connection as n1:ID, or the word publish or message; without it, all that is wrong now',
    'after publish: the subject; after message: the stream',
    'after message: its sequence',
  )
    .option('--size <bytes>', 'after publish: the size of the message', integer(0, 64 * 1024 * 1024))
    .option(
      '-H, --header <"name: value">',
      'after publish: a header of the message; you can repeat this option',
      header,
    )
    .option('--message-id <id>', 'after publish: the id of the message')
    .option('--expected-stream <name>', 'after publish: the stream that should store the message')
    .option(
      '--expected-last-sequence <n>',
      'after publish: the last sequence that the publisher expects',
      integer(0, Number.MAX_SAFE_INTEGER),
    )
    .option('--for <duration>', 'how long to watch a stream or a consumer (default: 2s)', watchTime)
    .option('--save <file>', 'also write what the servers reported to a file, without payloads')
    .option('--from <file>', 'judge such a file; needs no lab')
    .action(async (...given: [string | undefined, string | undefined, string | undefined, Options, Command]) => {
      const [what, subject, seq, options, command] = given;
      if (what !== 'publish' && (options.size !== undefined || headersOf(options).length > 0))
        cli().out.remark('The size and the headers of a message are ignored: they count only after publish.');
      if (options.save !== undefined && (what === 'message' || options.from !== undefined))
        cli().out.remark('Nothing is saved: --save works for a question about a consumer or a publish.');
      if (options.from !== undefined && what !== undefined)
        cli().out.remark(
          what === 'message' ? '--from is ignored after message.' : `The answer is about the file, not ${what}.`,
        );
      if (what === 'message') return explainMessage(cli(), messageOf(subject, seq, command));
      if (what === undefined && options.from === undefined) {
        if (options.save !== undefined) command.error('error: --save works for a consumer and for publish');
        return listTroubles(cli(), options.for);
      }
      if (seq !== undefined)
        command.error('error: only message takes two more words', { code: 'commander.missingArgument' });
      const { result, to } = await answer(cli(), [what, subject], options, command);
      const verdict = forTarget(result, cli().site, to);
      cli().out.answer(verdict, (style) => verdictLines(verdict, style, cli().out.isVerbose));
      if (options.from !== undefined && verdict.findings.some(({ ways }) => ways.some((way) => way.command !== null)))
        cli().out.remark(
          'The file does not name its servers. The commands act on the lab unless they have --context, and are not checked against a login or an account.',
        );
      if (verdict.findings.some(({ severity }) => severity !== 'info')) process.exitCode = EXIT.fail;
      // Also exit with an error if permissions prevented the diagnosis, so that a script does not read it as healthy.
      else if (verdict.findings.some(({ code }) => code === 'stream.not-permitted')) process.exitCode = EXIT.refused;
    });
}

async function listTroubles(cli: Cli, watchMs: number | undefined): Promise<void> {
  const { result, to } = await askServers(cli, (host) => host.call('diagnosis.all', { watchMs }));
  const { troubleLines } = await import('./format-troubles.ts');
  const troubles = forTarget(result, cli.site, to);
  cli.out.answer(troubles, (style) => troubleLines(troubles, style));
  if (troubles.findings.length > 0) process.exitCode = EXIT.fail;
}

/** Prints the trace of a message, if the lab has one, and then what keeps it in its stream. */
function explainMessage(cli: Cli, message: { stream: string; seq: number }): Promise<void> {
  return withLab(cli, async ({ host }) => {
    const { messageLines } = await import('./format-retention.ts');
    const read =
      cli.context === null
        ? await host.call('traces.read', { stream: message.stream, sequence: message.seq }).catch(() => undefined)
        : undefined;
    // A trace without a program has nothing that the stream does not say.
    const trace = read?.programs.length ? read : undefined;
    const retention = await host.call('diagnosis.message', message).catch((error: unknown) => {
      // The trace of a message that is gone often says where it went.
      if (trace) cli.out.remark(`${trace.title}: ${trace.sentence}`);
      throw error;
    });
    if (retention.isUnchecked) process.exitCode = EXIT.refused;
    cli.out.answer({ ...retention, trace }, (style) => messageLines(retention, trace, style, cli.out.isVerbose));
  });
}

function watchTime(text: string): number {
  if (/^0+[a-z]*$/.test(text)) throw new InvalidArgumentError('Write a time above 0, such as 10s.');
  const ms = Math.round(millis(text));
  if (ms > MAX_WATCH_MS) throw new InvalidArgumentError(`The longest time is ${MAX_WATCH_MS / 1_000}s.`);
  return ms;
}

function messageOf(stream: string | undefined, seq: string | undefined, command: Command) {
  if (stream !== undefined && seq !== undefined && /^[1-9]\d*$/.test(seq))
    return { stream: parseStream(stream), seq: Number(seq) };
  return command.error('error: write the stream and the sequence of the message, such as ORDERS 12', {
    code: 'commander.missingArgument',
  });
}

async function answer(
  cli: Cli,
  [what, subject]: readonly (string | undefined)[],
  options: Options,
  command: Command,
): Promise<OnServers<Verdict>> {
  if (options.from !== undefined) {
    const { judgeCase, parseCase } = await import('../model/case-file.ts');
    return { result: judgeCase(parseCase(readTextFile(options.from, SMALL_FILE), options.from)), to: null };
  }
  const asset = what === undefined || what === 'publish' || subject !== undefined ? null : parseAsset(what);
  if (asset !== null && asset.kind !== 'consumer') {
    if (options.save !== undefined) command.error('error: --save works for a consumer and for publish');
    return askServers(cli, (host) => host.call('diagnosis.asset', { ...asset, watchMs: options.for }));
  }
  const question = questionOf(what, subject, options, command);
  if (options.save !== undefined) return saved(cli, question, options.save);
  return askServers(cli, (host) =>
    'consumer' in question ? host.call('diagnosis.consumer', question) : host.call('diagnosis.publish', question),
  );
}

type Question =
  | { stream: string; consumer: string; watchMs: number | undefined }
  | { subject: string; size: number | null; headers: [string, string][] };

function questionOf(what = '', subject: string | undefined, options: Options, command: Command): Question {
  if (what === 'publish' && subject !== undefined)
    return { subject, size: options.size ?? null, headers: headersOf(options) };
  const [stream = '', consumer = '', ...more] = what.split('/');
  if (stream !== '' && consumer !== '' && more.length === 0 && subject === undefined)
    return { stream, consumer, watchMs: options.for };
  return command.error('error: write what to explain, such as ORDERS/billing, or publish and a subject', {
    code: 'commander.missingArgument',
  });
}

function headersOf({ header: own = [], messageId, expectedStream, expectedLastSequence }: Options): [string, string][] {
  const named = { 'Nats-Msg-Id': messageId, 'Nats-Expected-Stream': expectedStream };
  const last = expectedLastSequence === undefined ? undefined : String(expectedLastSequence);
  const all = Object.entries({ ...named, 'Nats-Expected-Last-Sequence': last });
  return [...own, ...all.flatMap(([name, value]): [string, string][] => (value === undefined ? [] : [[name, value]]))];
}

/** Reads the facts for a diagnosis from the servers, saves them to a case file, and diagnoses exactly those facts. */
async function saved(cli: Cli, question: Question, path: string): Promise<OnServers<Verdict>> {
  const file = new OutputFile(path, { name: 'a file of why --save', own: /^\{\s*"format":\s*"jetlab-case"/ });
  const { writeCase } = await import('../model/case-file.ts');
  return askServers(cli, async (host) => {
    const found = await host.call('diagnosis.case', question);
    file.write(writeCase(found));
    cli.out.remark(`Wrote ${path}.`);
    return host.call('diagnosis.judge', found);
  });
}
