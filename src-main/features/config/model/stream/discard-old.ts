import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';

/**
 * Returns a warning about what later writes will delete if an update switches `discard` from `new` to `old`. Returns
 * `null` for any other update, and for a stream without `max_msgs` and `max_bytes`. A bucket gets the warning even
 * without a limit, because a user who sets one later expects the bucket to refuse writes.
 */
export function discardOldWarning(before: StreamConfig, after: StreamConfig): string | null {
  if (before.discard !== 'new' || after.discard === 'new') return null;
  if (isBucketStream(after.name)) {
    const lost = after.name.startsWith('KV_') ? 'keys, also those with a value' : 'objects, or parts of them';
    return `When the bucket is full, a write then deletes its oldest ${lost}.`;
  }
  const isLimited = (after.max_msgs ?? 0) > 0 || (after.max_bytes ?? 0) > 0;
  return isLimited ? 'When the stream is full, a publish then deletes its oldest messages.' : null;
}
