import { isJetlabError } from '#basics/errors/errors.ts';
import type { OpenLesson } from '../learner-store.ts';
import type { LessonContext } from '../perform/context.ts';
import { mapSubjects } from '../perform/map-subjects.ts';
import { removeDesign } from '../perform/on-design.ts';
import { putMembersBack, untilIdle } from '../perform/on-members.ts';
import { healCluster } from '../perform/on-nodes.ts';
import { gone, hasStream, removeStream, withoutUndo } from '../perform/on-streams.ts';
import { valueNow } from '../require-free.ts';

const BUCKET_MS = 20_000;

export interface PutBackStep {
  text: string;
  run(): Promise<void>;
}

/**
 * Returns the steps that restore the lab after a lesson: stop the lesson's clients, load and faults, start the nodes,
 * and delete what the lesson created. Each step is idempotent.
 */
export function putBackSteps(
  open: Pick<OpenLesson, 'streams' | 'buckets' | 'mappings' | 'design' | 'nodes'>,
  context: LessonContext,
): PutBackStep[] {
  const { streams, buckets, mappings, design, nodes } = open;
  return [
    {
      text: 'Clear faults, stop the load, start all nodes',
      run: async () => {
        await context.listeners.close();
        await context.ackOps.close();
        await untilIdle(context);
        await healCluster(context);
        await clearLoad(streams, context);
      },
    },
    ...(design === undefined
      ? []
      : [{ text: `Stop and remove the design ${design}`, run: () => removeDesign(context.host) }]),
    ...(mappings.length === 0
      ? []
      : [{ text: `Remove the mapping of ${mappings.join(', ')}`, run: () => mapSubjects(context.host, [], mappings) }]),
    ...streams.map((name) => ({ text: `Delete stream ${name}`, run: () => removeStream(name, context) })),
    ...buckets.map((bucket) => ({ text: `Delete bucket ${bucket}`, run: () => removeBucket(bucket, context) })),
    ...(nodes === undefined || isAtSize(nodes, context)
      ? []
      : [{ text: `Go back to ${nodes} nodes`, run: () => putMembersBack(nodes, context) }]),
  ];
}

/** Takes the figures of a load on one of the lesson's streams off the screens. Those of the user's own load stay. */
async function clearLoad(streams: readonly string[], { host }: LessonContext): Promise<void> {
  const load = valueNow(host, 'load.status');
  if (load.at !== 'idle' && streams.includes(load.plan.stream)) await host.call('load.clear', null);
}

function isAtSize(nodes: number, { host }: LessonContext): boolean {
  const isChanging = valueNow(host, 'member.operation')?.state === 'running';
  return !isChanging && valueNow(host, 'lab.snapshot').nodes.length === nodes;
}

async function removeBucket(bucket: string, context: LessonContext): Promise<void> {
  const { host, waiter } = context;
  await withoutUndo(`KV_${bucket}`, host, () =>
    waiter.retry(async () => {
      if (!(await hasStream(`KV_${bucket}`, host))) return;
      try {
        await host.call('kv.removeBucket', { bucket, confirm: bucket });
      } catch (error) {
        if (!isJetlabError(error, 'stream-not-found') && !isJetlabError(error, 'bucket-not-found')) throw error;
      }
    }, BUCKET_MS),
  );
  await gone(`KV_${bucket}`, context);
}
