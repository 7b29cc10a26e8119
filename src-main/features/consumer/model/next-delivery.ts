import { z } from 'zod';
import { filtersOf, withConsumerDefaults } from '#features/config/model/consumer/defaults.ts';
import { isLastDelivery } from '#features/config/model/consumer/redeliveries.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import type { ConsumerFigures } from '#features/stream/model/consumer.ts';

/** A message that was delivered and is not acked yet, as recorded in the consumer's state file. */
export const HeldMessage = z.object({
  seq: z.number(),
  deliveries: z.number(),
  /**
   * When the message is due for redelivery, in milliseconds since the epoch. That is the end of ack_wait, of a backoff
   * step, or of a nak's delay.
   */
  due: z.number(),
  /** Whether the stream has deleted the message. The consumer notices that only when the redelivery is due. */
  isGone: z.boolean().optional(),
});
export type HeldMessage = z.infer<typeof HeldMessage>;

const REASONS = [
  ...(['no-stream', 'no-consumer', 'silent', 'paused', 'pinned'] as const),
  /** The consumer delivers nothing, because it has reached `max_ack_pending`. */
  'window',
  /** No new message is left to deliver, and some delivered messages await an ack. */
  'held',
  /** The consumer begins after the last message. */
  'future-start',
  /** No subject that the stream captures can match the filter. */
  'unmatchable',
  'nothing-left',
] as const;

/** What a client would get from an ordinary pull request now, with no other request waiting. */
export const NextDelivery = z.discriminatedUnion('gets', [
  z.object({
    gets: z.literal('messages'),
    /**
     * The minimum number of messages that the client gets. It is 0 if `mayStall` or `unlessPurged` is set. It is also 0
     * if the consumer has a rate limit or replays at the original pace, because the next delivery can then take long.
     */
    least: z.number(),
    /** The server may answer one request with nothing, and the next one with messages. */
    mayStall: z.literal(true).optional(),
    /** Only redeliveries are due, and a purge can have cancelled them. */
    unlessPurged: z.literal(true).optional(),
    /** The maximum number of messages that the client gets; `null` if no server reports it. */
    most: z.number().nullable(),
    /** The sequence of the first message; `null` if no server reports it. */
    first: z.number().nullable(),
    /** The priority groups, of which a request must name one. */
    groups: z.array(z.string()).optional(),
  }),
  z.object({
    gets: z.literal('nothing'),
    because: z.enum(REASONS),
    /**
     * When the condition that blocks delivery ends by itself, in milliseconds since the epoch; `null` if never or
     * unknown.
     */
    until: z.number().nullable(),
    /** Why `until` is unknown; `null` if it is known, or if the state does not end by itself. */
    unknown: z.string().nullable(),
    /** Set if a message without an ack can expire before `until`. It then frees its place, and does not come again. */
    mayExpire: z.literal(true).optional(),
  }),
  z.object({ gets: z.literal('unknown'), because: z.string() }),
]);
export type NextDelivery = z.infer<typeof NextDelivery>;

/** The inputs of `nextDelivery`. An unknown fact is `null`. */
export interface AskFacts {
  /** When the figures were read, by the clock of the servers. */
  now: number;
  config: ConsumerConfig;
  figures: ConsumerFigures;
  held: readonly HeldMessage[] | null;
  /** Whether a message is available, if more than the counters show that. */
  isOffered: boolean | null;
  /** The last sequence of the stream, and how many messages it has. */
  last: number | null;
  stored: number | null;
  /**
   * Whether the stream has every sequence from its first to its last. If messages in between were deleted, the server's
   * `num_pending` can be too high.
   */
  isWhole: boolean;
  /** Whether a new message can match the filter. */
  canMatch: boolean | null;
  /** Whether a stored message matches the filter. */
  isMatched: boolean | null;
  /** The sequence of the newest message that matches the filter; `null` if there is none, or it was not looked up. */
  newest: number | null;
}

/**
 * Like `nextDelivery`, but from the counters alone, for lists and checks that have no other facts. It therefore returns
 * `unknown` in more cases.
 *
 * @param stream the stream's state; `null` if it was not read
 */
export function nextByFigures(
  now: number,
  config: ConsumerConfig,
  figures: ConsumerFigures,
  stream: { last_seq: number; messages: number } | null,
): NextDelivery {
  const unread = {
    held: null,
    isOffered: null,
    last: stream && stream.last_seq,
    stored: stream && stream.messages,
    canMatch: null,
    isMatched: null,
    newest: null,
    isWhole: false,
  };
  return nextDelivery({ now, config, figures, ...unread });
}

const UNTOLD = 'no server tells for how long a client has asked for a delay, or for more time';

const LATE = 'the time of what clients hold is over, and the server has not acted on it yet';

/**
 * Predicts what a client would get from a pull request. All such predictions go through this function. It checks in the
 * same order as the server (`getNextMsg` of server/consumer.go).
 */
export function nextDelivery(facts: AskFacts): NextDelivery {
  const { figures, now } = facts;
  if (!figures.paused) return pinOf(facts) ?? unpaused(facts);
  const end = figures.pauseRemainingMs === null ? null : now + figures.pauseRemainingMs;
  const unknown = end === null ? 'no server tells the end of the pause' : null;
  return { gets: 'nothing', because: 'paused', until: end, unknown };
}

