import { z } from 'zod';
import type { Figure } from '#basics/check/check-result.ts';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatBytes, writeBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength, formatUptime } from '#basics/text/elapsed.ts';
import { filtersOfCopy } from '#features/stream/model/copy-facts.ts';
import { StreamDetail } from '#features/stream/model/stream.ts';
import { duration, timeOf } from '../format.ts';

/** A stream with two samples of its counters. */
export const StreamFlow = z.object({
  config: StreamConfig,
  created: z.number().nullable(),
  first: StreamDetail.shape.state,
  second: StreamDetail.shape.state,
  /** Milliseconds between the two samples. */
  apartMs: z.number(),
  /** Set if the stream was created again between the two samples. */
  isRecreated: z.literal(true).optional(),
  /** For a mirror: the sequence at which its origin began, if that is known. */
  originStart: z.number().optional(),
});
export type StreamFlow = z.infer<typeof StreamFlow>;

/** A stream with only its latest sample. */
type StreamState = Omit<StreamFlow, 'first' | 'apartMs'>;

/** The counters of a stream's state that show how many messages it has stored and removed. */
export interface Sequences {
  first_seq: number;
  last_seq: number;
  messages: number;
}

/** If a stream uses more than this fraction of `max_bytes`, that limit may be why messages were deleted. */
const NEARLY_FULL = 0.5;
/**
 * The assumed size of the largest message: the largest `max_payload` that nats-server accepts without a warning. After
 * discarding one message, a full stream can be this far below `max_bytes`.
 */
const MAX_MESSAGE_BYTES = 8 * 2 ** 20;

/** The sequence of the first message that the stream ever stores. */
export function startOf({ first_seq: first = 0, mirror }: Partial<StreamConfig> = {}): number {
  return Math.max(1, first, mirror?.opt_start_seq ?? 0);
}

/** Like `startOf`, but a mirror does not begin before its origin. */
export function startOfFlow(flow: StreamState | undefined): number {
  return Math.max(startOf(flow?.config), flow?.originStart ?? 0);
}

/** Adds to the samples of a mirror the sequence at which its origin began. */
export function withOriginStart(flow: StreamFlow, origins: ReadonlyMap<string, StreamConfig>): StreamFlow {
  const { mirror } = flow.config;
  const originStart = mirror && !mirror.external ? startOf(origins.get(mirror.name)) : 1;
  // If the mirror has sequences below `originStart`, it copied them from an earlier stream with the origin's name, so
  // ignore `originStart`.
  const hasEarlier = flow.second.messages > 0 && flow.second.first_seq < originStart;
  return originStart === 1 || hasEarlier ? flow : { ...flow, originStart };
}

/** Whether the stream stored or removed a message between the two samples. */
export function hasChanged({ first, second }: StreamFlow): boolean {
  return first.last_seq !== second.last_seq || first.messages !== second.messages;
}

/** The stream's creation time; `null` if the stream has older messages, as after a restore. */
export function beganAt({ created, second }: Pick<StreamFlow, 'created' | 'second'>): number | null {
  const oldestAt = timeOf(second.messages > 0 ? second.first_ts : second.last_ts);
  return (oldestAt ?? Infinity) < (created ?? 0) ? null : created;
}

/** Whether the stream is a mirror with a filter. It skips the sequences of the messages that it does not copy. */
export function skipsSequences({ mirror }: Partial<StreamConfig> = {}): boolean {
  return mirror != null && filtersOfCopy(mirror).length > 0;
}

/**
 * Counts a stream's sequence numbers. `came`: how many the stream has assigned. `gone`: how many of those no longer
 * have a message. `between`: how many of `gone` are after the first stored message (interior deletes).
 */
export function countSequences({ first_seq: first, last_seq: last, messages }: Sequences, start: number) {
  const came = Math.max(messages, last - start + 1);
  const between = messages === 0 ? 0 : last - first + 1 - messages;
  return { came, gone: came - messages, between };
}

/** A setting by which a stream deletes messages, read or not. */
export type DeletingLimit = 'max_msgs' | 'max_bytes' | 'max_msgs_per_subject' | 'max_age';

/** Formats a limit with its value: `max_msgs 5`. */
export function formatLimit(config: StreamState['config'], limit: DeletingLimit): string {
  const format = limit === 'max_age' ? duration : limit === 'max_bytes' ? writeBytes : formatCount;
  return `${limit} ${format(config[limit] ?? 0)}`;
}

/** Like `deletingLimits`, each with its value. */
export function limitsAtWork(flow: StreamState, now: number): string[] {
  return deletingLimits(flow, now).map((limit) => formatLimit(flow.config, limit));
}

/**
 * Returns the limits that may have removed messages by now. No server records why it removed a message,
 * so a purge or a deletion can always be the true reason.
 *
 * @param isInterior set to ask only about a message that is newer than the oldest stored one
 */
