import { compareVersions } from '#basics/nats/config-field.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { AccountLimits } from '#broker/cluster/limits/model/account-limits.ts';
import type { StreamIntentId, StreamCheckContext } from '#features/config/model/stream/index.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';

/**
 * Returns the version of the cluster's oldest server, which determines the available fields; `null` while no version is
 * known.
 */
export function oldestVersion(lab: LabSnapshot | undefined): string | null {
  const versions = (lab?.nodes ?? []).flatMap((node) => node.vitals?.version ?? []);
  return versions.toSorted(compareVersions)[0] ?? lab?.program?.version ?? null;
}

/**
 * Collects what a stream configuration is validated against: this cluster's servers, free space, version and existing
 * streams.
 *
 * @param servers from `useServerCount`
 * @param account from `useAccountLimits`
 */
export function checkContextOf(
  lab: LabSnapshot | undefined,
  streams: readonly StreamSummary[] | undefined,
  intent: string | null,
  servers: number | null,
  account: AccountLimits | undefined,
): StreamCheckContext {
  const free = (lab?.nodes ?? []).map((node) => node.vitals?.free);
  return {
    servers: servers ?? 3,
    // Include the free space only if every node reports it. It is not known for a node that is down.
    ...(free.length > 0 && free.every((item) => item !== undefined) ? { free } : {}),
    account,
    existing: streams ?? [],
    version: oldestVersion(lab),
    intent: intent as StreamIntentId | null,
  };
}
