import { compareVersions } from '#basics/nats/config-field.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import type { Target } from '#features/target/service/target.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';
import { wireConfig } from '../own-config.ts';
import { readStream } from '../read-stream.ts';

/*
 * The server that takes the upload of a replicated stream never clears the mark that the stream's Raft monitor runs
 * (`checkInMonitor` in server/jetstream_cluster.go). Until that server restarts, the stream stalls there when it goes
 * to one replica and back. An upload with one replica sets no mark, so the lab restores that way and then scales up.
 */

/** The first version that reports when a scale-up has ended. */
const SINCE = '2.15.0';
const POLLING = { timeoutMs: 30_000, everyMs: 50 };

type Server = { version: string; cluster?: string };

/**
 * How a restored stream gets its replicas: with the `upload`, or by a `scale-up` after it. `begin-scale-up` leaves the
 * waiting to a caller that restores many streams.
 */
export type Replication = 'upload' | 'scale-up' | 'begin-scale-up';

/**
 * Chooses a scale-up only in the lab, because another login may lack the permission to update a stream, and only while
 * all nodes can take a replica.
 */
export function replicationOn(target: Pick<Target, 'status' | 'hold'>): Replication {
  const { status } = target;
  const isLab = target.hold === undefined;
  return isLab && status.nodes.every((node) => status.state(node).at === 'ready') ? 'scale-up' : 'upload';
}

/**
 * Whether these servers can restore this stream with one replica and scale it up. A stream that copies others is left
 * out, because after a scale-up it often copies nothing for a minute or more.
 */
export function canScaleUp(server: Server | undefined, config: StreamConfig): boolean {
  return !config.mirror && !config.sources?.length && reportsScaleUp(server);
}

/** Whether this is a cluster that reports the end of a scale-up. */
export function reportsScaleUp(server: Server | undefined): boolean {
  return server?.cluster !== undefined && compareVersions(server.version, SINCE) >= 0;
}

/** Asks for the replicas of a stream that was restored with one. The servers fill them afterwards. */
export async function scaleUp({ api }: AccountSession, stream: string, replicas: number): Promise<void> {
  const context = { request: `the restore of ${stream}`, stream };
  await retryDuringElection(null, async () => {
    const { config } = await api.streamInfo(stream, context);
    await api.updateStream(stream, wireConfig({ ...config, num_replicas: replicas }), context);
  });
}

/** Waits until a scale-up has ended. A timeout is no error: the stream works, and the servers go on with it. */
export async function untilScaled(account: AccountSession, stream: string): Promise<void> {
  await pollUntil(
    () => readStream(account, stream).catch(() => null),
    (detail) => detail?.move === null,
    POLLING,
  );
}
