import { compareVersions } from '#basics/nats/config-field.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useServerCount } from '#renderer/state/world.ts';

/**
 * Returns the number of servers, and the oldest nats-server version among them. That version determines which fields
 * the form offers.
 */
export function useServers(): { count: number; version: string | null } {
  const lab = useTopic('lab.snapshot', null);
  const count = useServerCount() ?? 3;
  const versions = (lab?.nodes ?? []).flatMap((node) => node.vitals?.version ?? []);
  return {
    count,
    version: versions.toSorted(compareVersions)[0] ?? lab?.program?.version ?? null,
  };
}
