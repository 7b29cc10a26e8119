import type { AccountSession } from '#platform/nats/account-session.ts';
import { snapshotsMemory } from '../../model/snapshots-memory.ts';
import type { StreamDetail } from '../../model/stream.ts';

/** Whether the server that leads the stream can take a snapshot of it. */
export function takesSnapshot(
  account: AccountSession,
  { config, cluster }: Pick<StreamDetail, 'config' | 'cluster'>,
): boolean {
  if (config.storage !== 'memory') return true;
  const leader = cluster.leader === null ? null : account.liveOn(cluster.leader);
  const version = (leader ?? account.pick('the version of the servers')).info?.version;
  return version !== undefined && snapshotsMemory(version);
}
