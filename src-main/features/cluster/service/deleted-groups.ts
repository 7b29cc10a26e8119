import type { RaftGroup } from '#domain/lab/raft.ts';
import { streamNames } from '#features/stream/service/stream-names.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/**
 * Finds the streams and consumers that were deleted while all their members were down. Jetlab remembers such a group
 * from its last report, and only the meta leader knows that it is gone. Sends no request unless there is such a group.
 * A request that fails proves no deletion.
 */
export async function findDeletedGroups(account: AccountSession, groups: readonly RaftGroup[]): Promise<RaftGroup[]> {
  const hasMetaLeader = groups.some(({ kind, leader }) => kind === 'meta' && leader !== null);
  const offline = groups.filter(({ members }) => members.every(({ role }) => role === 'offline'));
  if (!hasMetaLeader || offline.length === 0) return [];
  const streams = await streamNames(account).catch(() => null);
  if (streams === null) return [];
  const deleted: RaftGroup[] = [];
  for (const [stream, own] of Map.groupBy(offline, (group) => group.stream ?? '')) {
    if (!streams.includes(stream)) deleted.push(...own);
    else if (own.some(({ kind }) => kind === 'consumer')) {
      const consumers = await consumerNames(account, stream);
      deleted.push(...own.filter(({ consumer }) => consumer !== null && consumers?.includes(consumer) === false));
    }
  }
  return deleted;
}

/** The consumers of a stream; `null` if the meta leader does not answer, or does not list all of them at once. */
async function consumerNames({ api }: AccountSession, stream: string): Promise<string[] | null> {
  const page = await api.consumerNames(stream, { request: `the consumers of ${stream}` }).catch(() => null);
  const names = page?.consumers ?? [];
  return names.length === page?.total ? names : null;
}
