import { pollUntil } from '#basics/node/wait/index.ts';
import { projectError } from '../../model/errors.ts';
import { LEADERS_WAIT, type SetUpContext } from './context.ts';
import { projectStreams } from './project-streams.ts';

/**
 * Records a failure for each stream of the project that runs with one replica although it is configured with more.
 * Comparing configurations does not show this. With nats-server 2.15.1 it happens to a stream that was restored with
 * three replicas, as in a resize, and then scaled to one and back. Such a stream stores nothing until its node
 * restarts.
 */
export async function checkReplicas(context: SetUpContext): Promise<void> {
  const { run } = context;
  if (run.mode === 'preview') return;
  await Promise.all(
    projectStreams(context).map(async ({ stream, source }) => {
      // Right after its replica count has changed, a stream can briefly have no leader, so that its state is `unknown`.
      // Keep polling such a stream, because it may still turn out to lack its replicas.
      const isDecided = (found: Replication): boolean =>
        found.at === 'replicated' || (found.at === 'unknown' && !isScaled(context, stream));
      const found = await pollUntil(() => readReplication(context, stream), isDecided, LEADERS_WAIT);
      if (found.at === 'alone') run.fail(source, projectError('set-up-not-replicated', { stream, ...found }));
      else if (!isDecided(found)) run.fail(source, projectError('set-up-replicas-unchecked', { stream }));
    }),
  );
}

/**
 * Whether a stream has its replicas. `alone` means that it runs with one replica, although it is configured with more.
 * A replica that is still catching up counts as present.
 */
type Replication = { at: 'replicated' | 'unknown' } | { at: 'alone'; node: string; replicas: number };

async function readReplication({ host }: SetUpContext, name: string): Promise<Replication> {
  // Ignore the error: the other steps report a stream that is missing or has no leader.
  const stream = await host.call('stream.get', { name }).catch(() => null);
  if (stream === null || stream.cluster.leader === null) return { at: 'unknown' };
  const { config, cluster } = stream;
  const replicas = config.num_replicas ?? 1;
  const isAlone = replicas > 1 && cluster.replicas.length === 0;
  return isAlone ? { at: 'alone', node: stream.cluster.leader, replicas } : { at: 'replicated' };
}

/** Whether this set-up has changed the replicas of the stream, or of the bucket that it stores. */
function isScaled({ run }: SetUpContext, stream: string): boolean {
  return run.result.applied.some(
    ({ name, fields }) =>
      [name, `KV_${name}`, `OBJ_${name}`].includes(stream) && fields.some(({ field }) => field.endsWith('replicas')),
  );
}
