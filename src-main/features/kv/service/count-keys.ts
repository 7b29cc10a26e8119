import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { readWhole } from '#features/bucket/service/read-whole.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { KeyCounts } from '../model/key-counts.ts';
import { kvDraftOf, renamedKeyPrefix } from '../model/kv-config.ts';
import { bucketInfoOf, type BucketInfo } from './bucket-info.ts';
import { operationOf } from './kv-message.ts';

const TIMEOUT_MS = 2_000;

/**
 * Counts the keys that have a value, and the deleted keys. The server counts both as subjects, so this reads the
 * headers of each key's newest message.
 *
 * @returns `null` if the read is refused or takes more than two seconds
 */
export async function countKeys(account: AccountSession, bucket: BucketInfo): Promise<KeyCounts | null> {
  const counts = await countWithTtls(account, bucket);
  return counts && { keys: counts.keys, markers: counts.markers };
}

async function countWithTtls(account: AccountSession, { stream, prefix }: BucketInfo): Promise<KeyCounts | null> {
  // Count with a map, because a key that is written during the read arrives twice.
  const states = new Map<string, 'marker' | 'value' | 'expiring'>();
  try {
    await readWhole(
      { account: () => account, stream, filter: `${prefix}>`, from: 'last-per-subject', headersOnly: true },
      ({ subject, headers }) => {
        const hasTtl = !['', 'never'].includes(headerValue(headers, 'Nats-TTL') ?? '');
        states.set(subject, operationOf(headers) === 'put' ? (hasTtl ? 'expiring' : 'value') : 'marker');
      },
      { signal: AbortSignal.timeout(TIMEOUT_MS), giveUpMs: 0 },
    );
  } catch {
    return null;
  }
  const counts = { marker: 0, value: 0, expiring: 0 };
  for (const state of states.values()) counts[state] += 1;
  return { keys: counts.value + counts.expiring, markers: counts.marker, expiring: counts.expiring };
}

/**
 * Like `countKeys`, but takes a stream configuration, and also counts the keys that have their own TTL. Returns `null`
 * for a stream that is not a key-value bucket.
 */
export async function countKeysOfStream(account: AccountSession, config: StreamConfig): Promise<KeyCounts | null> {
  const bucket = kvDraftOf(config);
  return bucket && countWithTtls(account, bucketInfoOf(bucket, renamedKeyPrefix(config)));
}