/**
 * Returns the prediction for a consumer with a pinned client, which delivers nothing to any other client; otherwise
 * `null`.
 */
function pinOf({ config, figures }: AskFacts): NextDelivery | null {
  const isPinned =
    config.priority_policy === 'pinned_client' &&
    figures.priority_groups.some(({ pinned_client_id: id }) => (id ?? '') !== '');
  if (!isPinned) return null;
  const unknown = 'the pin ends when its client has not asked for priority_timeout';
  return { gets: 'nothing', because: 'pinned', until: null, unknown };
}

function unpaused(facts: AskFacts): NextDelivery {
  const { now, figures, last, isOffered, canMatch } = facts;
  const { num_pending: pending, num_ack_pending: inFlight, delivered } = figures;
  const config = withConsumerDefaults(facts.config);
  if (config.ack_policy === 'flow_control' && inFlight > 0)
    return { gets: 'unknown', because: 'the server waits for an answer to flow control, and has no ack_wait' };
  const isOver = ({ deliveries, isGone }: HeldMessage): boolean =>
    isGone === true || isLastDelivery(deliveries, config.max_deliver);
  const held = facts.held ?? [];
  // If no message is available, assume that no redelivery is due, even if the consumer's state file lists
  // some. The file can be outdated, because a purge drops the pending redeliveries.
  const due = isOffered === false ? [] : held.filter((item) => item.due <= now);
  const again = due.filter((item) => !isOver(item)).length;
  const window = config.ack_policy === 'none' || config.max_ack_pending <= 0 ? Infinity : config.max_ack_pending;
  const freeSlots = Math.max(0, window - (inFlight - (due.length - again)));
  const ready = again + Math.min(pending, freeSlots);
  const isPaced = config.replay_policy === 'original' || (config.rate_limit_bps ?? 0) > 0;
  // With paced delivery, the lower bound is 0 even if the counters show no delivery yet: a consumer reset clears the
  // counters, but the server may still delay the next message.
  const min = isPaced ? 0 : facts.isWhole ? Math.max(1, ready) : 1;
  const isOpen = filtersOf(config).length === 0;
  // Treat `last_per_subject` separately: after a filter change such a consumer delivers all messages, but `num_pending`
  // still counts only the last one of each subject.
  const isLast = config.deliver_policy === 'last_per_subject';
  // After an update removes the filter, `num_pending` misses new messages until the next election. So estimate from the
  // sequences instead.
  const behind = last === null ? null : Math.min(last - delivered.stream_seq, facts.stored ?? Infinity);
  const unseen = isLast || isOpen ? behind : pending;
  const max = unseen === null ? null : Math.max(pending, unseen) + inFlight;
  // The next sequence can be computed only if the consumer has no filter. With a filter, only the server knows the
  // consumer's position.
  const isExact = facts.isWhole && last !== null && inFlight === 0 && isOpen && !isLast && behind === pending;
  // Detect a possible stall. A `last_per_subject` consumer gets a fixed list of its initial messages when it is
  // created. If two of them have been deleted since, the server delivers nothing until the next pull request.
  const mayStall = isLast && isOffered !== true && (last === null || facts.stored !== last);
  if (ready > 0 && mayStall) return { gets: 'messages', least: 0, most: max, first: null, mayStall };
  if (again > 0 && ready === again && isOffered === null && facts.stored !== last)
    return { gets: 'messages', least: 0, most: max, first: null, unlessPurged: true };
  if (ready > 0 || isOffered === true)
    return { gets: 'messages', least: min, most: max, first: isExact ? last - pending + 1 : null };
  if (isLast && delivered.consumer_seq === 0 && facts.isMatched !== false)
    return { gets: 'unknown', because: 'the server does not count right for deliver_policy last_per_subject' };
  // Predict a delivery although nothing is pending: a server that delays a message for paced replay has already
  // subtracted it from `num_pending`.
  if (isPaced && inFlight === 0 && (facts.newest ?? 0) > delivered.stream_seq)
    return { gets: 'messages', least: 0, most: isOpen ? Math.max(1, behind ?? 0) : 1, first: null };
  if (isPaced && inFlight === 0 && facts.isMatched === null)
    return { gets: 'unknown', because: 'no server tells whether a message waits for its pace' };
  if (inFlight === 0 && isOpen && !isPaced && isOffered === null && (behind ?? 0) > 0)
    return { gets: 'unknown', because: 'the server may not have counted the newest messages' };
  if (inFlight === 0) {
    const isAhead = last !== null && delivered.stream_seq > last;
    const because = canMatch === false ? 'unmatchable' : isAhead ? 'future-start' : 'nothing-left';
    return { gets: 'nothing', because, until: null, unknown: null };
  }
  if (isOffered === null && figures.num_waiting === 0)
    return { gets: 'unknown', because: 'no server tells whether a client has refused a message that it holds' };
  const isFull = pending > 0;
  const ends = held.filter((item) => item.due > now && (isFull || !isOver(item))).map((item) => item.due);
  const isEndKnown = ends.length > 0 || (!isFull && held.length > 0 && held.every(isOver));
  return {
    gets: 'nothing',
    because: isFull ? 'window' : 'held',
    until: ends.length === 0 ? null : Math.min(...ends),
    unknown: isEndKnown ? null : isFull && held.length > 0 ? LATE : UNTOLD,
  };
}