export function deletingLimits(flow: StreamState, now: number, isInterior = false): DeletingLimit[] {
  const { config, second: state } = flow;
  const { max_msgs: count = -1, max_bytes: bytes = -1, max_msgs_per_subject: each = -1, max_age: age = 0 } = config;
  const { came, gone, between } = countSequences(state, startOfFlow(flow));
  // `max_msgs`, `max_bytes` and `max_age` remove the oldest message, so they cannot explain a gap between stored
  // messages.
  const isOldestGone = gone > between && !isInterior;
  const discardsOld = isOldestGone && config.discard !== 'new';
  // With `max_age`, or a retention that deletes acked messages, a stream that is far below `max_bytes` now may have
  // been full before.
  const mayHaveShrunk = age > 0 || (config.retention ?? 'limits') !== 'limits';
  // An older message with the TTL `never` stays, so then `max_age` can leave a gap too.
  const mayHaveExpired = isOldestGone || (gone > 0 && config.allow_msg_ttl === true);
  const isCopy = config.mirror != null;
  const limits = [
    discardsOld && count > 0 && came > count && 'max_msgs',
    discardsOld &&
      bytes > 0 &&
      state.bytes + gone * MAX_MESSAGE_BYTES > bytes &&
      (mayHaveShrunk ||
        state.messages === 0 ||
        state.bytes > Math.min(bytes * NEARLY_FULL, bytes - MAX_MESSAGE_BYTES)) &&
      'max_bytes',
    each > 0 && came > each && config.discard_new_per_subject !== true && 'max_msgs_per_subject',
    mayHaveExpired && age > 0 && (isCopy || now - (beganAt(flow) ?? 0) >= age / 1e6) && 'max_age',
  ] as const;
  return limits.filter((limit) => limit !== false);
}

/** Lists everything in the stream's configuration that may have removed messages: limits, acks, TTLs and rollups. */
export function removersOf(flow: StreamFlow, now: number): string[] {
  const { retention, allow_msg_ttl: hasTtl, allow_rollup_hdrs: hasRollups, mirror } = flow.config;
  const others = [
    retention === 'workqueue' && 'acks',
    retention === 'interest' && 'acks, lack of interest',
    hasTtl === true && 'their own TTL',
    hasRollups === true && 'a rollup',
    flow.config.allow_msg_schedules === true && 'the end of a schedule',
    mirror != null &&
      `not being copied (${mirror.opt_start_time ? 'before its opt_start_time, ' : ''}deleted at the origin, or filtered out)`,
  ];
  return [...limitsAtWork(flow, now), ...others.filter((remover) => remover !== false)];
}

/**
 * The balance of a stream: messages received, stored and removed, in total and between the two samples. The totals
 * come from the sequences, which begin again when a stream loses its storage.
 *
 * @param isDamaged set if the stream's files are damaged, so that the counters can miss a loss
 */
export function streamBalance(flow: StreamFlow, now: number, isDamaged = false): Figure[] {
  const { config, first, second, apartMs } = flow;
  const start = startOfFlow(flow);
  const [before, { came, gone, between }] = [countSequences(first, start), countSequences(second, start)];
  // Ignore `last_ts` of an empty mirror: it is the time at which the mirror skipped sequences, not the time of a
  // message.
  const lastAt = came === 0 || (config.mirror != null && second.messages === 0) ? null : timeOf(second.last_ts);
  // If the stream has gaps, name only the first sequence, because the message at `last_seq` may be gone too.
  const sequences =
    between === 0 ? `sequences ${second.first_seq} to ${second.last_seq}` : `from sequence ${second.first_seq}`;
  const range = second.messages === 0 ? '' : `, ${sequences}`;
  const last =
    lastAt === null
      ? ''
      : `, ${config.mirror == null ? 'the last' : 'which the origin stored'} ${formatUptime(now - lastAt)} ago`;
  const removers = [...(isDamaged ? ['damaged files'] : []), ...removersOf(flow, now)];
  const by = `possibly ${removers.length === 0 ? 'purged, deleted, or by an earlier limit' : `by ${removers.join(', ')}, a purge or a deletion`}`;
  const where = between === 0 || between === gone ? '' : ` (${formatCount(between)} after the first stored one)`;
  const lately = (count: number): string =>
    `${count < 0 || flow.isRecreated ? 'they began again' : count === 0 ? 'none' : formatCount(count)} in ${formatLength(apartMs)}`;
  const copied = came === 0 && start > 1 ? `nothing, it begins at sequence ${start}` : `sequence ${second.last_seq}`;
  return [
    {
      label: config.mirror == null ? 'Came in' : 'Copied up to',
      value: `${config.mirror == null ? `${formatCountOf(came, 'message')} by its sequences` : copied}${last}; ${lately(came - before.came)}`,
    },
    { label: 'Stored', value: `${formatCount(second.messages)}${range}, ${formatBytes(second.bytes)}` },
    {
      label: 'Gone',
      value:
        gone === 0
          ? isDamaged
            ? 'unknown; the counters show none'
            : '0 of these'
          : `${formatCount(gone)}${where}, ${by}; ${lately(Math.max(0, gone - before.gone))}`,
    },
  ];
}
