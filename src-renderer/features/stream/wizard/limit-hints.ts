import { formatLimitBytes } from '#basics/text/bytes.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import {
  estimateStream,
  withStreamDefaults,
  type StreamConfig,
  type Traffic,
} from '#features/config/model/stream/index.ts';

type Hint = { text: string; tone?: 'plain' | 'late' } | undefined;

const NANOS_PER_SECOND = 1e9;

/**
 * Returns hints, by field name, on what each limit means at the expected traffic. A field gets no hint if its general
 * help is enough.
 */
export function limitHints(config: StreamConfig, traffic: Traffic): Record<string, Hint> {
  const full = withStreamDefaults(config);
  const { rate, size } = traffic;
  // Includes the storage overhead of each message, as the estimate does.
  const perSecond = estimateStream(config, traffic).bytesPerDay / 86_400;
  const ageSeconds = full.max_age / NANOS_PER_SECOND;
  const byBytes = full.max_bytes > 0 && perSecond > 0 ? full.max_bytes / perSecond : Infinity;
  const byCount = full.max_msgs > 0 && rate > 0 ? full.max_msgs / rate : Infinity;
  const isAgeFirst = full.max_age > 0 && ageSeconds <= Math.min(byBytes, byCount);
  const first = byBytes < byCount ? 'max bytes' : 'max messages';
  const removes = full.discard === 'new' ? 'is reached' : 'removes messages';
  return {
    max_age:
      full.max_age > 0 && !isAgeFirst
        ? {
            text: `No message gets this old: ${first} ${removes} first, after ${length(Math.min(byBytes, byCount))}.`,
            tone: 'late',
          }
        : full.max_age > 0
          ? {
              text: `The stream removes messages of this age. It then stores about ${formatLimitBytes(ageSeconds * perSecond)}.`,
            }
          : undefined,
    max_bytes:
      full.max_bytes > 0
        ? {
            text:
              full.max_age > 0 && byBytes < ageSeconds
                ? `Per replica. To keep messages for ${length(ageSeconds)}, the stream needs ${formatLimitBytes(ageSeconds * perSecond)}.`
                : `Reserved on each replica. Full after ${length(byBytes)} at this rate.`,
          }
        : undefined,
    max_msgs: full.max_msgs > 0 && rate > 0 ? { text: `Reached after ${length(byCount)} at this rate.` } : undefined,
    max_msgs_per_subject:
      full.max_msgs_per_subject < 0 ? { text: '1 keeps only the last message of each subject.' } : undefined,
    max_msg_size:
      full.max_msg_size > 0 && full.max_msg_size < size
        ? { text: `The server refuses messages of ${size} B, the size in the estimate.`, tone: 'late' }
        : undefined,
  };
}

function length(seconds: number): string {
  return Number.isFinite(seconds) ? formatLength(seconds * 1_000).replace(/ (0 h|00 min|00 s)$/, '') : 'never';
}
