import type { Command } from 'commander';
import { natsError } from '#basics/errors/nats-errors.ts';
import { parseBytes } from '#basics/text/bytes.ts';
import type { LoadPlan, LoadStatus } from '#broker/cluster/load/model/load.ts';
import { integer, millis } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { requireLossConfirmed, lossOption } from '#cli/confirm-loss.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { valueOf, waitFor, withOwnedWork, type Lab } from '#cli/lab.ts';
import { nodeOf } from '#features/cluster/cli/node-of.ts';
import { limitLosses } from '#features/message/cli/publish-losses.ts';
import { literalSubjectOf } from '#features/stream/cli/format.ts';
import { gapLine, GapReport, secondLine, summaryLines, type Run } from './format.ts';

/** How long to wait for the load to finish after it was told to stop. It needs up to 5 s. */
const END_MS = 15_000;

interface LoadOptions {
  rate: number;
  size: string;
  subject?: string[];
  node?: string;
  for?: number;
  confirm?: string;
}

export function loadCommand(command: Command, cli: () => Cli): void {
  command
    .option('--rate <n>', 'messages per second, 1 to 50,000', integer(1, 50_000), 100)
    .option('--size <bytes>', 'the size of each message', '128')
    .option(
      '--subject <subject...>',
      'subjects without wildcards, used in turn (default: from the first subject of the stream)',
    )
    .option('--node <node>', 'the first node to connect to')
    .option('--for <duration>', 'how long to publish, such as 30s (default: until Ctrl C)', millis)
    .option(...lossOption('stream'))
    .action((stream: string, options: LoadOptions) =>
      withOwnedWork(cli(), (lab) => runLoad(lab, cli(), stream, options)),
    );
}

async function runLoad(lab: Lab, cli: Cli, stream: string, options: LoadOptions): Promise<void> {
  const plan = await planOf(lab, stream, options);
  // Estimate how many messages the load will publish, to refuse it if a stream would delete stored messages to make room.
  // Add a second, because the load runs a moment longer than --for. Without --for, the number is unlimited.
  const count = options.for === undefined ? Number.MAX_SAFE_INTEGER : plan.rate * (options.for / 1_000 + 1);
  const effect = (await limitLosses(lab, cli, plan.subjects, { count, bytes: count * plan.size })).join(' ');
  if (effect !== '') requireLossConfirmed(cli, { name: stream, effect }, options.confirm);
  if (options.for === undefined) cli.interrupt.endWithReader();
  const interrupted = cli.interrupt.requested();
  const { runId } = await lab.host.call('load.start', plan);
  const stopTelling = print(lab, cli, runId);
  const isOver = (status: LoadStatus): status is Run => status.at === 'ended' && status.runId === runId;
  let timer: NodeJS.Timeout | undefined;
  const timeIsUp = new Promise<'time'>((resolve) => {
    if (options.for !== undefined) timer = setTimeout(() => resolve('time'), options.for);
  });
  const over = endOf(lab, isOver);
  try {
    const why = await Promise.race([interrupted.then(() => 'interrupted' as const), timeIsUp, over, lab.lost]);
    if (why === 'interrupted' || why === 'time') await lab.host.call('load.stop', null);
    const run = await waitFor(lab, 'load.status', null, isOver, {
      what: 'Stopping the load',
      withinMs: END_MS,
      lastSeen: (status) => `load is ${status.at}`,
    });
    stopTelling();
    if (isOver(run)) cli.out.item({ end: run }, (style) => ['', ...summaryLines(run, style)]);
    if (why === 'interrupted') process.exitCode = EXIT.interrupted;
    else if (isOver(run) && run.failure !== null) process.exitCode = EXIT.refused;
  } finally {
    clearTimeout(timer);
    stopTelling();
  }
}

async function planOf(lab: Lab, stream: string, options: LoadOptions): Promise<LoadPlan> {
  const subjects = options.subject ?? (await subjectsOf(lab, stream));
  const plan = { stream, subjects, rate: options.rate, size: parseBytes(options.size) };
  return options.node === undefined ? plan : { ...plan, node: await nodeOf(lab, options.node) };
}

async function subjectsOf(lab: Lab, name: string): Promise<string[]> {
  const streams = await valueOf(lab, 'stream.list', null);
  const stream = streams.find((candidate) => candidate.name === name);
  if (!stream) {
    throw natsError('stream-not-found', { stream: name, serverCode: 10059, description: 'stream not found' });
  }
  const subject = literalSubjectOf(stream);
  return subject === null ? [name] : [subject];
}

/** Resolves when the run has ended for any reason. */
function endOf(lab: Lab, isOver: (status: LoadStatus) => boolean): Promise<'over'> {
  return new Promise((resolve) => {
    const stop = lab.host.watch('load.status', null, (status) => {
      if (!isOver(status)) return;
      resolve('over');
      queueMicrotask(() => stop());
    });
  });
}

/** Prints a line each second while the load runs, and one for each period without acks. */
function print(lab: Lab, cli: Cli, runId: string): () => void {
  const gaps = new GapReport();
  let latest: Run | null = null;
  const stopWatching = lab.host.watch('load.status', null, (status) => {
    if (status.at === 'idle' || status.runId !== runId) return;
    latest = status;
    for (const gap of gaps.take(status.gaps)) cli.out.item({ gap }, (style) => gapLine(gap, style));
  });
  const everySecond = setInterval(() => {
    if (!latest || latest.at === 'ended') return;
    const { figures } = latest;
    const at = Date.now();
    cli.out.item({ at, figures }, (style) => secondLine(at, figures, style));
  }, 1_000);
  return () => {
    clearInterval(everySecond);
    stopWatching();
  };
}
