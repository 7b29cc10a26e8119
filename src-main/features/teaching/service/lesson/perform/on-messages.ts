import { JetlabError } from '#basics/errors/errors.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import { teachingError } from '../../../model/errors.ts';
import type { ActionOf } from '../../../model/lesson/action.ts';
import { draftOf, nanos } from '../../../model/lesson/forms.ts';
import { nodeMeant } from '../../../model/lesson/read-facts.ts';
import type { Value } from '../../../model/lesson/reading.ts';
import type { LessonContext, Performers } from './context.ts';
import { mapSubjects } from './map-subjects.ts';
import { notOwned, owned } from './on-streams.ts';

const LOAD_MS = 15_000;
const PROPAGATION_TIMEOUT_MS = 5_000;

/** Actions that publish, subscribe, and write keys. */
export const onMessages = {
  publish: async (action, { host, waiter }) => {
    const { subject, count } = action;
    for (let n = 1; n <= count; n += 1) {
      waiter.throwIfLeft();
      const draft = draftOf(action, n);
      // Retry a publish that is refused because no stream listens yet: a server learns of a new stream shortly after
      // its creation, possibly later than Jetlab's list of streams does.
      const isEarly = (sent: PublishResult): boolean =>
        sent.at === 'refused' && ['no-stream-listens', 'no-leader'].includes(sent.error.code) && !action.refused;
      const until = performance.now() + PROPAGATION_TIMEOUT_MS;
      let result = await host.call('publish.send', draft);
      while (isEarly(result) && performance.now() < until) {
        await waiter.pass(250);
        result = await host.call('publish.send', draft);
      }
      const isRefused = result.at === 'refused' || result.at === 'indeterminate';
      if (isRefused === action.refused) continue;
      const reason =
        result.at === 'refused'
          ? result.error.message
          : result.at === 'indeterminate'
            ? result.reason
            : 'the server did not refuse it';
      throw teachingError('lesson-action', { action: `Publish to ${subject}`, reason: reason.replace(/\.$/, '') });
    }
  },
  listen: (action, { listeners, waiter }) => listeners.listen(action, waiter),
  silence: (_, { listeners }) => listeners.close(),
  'subject.map': async ({ subject, to }, context) => {
    if (!context.owns.mappings.includes(subject)) throw notOwned(subject);
    await mapSubjects(context.host, [{ subject, to }], []);
  },
  'load.start': async (action, context) => {
    await stopLoad(context);
    const node = action.node === undefined ? null : nodeMeant(action.node, context.facts());
    const stream = owned(action.stream, context);
    await context.host.call('load.start', {
      stream,
      subjects: action.subjects,
      rate: action.rate,
      size: action.size,
      ...(node === null ? {} : { node }),
    });
    const acks = (): number => (loadOf(context) === 'running' ? ackedOf(context) : 0);
    await context.waiter.until('The first acks of the load', () => acks() > 0, LOAD_MS);
  },
  'load.stop': (_, context) => stopLoad(context),
  'bucket.create': async ({ bucket, history, replicas, ttl = 0 }, context) => {
    const isThere = context.facts().buckets.some((candidate) => candidate.config.bucket === bucket);
    const draft = { bucket: owned(bucket, context), history, replicas, ttl: nanos(ttl) };
    if (!isThere) await context.host.call('kv.createBucket', draft);
    const listed = (): boolean =>
      context.facts().buckets.some((candidate) => candidate.config.bucket === bucket && candidate.leader !== null);
    await context.waiter.until(`The election of a leader for ${bucket}`, listed, LOAD_MS);
  },
  'key.put': async (action, context) => {
    const { key, only, value } = action;
    const bucket = owned(action.bucket, context);
    const expect = expected(only, context.facts().values);
    const put = context.host.call('kv.put', { bucket, key, value: Buffer.from(value).toString('base64'), expect });
    await expectRefusal(put, action.refused, `Write ${key}`, 'revision-conflict');
  },
  'key.delete': async ({ bucket, key }, context) => {
    await context.host.call('kv.delete', { bucket: owned(bucket, context), key, expect: { at: 'any' } });
  },
} satisfies Partial<Performers>;

export async function stopLoad(context: LessonContext): Promise<void> {
  if (loadOf(context) === 'idle' || loadOf(context) === 'ended') return;
  await context.host.call('load.stop', null);
  await context.waiter.until('The end of the load', () => loadOf(context) === 'ended', LOAD_MS);
}

function loadOf({ facts }: LessonContext): string {
  return facts().load.at;
}

function ackedOf({ facts }: LessonContext): number {
  const { load } = facts();
  return load.at === 'idle' ? 0 : load.figures.acked;
}

async function expectRefusal(work: Promise<unknown>, wanted: boolean, action: string, code: string): Promise<void> {
  try {
    await work;
  } catch (error) {
    if (wanted && error instanceof JetlabError && error.code === code) return;
    throw error;
  }
  if (wanted) throw teachingError('lesson-action', { action, reason: 'the server did not refuse it' });
}

/**
 * Converts `only` of a `key.put` action to the condition of the write. Throws if the named revision was never measured,
 * rather than overwrite the key.
 */
function expected(only: ActionOf<'key.put'>['only'], values: ReadonlyMap<string, Value>) {
  if (only === undefined) return { at: 'any' as const };
  if (only === 'absent') return { at: 'absent' as const };
  const revision = values.get(only.revision);
  if (typeof revision === 'number') return { at: 'revision' as const, revision };
  throw teachingError('lesson-action', { action: only.revision, reason: 'the lesson has not measured the revision' });
}
