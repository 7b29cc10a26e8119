import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { withStreamDefaults } from './defaults.ts';

/** The traffic: messages per second, and the size of a message with its headers. */
export interface Traffic {
  rate: number;
  size: number;
  /** Average size of a subject in bytes. */
  subjectBytes?: number;
}

export interface StreamEstimate {
  /** The daily growth of one replica. */
  bytesPerDay: number;
  messagesPerDay: number;
  /**
   * `messages` and `bytes` are the size of one replica once the stream has reached its limit; `null` if no limit ends
   * its growth.
   */
  messages: number | null;
  bytes: number | null;
  /** The size of the full stream on all replicas together. */
  bytesOnAll: number | null;
  /** Seconds until the first limit takes effect; `null` if none does. */
  fullAfter: number | null;
  /** The limit that takes effect first. */
  limit: 'max_age' | 'max_bytes' | 'max_msgs' | null;
  /**
   * Seconds until the stream has used up the free storage; `null` if a limit takes effect first, if the storage never
   * fills up, or if the time is unknown.
   */
  storeFullAfter: number | null;
  /** What happens when the stream is full. */
  whenFull: 'oldest-go' | 'new-refused' | 'grows';
}

/** The bytes that the file store adds to each message: its length, sequence, time, subject length and checksum. */
const RECORD_BYTES = 4 + 8 + 8 + 2 + 8;

/**
 * The size of a stream at a constant rate. Ignores compression and consumers that delete messages, so the result is a
 * maximum.
 *
 * @param free free bytes on the server with the least space
 */
export function estimateStream(config: StreamConfig, traffic: Traffic, free?: number): StreamEstimate {
  const { max_age, max_bytes, max_msgs, num_replicas, discard } = withStreamDefaults(config);
  const each = traffic.size + RECORD_BYTES + (traffic.subjectBytes ?? 16);
  const perSecond = traffic.rate * each;
  const ends = [
    { limit: 'max_age' as const, after: max_age > 0 ? max_age / 1e9 : Infinity },
    { limit: 'max_bytes' as const, after: max_bytes > 0 && perSecond > 0 ? max_bytes / perSecond : Infinity },
    { limit: 'max_msgs' as const, after: max_msgs > 0 && traffic.rate > 0 ? max_msgs / traffic.rate : Infinity },
  ].toSorted((a, b) => a.after - b.after);
  const [first] = ends;
  const isEnded = first !== undefined && Number.isFinite(first.after);
  const after = isEnded ? first.after : null;
  const bytes = after === null ? null : Math.round(after * perSecond);
  const storeAfter = free === undefined || perSecond === 0 ? Infinity : free / perSecond;
  return {
    bytesPerDay: Math.round(perSecond * 86_400),
    messagesPerDay: Math.round(traffic.rate * 86_400),
    messages: after === null ? null : Math.round(after * traffic.rate),
    bytes,
    bytesOnAll: bytes === null ? null : bytes * num_replicas,
    fullAfter: after,
    limit: isEnded ? first.limit : null,
    storeFullAfter: storeAfter < (after ?? Infinity) ? storeAfter : null,
    whenFull: after === null ? 'grows' : discard === 'new' && first?.limit !== 'max_age' ? 'new-refused' : 'oldest-go',
  };
}
