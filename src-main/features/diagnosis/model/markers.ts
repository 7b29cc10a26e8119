import { COMPACT_RISK, SOURCE_RISK } from '#basics/nats/full-bucket.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { KeyCounts } from '#features/kv/model/key-counts.ts';
import { kvBucketOf } from '#features/kv/model/kv-key.ts';
import type { Remedy } from './finding.ts';
import { action, advice, command } from './format.ts';

/** The id of the window action that removes a KV bucket's delete markers. */
export const COMPACT_ACTION = 'kv.compact';

/** Describes how much of a KV bucket consists of delete markers: "77 of 79 messages are markers of deleted keys". */
export function describeMarkers({ markers }: KeyCounts, messages: number): string {
  const are = markers === 1 ? 'is the marker of a deleted key' : 'are markers of deleted keys';
  return `${formatCount(markers)} of ${formatCountOf(messages, 'message')} ${are}`;
}

/**
 * Returns the remedy that frees space in a key-value bucket by removing the markers of deleted keys. Empty if the
 * stream is not such a bucket, does not allow purging, or has no markers. A bucket with sources gets a warning instead.
 *
 * @param counts `null` if the keys were not counted
 */
export function compactRemedies(config: StreamConfig, counts: KeyCounts | null): Remedy[] {
  const bucket = kvBucketOf(config.name);
  const isRefused = config.deny_purge === true || config.sealed === true || config.mirror != null;
  if (bucket === null || isRefused || counts?.markers === 0) return [];
  if (config.sources?.length) return [advice(`Keep the markers of its deleted keys. ${SOURCE_RISK}`)];
  const text = `Remove the markers and old revisions of deleted keys${counts === null ? ', if it has any' : ''}. Keys with a value stay. ${COMPACT_RISK}. So let them catch up first`;
  return [action(COMPACT_ACTION, { bucket }, command(text, 'kv', 'compact', bucket, '--confirm', bucket))];
}
