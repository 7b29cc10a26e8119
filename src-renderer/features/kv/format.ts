import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import type { KeyState } from '#features/kv/model/key-state.ts';
import type { KvBucketSummary } from '#features/kv/model/kv-bucket.ts';
import type { KvReadSource } from '#features/kv/model/kv-entry.ts';

export const operationLabels: Record<KeyState, string> = {
  put: 'Put',
  delete: 'Del',
  purge: 'Purge',
  expired: 'Expired',
  gone: 'Gone',
};

export const stateLabels: Record<KeyState, string> = {
  put: 'live',
  delete: 'deleted',
  purge: 'purged',
  expired: 'expired',
  gone: 'gone',
};

export function formatTtl(nanos: number): string {
  return nanos === 0 ? 'none' : formatDuration(nanosFromWire(nanos));
}

/** Describes the replicas of a bucket, such as "3, all up to date" or "3, no leader". */
export function describeReplica(bucket: KvBucketSummary, current: number | null): string {
  const { replicas } = bucket.config;
  if (bucket.leader === null) return `${replicas}, no leader`;
  if (current === null || current >= replicas) return `${replicas}, all up to date`;
  return `${replicas}, ${current} up to date`;
}

/** Describes which server answered a read, and whether its value may be out of date. */
export function describeSource(source: KvReadSource): { short: string; long: string; isBehindPossible: boolean } {
  const { via, node, leader, because } = source;
  if (via === 'leader') {
    const long = `The leader answered, so this is the newest value.${because === undefined ? '' : ` Jetlab asked the leader because ${because}.`}`;
    return { short: `from the leader${node === null ? '' : `, ${node}`}`, long, isBehindPossible: false };
  }
  if (node === null) {
    const long = 'One of the replicas answered. This value may be slightly out of date.';
    return { short: 'direct', long, isBehindPossible: true };
  }
  if (leader === null) {
    const long = `The bucket has no leader. ${node} answered, and its value may be out of date.`;
    return { short: `from ${node}, no leader`, long, isBehindPossible: true };
  }
  if (node === leader) {
    const long = `${node} answered. It is the leader, so this is the newest value.`;
    return { short: `from ${node}, leader`, long, isBehindPossible: false };
  }
  const long = `${node} answered. It is a follower, so this value may be slightly older than on the leader, ${leader}.`;
  return { short: `from ${node}, follower`, long, isBehindPossible: true };
}
