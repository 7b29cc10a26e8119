import type { Limits } from '../limits/model/limits.ts';
import type { ConfMap } from './conf-text.ts';
import type { ServerConfig } from './server-config.ts';

/**
 * Returns the JetStream limits of the account LAB for one server's configuration. An edge gets no limits, because it
 * has its own JetStream.
 *
 * In a lab of one node, the account's storage or memory limit is left out if it exceeds half of the server's own limit.
 * A standalone server reserves both the account's limit and the size of the account's streams, and refuses the account
 * if the sum exceeds the server's limit.
 */
export function accountLimitsOn({ access, cluster, joined, limits: store }: ServerConfig): Limits {
  if (joined?.leafDials !== undefined) return {};
  const limits = { ...access?.limits?.values };
  if (cluster === null && (limits.max_storage ?? 0) > store.maxFileStore / 2) delete limits.max_storage;
  if (cluster === null && (limits.max_memory ?? 0) > store.maxMemoryStore / 2) delete limits.max_memory;
  return limits;
}

/**
 * Returns the value of an account's `jetstream` field in the server configuration: the limits, or `enabled` if none is
 * set.
 */
export function accountJetStream(limits: Limits): ConfMap | 'enabled' {
  const map = withoutUnset({
    max_bytes_required: limits.max_bytes_required,
    max_streams: limits.max_streams,
    max_consumers: limits.max_consumers,
    max_ack_pending: limits.max_ack_pending,
    max_file: limits.max_storage,
    max_memory: limits.max_memory,
    disk_max_stream_bytes: limits.storage_max_stream_bytes,
    memory_max_stream_bytes: limits.memory_max_stream_bytes,
  });
  return Object.keys(map).length === 0 ? 'enabled' : map;
}

/** The JetStream limits in the JWT of an account. -1 is no limit. */
export function jwtJetStream(limits: Limits): ConfMap {
  return withoutUnset({
    mem_storage: limits.max_memory ?? -1,
    disk_storage: limits.max_storage ?? -1,
    streams: limits.max_streams ?? -1,
    consumer: limits.max_consumers ?? -1,
    max_ack_pending: limits.max_ack_pending,
    disk_max_stream_bytes: limits.storage_max_stream_bytes,
    mem_max_stream_bytes: limits.memory_max_stream_bytes,
    max_bytes_required: limits.max_bytes_required,
  });
}

/**
 * Returns the server-wide limits, grouped by where they go in the configuration: at the top level, or in the
 * `jetstream` block.
 */
export function serverLimits({ access }: ServerConfig): { top: ConfMap; jetstream: ConfMap } {
  const { max_payload, sync_interval: sync } = access?.limits?.values ?? {};
  return {
    top: withoutUnset({ max_payload }),
    jetstream: withoutUnset({ sync_interval: typeof sync === 'number' ? `${sync}ms` : sync }),
  };
}

function withoutUnset(map: Record<string, ConfMap[string] | undefined>): ConfMap {
  return Object.fromEntries(Object.entries(map).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])));
}
