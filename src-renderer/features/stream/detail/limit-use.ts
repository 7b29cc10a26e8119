import { formatBytes, formatLimitBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import { withStreamDefaults, type StreamConfig } from '#features/config/model/stream/index.ts';

/** How much of one stream limit is used. `share` is `null` if the limit is not set. */
export interface LimitUse {
  label: string;
  share: number | null;
  text: string;
}

interface Held {
  messages: number;
  bytes: number;
  subjects: number;
  /** The time of the oldest message, in RFC 3339. */
  first_ts: string;
}

/** Returns each limit of a stream, with how much of it is used. */
export function limitUse(config: StreamConfig, held: Held, now: number): LimitUse[] {
  const full = withStreamDefaults(config);
  const firstAt = Date.parse(held.first_ts);
  const ageMs = held.messages > 0 && firstAt > 0 ? Math.max(0, now - firstAt) : 0;
  const maxAgeMs = full.max_age / 1e6;
  return [
    {
      label: 'Age of the oldest message',
      share: maxAgeMs > 0 ? Math.min(1, ageMs / maxAgeMs) : null,
      text: formatUse(
        held.messages > 0 ? formatUptime(ageMs) : '–',
        maxAgeMs > 0 && formatDuration(nanosFromWire(full.max_age)),
      ),
    },
    {
      label: 'Bytes',
      share: full.max_bytes > 0 ? Math.min(1, held.bytes / full.max_bytes) : null,
      text: formatUse(formatBytes(held.bytes), full.max_bytes > 0 && formatLimitBytes(full.max_bytes)),
    },
    {
      label: 'Messages',
      share: full.max_msgs > 0 ? Math.min(1, held.messages / full.max_msgs) : null,
      text: formatUse(formatCount(held.messages), full.max_msgs > 0 && formatCount(full.max_msgs)),
    },
    ...(full.max_msgs_per_subject > 0
      ? [
          {
            label: 'Messages per subject, average',
            share: held.subjects > 0 ? Math.min(1, held.messages / held.subjects / full.max_msgs_per_subject) : 0,
            text: `${held.subjects > 0 ? (held.messages / held.subjects).toFixed(1) : '0'} of ${formatCount(full.max_msgs_per_subject)}`,
          },
        ]
      : []),
  ];
}

function formatUse(used: string, limit: string | false): string {
  return limit === false ? `${used} (no limit)` : `${used} of ${limit}`;
}
