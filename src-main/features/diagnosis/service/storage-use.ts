import type { StreamDetail } from '#features/stream/model/stream.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import { accountFacts } from '#features/target/service/account-facts.ts';
import { findStreams } from '#features/target/service/find-streams.ts';
import type { PublishCase } from '../model/publish/case.ts';
import { NEAR, type StorageUse } from '../model/storage-full.ts';
import { optional } from './servers.ts';
import type { Sources } from './sources.ts';

const MAX_NAMED = 3;

/** Reads how full the account of a stream is, and the server of its leader. */
export async function readStorageUse(
  sources: Pick<Sources, 'target'>,
  { config, cluster }: StreamDetail,
): Promise<StorageUse> {
  const kind = config.storage ?? 'file';
  const [quotas, server] = await Promise.all([
    optional(accountFacts(sources.target.run.account).then(quotasOf), null),
    optional(storeOf(sources, cluster.leader, kind), null),
  ]);
  const account = quotas?.[kind] ?? null;
  if (account === null || account.used < (account.most ?? Infinity) * NEAR) return { account, server };
  return { account, server, largest: await optional(largestBeside(sources, config), null) };
}

/** Lists the other streams that use most of the same kind of storage. */
async function largestBeside({ target }: Pick<Sources, 'target'>, own: StreamDetail['config']) {
  const { infos } = await findStreams(target.run.account);
  return infos
    .map((info) => streamDetail(info))
    .filter(({ config, state }) => config.name !== own.name && config.storage === own.storage && state.bytes > 0)
    .map(({ config, state }) => ({ name: config.name, bytes: state.bytes, replicas: config.num_replicas ?? 1 }))
    .toSorted((a, b) => b.bytes * b.replicas - a.bytes * a.replicas)
    .slice(0, MAX_NAMED);
}

/** The storage limits of an account; `null` with tiers, which have a limit for each number of replicas. */
export function quotasOf({ tiers, storage, memory }: Awaited<ReturnType<typeof accountFacts>>): PublishCase['account'] {
  return Object.keys(tiers).length > 0 ? null : { file: storage, memory };
}

/**
 * Returns a server's storage usage and limit in bytes; `null` if Jetlab has neither its monitoring port nor the system
 * account.
 */
export async function storeOf(
  { target }: Pick<Sources, 'target'>,
  node: string | null,
  storage: 'file' | 'memory',
): Promise<StorageUse['server']> {
  const monitor = node === null ? null : target.run.monitorOf(node);
  const jsz = await monitor?.jsz('summary').catch(() => null);
  if (node === null || !jsz?.config) return null;
  const { config, storage: stored, memory } = jsz;
  return storage === 'file'
    ? { node, used: stored, most: config.max_storage }
    : { node, used: memory, most: config.max_memory };
}
