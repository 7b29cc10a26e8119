import { natsError } from '#basics/errors/nats-errors.ts';
import type { PlaygroundState } from '#features/consumer/model/playground.ts';
import type { Host } from '#features/contracts.ts';
import { newKvDraft } from '#features/kv/model/kv-config.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import type { PublishRunStatus } from '#features/message/model/publish.ts';
import { whenTopic } from '#platform/protocol/when-topic.ts';
import { untilLed } from '../until-led.ts';
import type { WorkTracker } from '../work-tracker.ts';
import type { ReadyMadeFile } from './ready-made-file.ts';

const PUBLISH_TIMEOUT_MS = 60_000;
const DELIVERY_TIMEOUT_MS = 20_000;
/** Limit for one request to a consumer. */
const PULL_MS = 10_000;

/**
 * Creates the content of a ready-made state, with the same commands that a user would use. The lab must be empty and
 * running.
 */
export async function makeState(
  host: Host,
  file: ReadyMadeFile,
  work: Pick<WorkTracker, 'step' | 'more'>,
): Promise<void> {
  const steps = [
    ...file.streams.map((config) => () => host.call('stream.create', config)),
    ...(file.dead_letters ? [() => makeDeadLetters(host, file.dead_letters)] : []),
    ...file.buckets.map((bucket) => () => makeBucket(host, bucket)),
    ...file.consumers.map((consumer) => () => host.call('consumer.create', consumer)),
    ...file.messages.map((message) => () => publishAll(host, message)),
    ...file.deliveries.map((delivery) => () => deliver(host, delivery)),
  ];
  await untilLed(host, []);
  work.step('making', steps.length);
  for (const step of steps) {
    await step();
    work.more(1);
  }
}

async function makeDeadLetters(host: Host, wanted: ReadyMadeFile['dead_letters']): Promise<void> {
  if (!wanted) return;
  await host.call('deadLetters.create', { name: wanted.stream, replicas: wanted.replicas, maxAge: 0 });
}

async function makeBucket(host: Host, { keys, ...draft }: ReadyMadeFile['buckets'][number]): Promise<void> {
  await host.call('kv.createBucket', newKvDraft(draft));
  for (const [key, values] of Object.entries(keys)) {
    for (const value of values) {
      const at = { bucket: draft.bucket, key, expect: { at: 'any' as const } };
      if (value === null) await host.call('kv.delete', at);
      else await host.call('kv.put', { ...at, value: Buffer.from(value).toString('base64') });
    }
  }
}

async function publishAll(host: Host, options: ReadyMadeFile['messages'][number]): Promise<void> {
  const draft = { ...EMPTY_DRAFT, subject: options.subject, body: options.text };
  let before: PublishRunStatus | undefined;
  host.watch('publish.run', null, (status) => (before ??= status))();
  await host.call('publish.start', { draft, count: options.count, rate: null });
  const ended = await whenTopic(
    host,
    'publish.run',
    null,
    PUBLISH_TIMEOUT_MS,
    `${options.count} messages on ${options.subject}`,
    (status) => status.at === 'ended' && !isSameRun(status, before),
  );
  if (ended.at === 'idle' || ended.acked === options.count) return;
  const [error] = ended.errors;
  const reason = error?.text ?? `${ended.acked} of ${options.count} messages were acked`;
  throw natsError('invalid-config', { field: options.subject, reason });
}

function isSameRun(status: PublishRunStatus, before: PublishRunStatus | undefined): boolean {
  return status.at !== 'idle' && before !== undefined && before.at !== 'idle' && status.startedAt === before.startedAt;
}

/** Pulls messages from a consumer, and gives each one the reply that `options.answer` names, such as an ack. */
async function deliver(host: Host, options: ReadyMadeFile['deliveries'][number]): Promise<void> {
  const { id } = await host.call('playground.open', { stream: options.stream, consumer: options.consumer });
  try {
    await host.call('playground.pull', { id, count: options.take, expiresMs: PULL_MS, group: null });
    const came = (state: PlaygroundState) => state.deliveries.length >= options.take;
    const what = `${options.take} messages from ${options.consumer}`;
    const { deliveries } = await whenTopic(host, 'playground.state', { id }, DELIVERY_TIMEOUT_MS, what, came);
    for (const { id: delivery } of deliveries.toReversed()) {
      if (options.answer === 'nothing') continue;
      await host.call('playground.answer', { id, delivery, answer: answerOf(options) });
    }
  } finally {
    await host.call('playground.close', { id });
  }
}

function answerOf({ answer, reason }: ReadyMadeFile['deliveries'][number]) {
  if (answer === 'term') return { how: 'term' as const, reason };
  return answer === 'nak' ? { how: 'nak' as const, delayMs: 0 } : { how: 'double-ack' as const };
}
