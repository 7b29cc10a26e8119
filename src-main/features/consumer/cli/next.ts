import { Option, type Command } from 'commander';
import { formatBytes } from '#basics/text/bytes.ts';
import { integer, millis } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { waitFor, withLab, type Lab } from '#cli/lab.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { contentLines, textOf } from '#features/message/cli/format-payload.ts';
import { consumerError } from '../model/errors.ts';
import type { Answer, Delivery, PlaygroundState } from '../model/playground.ts';

const USUAL_TIMEOUT_MS = 5_000;
/** The shortest and longest expiry that the host accepts for a pull request. */
const EXPIRES_MS = { min: 100, max: 60_000 };
/** How long the command keeps waiting for the host after the pull request has expired. */
const GRACE_MS = 30_000;

/** The status with which the server ends a pull request at its expiry. */
const EXPIRED = 408;

interface Options {
  count?: number;
  timeout?: number;
  group?: string;
  ack?: boolean;
  nak?: boolean;
  term?: boolean;
}

export function addNextCommand(consumer: Command, cli: () => Cli): void {
  consumer
    .command('next <stream> <name>')
    .description('take the next message of a pull consumer, as a client does; exit code 1 if none comes')
    .option('--count <n>', 'take up to this many (default: 1)', integer(1, 100))
    .option('--timeout <duration>', 'how long to wait for them, at most 1m (default: 5s)', millis)
    .option('--group <name>', 'the priority group, if the consumer has any')
    .addOption(
      new Option('--ack', 'ack it; without an answer the server delivers it again after the ack wait').conflicts([
        'nak',
        'term',
      ]),
    )
    .addOption(new Option('--nak', 'have it delivered again at once').conflicts('term'))
    .option('--term', 'never deliver it again')
    .action((stream: string, name: string, options: Options) =>
      withLab(cli(), async (lab) => {
        // Refuse a push consumer, because subscribing to it would receive all its messages at once.
        const { config } = await lab.host.call('consumer.get', { stream, name });
        if (config.deliver_subject) throw consumerError('consumer-pushes', { name, subject: config.deliver_subject });
        const { id } = await lab.host.call('playground.open', { stream, consumer: name });
        try {
          await takeNext(lab, cli(), id, config, options);
        } finally {
          await lab.host.call('playground.close', { id });
        }
      }),
    );
}

/**
 * Pulls and prints the requested messages. This can take several pull requests, because the consumer's max_batch,
 * max_expires and max_ack_pending limit each one.
 */
async function takeNext(lab: Lab, cli: Cli, id: string, config: ConsumerConfig, options: Options): Promise<void> {
  const { count = 1, timeout = USUAL_TIMEOUT_MS, group = null } = options;
  const deadline = performance.now() + Math.min(EXPIRES_MS.max, timeout);
  const until = (fits: (state: PlaygroundState) => boolean) =>
    waitFor(lab, 'playground.state', { id }, fits, { what: 'The consumer', withinMs: EXPIRES_MS.max + GRACE_MS });
  const needsAck = config.ack_policy !== 'none';
  const answer = needsAck ? answerOf(options) : null;
  const maxExpiresMs = limitOf(config.max_expires) / 1e6;
  // If the command acks or terminates the messages, pull them in batches of at most max_ack_pending: each answered
  // batch makes room for the next. In all other cases, do not split the pull: after a nak, the next batch would get the
  // same messages again.
  const window = answer === null || answer.how === 'nak' ? Infinity : limitOf(config.max_ack_pending);
  let taken = 0;
  let state: PlaygroundState;
  let isOpen: boolean;
  do {
    const batch = Math.min(count - taken, limitOf(config.max_batch), window);
    const wanted = taken + batch;
    const leftMs = deadline - performance.now();
    const expiresMs = Math.max(EXPIRES_MS.min, Math.floor(Math.min(maxExpiresMs, leftMs)));
    await lab.host.call('playground.pull', { id, count: batch, expiresMs, group });
    state = await until(({ deliveries, lastEnd }) => deliveries.length >= wanted || lastEnd !== null);
    // Pull again only if this pull request got all its messages or has expired. If it ended for another reason, the
    // server would refuse the next one too.
    isOpen = state.deliveries.length >= wanted || state.lastStatus === EXPIRED;
    const fresh = state.deliveries.slice(0, state.deliveries.length - taken).toReversed();
    taken += fresh.length;
    if (answer !== null) {
      for (const delivery of fresh) await lab.host.call('playground.answer', { id, delivery: delivery.id, answer });
      state = await until(({ deliveries }) => deliveries.every((own) => own.state.at !== 'open'));
    }
  } while (isOpen && taken < count && performance.now() < deadline);
  for (const delivery of state.deliveries.toReversed()) printDelivery(cli, delivery, needsAck);
  if (taken < count) await remarkFullWindow(lab, cli, state);
  if (taken === 0)
    throw consumerError('consumer-no-message', {
      stream: state.stream,
      name: state.consumer,
      reason: `${state.lastEnd}`,
    });
  if (state.deliveries.some((own) => own.state.at === 'unanswered')) process.exitCode = EXIT.refused;
}

function limitOf(value: number | null | undefined): number {
  return value != null && value > 0 ? value : Infinity;
}

async function remarkFullWindow(
  { host }: Lab,
  { out }: Cli,
  { stream, consumer: name, config }: PlaygroundState,
): Promise<void> {
  const waiting = (await host.call('consumer.get', { stream, name }).catch(() => null))?.figures?.num_ack_pending ?? 0;
  if (waiting >= limitOf(config.maxAckPending))
    out.remark(
      `${name} has reached its max_ack_pending of ${config.maxAckPending}. It delivers new messages only after an ack.`,
    );
}

function printDelivery({ out }: Cli, delivery: Delivery, needsAck: boolean): void {
  const { streamSeq, subject, attempt, size, payload } = delivery;
  const isCut = Buffer.byteLength(payload, 'base64') < size;
  out.item({ ...delivery, text: textOf(payload) }, (style) => [
    `${style.strong(String(streamSeq))}  ${subject}  ${style.faint(`delivery ${attempt}, ${needsAck ? OUTCOMES[delivery.state.at] : 'needs no ack'}`)}`,
    ...contentLines(delivery, style),
    ...(isCut ? [style.faint(`  This is the beginning of ${formatBytes(size)}.`)] : []),
  ]);
}

const OUTCOMES: Record<Delivery['state']['at'], string> = {
  open: 'not acked',
  late: 'not acked',
  acked: 'ack sent',
  'double-acked': 'acked',
  naked: 'nak sent',
  termed: 'term sent',
  unanswered: 'the server has not confirmed the ack',
};

function answerOf({ ack, nak, term }: Options): Answer | null {
  if (ack) return { how: 'double-ack' };
  if (nak) return { how: 'nak', delayMs: 0 };
  return term ? { how: 'term', reason: '' } : null;
}
