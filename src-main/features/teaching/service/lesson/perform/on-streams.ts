import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import type { Host } from '#features/contracts.ts';
import { teachingError } from '../../../model/errors.ts';
import { consumerConfigOf, streamConfigOf } from '../../../model/lesson/forms.ts';
import type { LessonContext, Performers } from './context.ts';

const LEADER_MS = 20_000;
const PAUSE_MS = 60 * 60_000;

/**
 * The actions of a lesson on streams and consumers. An action that creates a stream or consumer leaves an existing one
 * unchanged.
 */
export const onStreams = {
  'stream.create': async (action, context) => {
    const name = owned(action.stream, context);
    if (await hasStream(name, context.host)) return;
    await context.host.call('stream.create', streamConfigOf(action));
    await context.waiter.until(
      `The election of a leader for ${name}`,
      () => leaderOf(name, context) !== null,
      LEADER_MS,
    );
  },
  'copy.create': async ({ stream, region, copy }, context) => {
    if (context.facts().copies.some((candidate) => candidate.copy === copy)) return;
    await context.host.call('recovery.protect', { stream: owned(stream, context), region, name: owned(copy, context) });
  },
  'copy.takeOver': async ({ copy }, context) => {
    if (context.facts().copies.some((candidate) => candidate.copy === copy && candidate.at === 'in-use')) return;
    await context.host.call('recovery.takeOver', { copy: owned(copy, context), rescue: true });
  },
  'copy.bringOver': async ({ copy }, context) => {
    await context.host.call('recovery.bringOver', { copy: owned(copy, context) });
  },
  'stream.scale': async ({ stream, replicas }, context) => {
    const { config } = await context.host.call('stream.get', { name: owned(stream, context) });
    if (config.num_replicas === replicas) return;
    await context.host.call('stream.update', { config: { ...config, num_replicas: replicas }, revision: null });
  },
  'stream.remove': (action, context) => removeStream(owned(action.stream, context), context),
  'stream.purge': async ({ stream }, { host, owns }) => {
    if (!owns.streams.includes(stream)) return;
    const { snapshot } = await host.call('stream.purge', { name: stream, confirm: stream, purge: {} });
    if (snapshot !== null) await host.call('snapshot.forget', { id: snapshot });
  },
  'consumer.create': async (action, context) => {
    const { consumer } = action;
    const stream = owned(action.stream, context);
    const there = context
      .facts()
      .consumers.some((candidate) => candidate.stream === stream && candidate.name === consumer);
    if (there) return;
    await context.host.call('consumer.create', { stream, config: consumerConfigOf(action, context.facts().values) });
  },
  'consumer.remove': async ({ stream, consumer }, context) => {
    await context.ackOps.close();
    const { host } = context;
    await host.call('consumer.remove', { stream: owned(stream, context), name: consumer, confirm: consumer });
  },
  'consumer.pause': async ({ stream, consumer }, context) => {
    const until = new Date(Date.now() + PAUSE_MS).toISOString();
    await context.host.call('consumer.pause', { stream: owned(stream, context), name: consumer, until });
  },
  'consumer.resume': async ({ stream, consumer }, context) => {
    await context.host.call('consumer.resume', { stream: owned(stream, context), name: consumer });
  },
  pull: async (action, context) => {
    const { stream, consumer, answer } = action;
    const deliveries = await context.ackOps.pull({ ...action, stream: owned(stream, context) }, context.waiter);
    if (answer !== 'none') {
      await context.ackOps.answer(stream, consumer, deliveries, answerOf(answer, action.delay));
    }
  },
  answer: async ({ stream, consumer, answer, delay }, context) => {
    if (answer === 'none') return;
    const open = await context.ackOps.unanswered(owned(stream, context), consumer);
    await context.ackOps.answer(stream, consumer, open, answerOf(answer, delay));
  },
} satisfies Partial<Performers>;

/**
 * Asks the servers whether a stream exists. The list from the last poll can miss a stream that was just created or
 * deleted, so that list is used only if the servers do not answer.
 */
export async function hasStream(name: string, host: Host): Promise<boolean> {
  try {
    await host.call('stream.get', { name });
    return true;
  } catch (error) {
    if (isJetlabError(error, 'stream-not-found')) return false;
    return (await host.call('stream.configs', null)).some((stream) => stream.name === name);
  }
}

/** Deletes a stream without an undo. Resolves when no node has it any more. */
export async function removeStream(name: string, context: LessonContext): Promise<void> {
  const { host, waiter } = context;
  await withoutUndo(name, host, () =>
    waiter.retry(async () => {
      if (!(await hasStream(name, host))) return;
      try {
        await host.call('stream.remove', { name, confirm: name });
      } catch (error) {
        if (!isJetlabError(error, 'stream-not-found')) throw error;
      }
    }, LEADER_MS),
  );
  await gone(name, context);
}

/**
 * Runs `work`, and then deletes the undo snapshots that `work` took of the stream. Even a deletion that times out
 * leaves a snapshot.
 */
export async function withoutUndo(stream: string, host: Host, work: () => Promise<void>): Promise<void> {
  const before = snapshotsOf(stream, host);
  await work();
  const made = snapshotsOf(stream, host).filter((id) => !before.includes(id));
  for (const id of made) await host.call('snapshot.forget', { id });
}

function snapshotsOf(stream: string, host: Host): string[] {
  let ids: string[] = [];
  const stop = host.watch('snapshot.list', null, ({ snapshots }) => {
    ids = snapshots.filter((snapshot) => snapshot.stream === stream).map(({ id }) => id);
  });
  stop();
  return ids;
}

/** Resolves when no node reports the stream any more. */
export async function gone(name: string, { host, waiter }: LessonContext): Promise<void> {
  await waiter.retry(async () => {
    const configs = await host.call('stream.configs', null);
    if (configs.some((stream) => stream.name === name)) {
      throw teachingError('lesson-action', { action: `Delete ${name}`, reason: 'a node still has the stream' });
    }
  }, LEADER_MS);
}

/**
 * Returns the name if the lesson declares it, and throws otherwise. Parsing already refuses lessons that use other
 * names.
 */
export function owned(name: string, { owns }: Pick<LessonContext, 'owns'>): string {
  if ([...owns.streams, ...owns.buckets].includes(name)) return name;
  throw notOwned(name);
}

export function notOwned(name: string): JetlabError {
  return teachingError('lesson-action', { action: name, reason: 'the lesson does not list it under changes' });
}

function leaderOf(name: string, { facts }: LessonContext): string | null {
  return facts().groups.find(({ id }) => id === `stream/${name}`)?.leader ?? null;
}

function answerOf(how: 'ack' | 'double-ack' | 'nak' | 'progress' | 'term', delayMs = 0) {
  if (how === 'nak') return { how, delayMs };
  return how === 'term' ? { how, reason: 'by the lesson' } : { how };
}
