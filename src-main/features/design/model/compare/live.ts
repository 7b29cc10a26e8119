import type { PlannedMapping, PlannedRole } from '#broker/cluster/access/model/roles.ts';
import type { StreamContent } from '#features/config/model/stream/permanent-changes.ts';
import type { PlannedConsumer, PlannedStream } from '../document.ts';

/** The streams, consumers, mappings and roles that the cluster has now, in the structure that a design uses. */
export interface LiveAssets {
  streams: readonly (PlannedStream & { name: string })[];
  consumers: readonly PlannedConsumer[];
  mappings: readonly PlannedMapping[];
  roles: readonly PlannedRole[];
  /** Names of the streams that did not answer. Their configuration is unknown. */
  silent: readonly string[];
  /** Number of messages in each stream, if known. */
  messages: Readonly<Record<string, number>>;
  /** What each stream holds, if known. */
  contents?: Readonly<Record<string, StreamContent>>;
}

/**
 * Returns a configuration without the metadata that the server adds. An explicit `metadata: null` means that there must
 * be no metadata, so the field is not dropped in that case.
 */
export function withoutServerFields<T extends object>(config: T): T {
  const { metadata, ...rest } = config as T & { metadata?: Record<string, string> | null };
  const own = Object.entries(metadata ?? {}).filter(([key]) => !key.startsWith('_nats.'));
  return (own.length === 0 && metadata !== null ? rest : { ...rest, metadata: Object.fromEntries(own) }) as T;
}
