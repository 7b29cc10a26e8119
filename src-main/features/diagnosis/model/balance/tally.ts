import { compareVersions } from '#basics/nats/config-field.ts';
import { isSubset } from '#basics/subject/subject.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import type { ConsumerFigures } from '#features/stream/model/consumer.ts';
import { countSequences, limitsAtWork, type Sequences, type StreamFlow } from './stream-balance.ts';

/** The counters of a consumer and of its stream. The stream's counters were read before the consumer's. */
export interface TallyInput {
  config: ConsumerConfig;
  figures: ConsumerFigures;
  stream: Sequences & {
    /** The sequence of the first message that the stream ever stores. */
    start: number;
    /** The subjects under which the stream stores messages; `null` if they are not all known. */
    subjects: readonly string[] | null;
    /**
     * Whether the stream is a mirror with a filter. Such a mirror skips the sequences of the messages that it does not
     * copy.
     */
    skipsSequences: boolean;
    /** A mirror also skips the sequences that its origin no longer has. */
    isMirror: boolean;
    retention?: string | undefined;
    /** When the stream was created, in milliseconds since the epoch. */
    createdAt?: number | null | undefined;
  };
  /**
   * The sequence of the first stored message that arrived after the consumer was created. One more than the last
   * sequence if there is none; `null` if it was not looked up.
   */
  firstNewSeq: number | null;
  /**
   * An upper bound for the number of messages that have ever matched the filter; `null` if not counted. It is counted
   * after `figures` was read.
   */
  everMatching: number | null;
  /** Whether Jetlab saw the stream lose all its replicas since the consumer was created. */
  wasEmptied: boolean;
  /** Whether there is a reason to think so, without that proof. */
  mayHaveLostStorage?: boolean;
  /** The number of redeliveries, if the call log has all deliveries. */
  repeatsInAll?: number;
  /** The version of the server, if it is known. */
  serverVersion: string | null | undefined;
  /** Redeliveries that were seen before `figures` was read. They may all be acked by then. */
  repeatsSeen?: number | undefined;
  /** `redeliveredInFlight` of an earlier sample. */
  inFlightEarlier?: number | undefined;
  /** How many messages in flight had several deliveries, if the consumer's state file was read. */
  inFlightRecorded?: number | undefined;
}

/**
 * The numbers of redeliveries and missed messages that can be derived from a consumer's counters, whatever their cause.
 * They are lower bounds: the server counts deliveries and not distinct messages, so a redelivery and a loss can cancel
 * out. They also depend on assumptions that Jetlab cannot verify, so show them with `repeatsCaveat` and `unreadCaveat`.
 */
export interface Tally {
  /** Whether every message of the stream matches the consumer's filter. */
  takesAll: boolean;
  /** Set if `takesAll` rests on the stream's present subjects. */
  isByPresentSubjects?: boolean;
  /** Whether the sequence at which the consumer began is unknown. If so, losses and redeliveries can leave no trace. */
  isStartUnknown?: boolean;
  /** Set if the call log has counted `repeats`, which is then no lower bound. */
  isExact?: boolean;
  mayHaveLostStorage?: boolean | undefined;
  /** How many messages are gone from the stream, whether or not they matched. */
  gone: number;
  /** The number of redeliveries, assuming that the filter was never changed and the stream never lost its storage. */
  repeats: number;
  /** A lower bound for the redeliveries that holds even if the consumer's filter was changed. At most `repeats`. */
  repeatsWithAnyFilter: number;
  /** The part of `repeats` that needs no assumption: the server's `num_redelivered`. */
  reportedRepeats: number;
  /** Set if `repeats` rests on `num_redelivered`, which also counts what was given up under a `max_deliver` of 1. */
  isByRedelivered?: boolean;
  /**
   * The number of messages that the stream has removed and that this consumer never delivered. They may have been
   * removed before the consumer was created.
   */
  unread: number;
  /** The part of `unread` that the stream has provably removed while the consumer existed. */
  lost: number;
}

/** Derives the repetitions and losses of a consumer from its counters. */
export function tallyOf(input: TallyInput): Tally {
  const { config, stream, firstNewSeq } = input;
  const filters = filtersOf(config);
  const covers = (subject: string): boolean => filters.some((filter) => isSubset(subject, filter));
  const takesAll = filters.length === 0 || (stream.subjects ?? ['>']).every(covers);
  const start = startOf(config, stream, firstNewSeq);
  const repeated = countRepeats(input, start, takesAll);
  return {
    takesAll,
    isByPresentSubjects: filters.length > 0 && !covers('>'),
    isStartUnknown: start === null,
    mayHaveLostStorage: input.mayHaveLostStorage,
    gone: countSequences(stream, stream.start).gone,
    ...repeated.counts,
    ...(takesAll && !stream.skipsSequences ? countLosses(input, start, repeated.distinct) : { unread: 0, lost: 0 }),
  };
}

/** The number of sequences from `first` up to the consumer's position. */
const passedFrom = ({ delivered }: ConsumerFigures, first: number): number =>
  Math.max(0, delivered.stream_seq - first + 1);

/** Counts the repetitions. `distinct` is an upper bound for the number of different messages that were delivered. */
function countRepeats(input: TallyInput, start: number | null, takesAll: boolean) {
  const { config, figures, stream, everMatching, wasEmptied, repeatsInAll: all } = input;
  const deliveries = figures.delivered.consumer_seq;
  if (all !== undefined)
    return {
      counts: { repeats: all, repeatsWithAnyFilter: all, reportedRepeats: all, isExact: true },
      distinct: deliveries - all,
    };
  const mostPassed = passedFrom(figures, start === null || mayHaveBegunEarlier(input) ? stream.start : start);
  const mostDistinct =
    takesAll || everMatching === null ? mostPassed : Math.min(mostPassed, everMatching - figures.num_pending);
  // If the stream has lost its storage, do not derive redeliveries from the delivery count: the deliveries of the lost
  // messages would look like redeliveries.
  const wasMovedBack = wasEmptied || isMovedBack(figures);
  const neverRepeats = config.ack_policy === 'none';
  const possible = (count = 0): number => (neverRepeats || config.max_deliver === 1 ? 0 : Math.min(count, deliveries));
  const aboveFloor = possible(repeatsAboveFloor(figures, stream));
  const inFlight = possible(Math.min(redeliveredInFlight(figures), input.inFlightRecorded ?? Infinity));
  const proven = Math.max(possible(input.repeatsSeen), input.inFlightRecorded === undefined ? 0 : inFlight);
  const hasFallen = (input.inFlightEarlier ?? 0) > redeliveredInFlight(figures);
  const seen = Math.max(proven, inFlight, hasFallen ? possible(input.inFlightEarlier) : 0);
  const beyond = (distinct: number): number =>
    Math.max(0, aboveFloor, wasMovedBack || neverRepeats ? 0 : deliveries - Math.max(distinct, 1));
  const repeats = Math.max(beyond(mostDistinct), inFlight);
  const reportedRepeats = Math.min(repeats, figures.num_redelivered);
  const counts = {
    repeats: Math.max(repeats, seen),
    repeatsWithAnyFilter: Math.max(beyond(mostPassed), seen),
    reportedRepeats: Math.max(reportedRepeats, seen),
    isByRedelivered: seen > Math.max(proven, beyond(mostDistinct)),
  };
  return { counts, distinct: deliveries - repeats };
}

/** Counts the messages that are gone without a delivery, for a consumer whose filter matches all. */
function countLosses(input: TallyInput, start: number | null, distinct: number): Pick<Tally, 'unread' | 'lost'> {
  const { config, figures, stream, firstNewSeq } = input;
  const { consumer_seq: deliveries, stream_seq: position } = figures.delivered;
  const { gone, between } = countSequences(stream, stream.start);
  // Passed without a delivery, as under an earlier filter, and still stored: these are not gone.
  const left = leftInWorkQueue(input);
  // The consumer of a new mirror can be far before the mirror's start.
  const overtaken = Math.max(0, stream.first_seq - Math.max(stream.start, position + 1));
  const newer = firstNewSeq === null ? 0 : stream.last_seq - firstNewSeq + 1;
  const mayStartLater = config.deliver_policy === 'by_start_sequence' || config.deliver_policy === 'by_start_time';
  const skipped = mayStartLater ? 0 : Math.min(between, newer - distinct - left - figures.num_pending);
  const passedBy = Math.max(overtaken, skipped);
  // Until its first delivery, a consumer reports the position given by `opt_start_seq`, even if that message was
  // removed before the consumer was created. So that position is no proof of a loss.
  const isAtStart = config.deliver_policy === 'by_start_sequence' && deliveries === 0;
  const lost = isAtStart || stream.isMirror ? 0 : passedBy;
  const ahead = Math.min(overtaken + between, Math.max(0, stream.last_seq - position - figures.num_pending));
  const unread = start === null ? 0 : Math.min(gone, Math.max(0, passedFrom(figures, start) - distinct - left) + ahead);
  return { unread: Math.max(unread, passedBy), lost };
}

/** The jobs of a work queue that its only consumer counts neither as waiting, nor in flight, nor given up. */
function leftInWorkQueue({ stream, figures }: TallyInput): number {
  const counted = figures.num_pending + Math.max(figures.num_ack_pending, figures.num_redelivered);
  return stream.retention === 'workqueue' ? Math.max(0, stream.messages - counted) : 0;
}

/**
 * Whether a consumer has counted deliveries although its position is before the stream's first message. When a stream
 * loses its storage, the server moves the consumer back but keeps its count of deliveries. This can be seen only until
 * the next delivery.
 */
export function isMovedBack({ delivered }: ConsumerFigures): boolean {
  return delivered.consumer_seq > 0 && delivered.stream_seq === 0;
}

/** Returns the ", unless …" clause for the count `repeats`. It has only what Jetlab has a reason to doubt. */
export function repeatsCaveat(tally: Tally): string {
  const { repeats, repeatsWithAnyFilter, reportedRepeats, isByRedelivered, mayHaveLostStorage } = tally;
  if (isByRedelivered) return ', unless max_deliver was once 1';
  if (repeats === reportedRepeats) return '';
  return unless([
    repeatsWithAnyFilter < repeats && 'its filter was changed',
    mayHaveLostStorage === true && 'the stream once lost its storage',
  ]);
}

/** Says in one sentence how many of the deliveries of the consumer `who` were repeated. */
export function describeRepeats(tally: Tally, deliveries: number, who: string): string {
  const all = `${formatCountOf(deliveries, 'delivery', 'deliveries')} of ${who}`;
  if (tally.repeatsWithAnyFilter === 0)
    return `The ${all} are at least ${formatCount(tally.repeats)} more than the messages for its present filter. It has repeated messages${repeatsCaveat(tally)}.`;
  return `${tally.isExact ? '' : 'At least '}${formatCount(tally.repeats)} of ${all} repeated a message${repeatsCaveat(tally)}.`;
}

/**
 * Returns the ", unless …" clause for messages that were removed before their delivery. It has only what Jetlab has a
 * reason to doubt.
 */
export function unreadCaveat(
  { lost, unread, isByPresentSubjects, isByRedelivered, isExact }: Tally,
  {
    of: { mirror, retention },
    flow,
    now,
  }: { of: { mirror: unknown; retention: string }; flow?: StreamFlow | undefined; now: number },
): string {
  return unless([
    // Where acks remove messages, all that was done before a reset looks unread.
    lost < unread ? 'it was created or reset later' : retention !== 'limits' && !isExact && 'it was reset',
    // A purge beyond the end leaves sequences that never had a message.
    lost < unread && (!flow || limitsAtWork(flow, now).length === 0) && 'a purge skipped sequences',
    isByPresentSubjects === true && 'its filter or the subjects were changed',
    isByRedelivered === true && 'max_deliver was once 1',
    mirror !== null && 'the mirror never had them',
  ]);
}

function unless(doubts: readonly (string | false)[]): string {
  const clauses = doubts.filter((doubt) => doubt !== false);
  return clauses.length === 0 ? '' : `, unless ${clauses.join(', or ')}`;
}

/**
 * Whether a consumer may have begun before its `opt_start_seq`. If that sequence is beyond the end of the stream, a
 * server before 2.11 silently starts the consumer at the end instead.
 */
function mayHaveBegunEarlier({ config, figures, serverVersion }: TallyInput): boolean {
  if (config.deliver_policy !== 'by_start_sequence') return false;
  const keepsStart = compareVersions(serverVersion ?? '', '2.11') >= 0;
  return !keepsStart || figures.delivered.stream_seq < (config.opt_start_seq ?? 0);
}

/** The sequence at which the consumer began; `null` if it cannot be derived from what the server reports. */
function startOf(config: ConsumerConfig, stream: TallyInput['stream'], firstNewSeq: number | null): number | null {
  switch (config.deliver_policy ?? 'all') {
    case 'all':
      return stream.start;
    case 'by_start_sequence':
      return Math.max(stream.start, config.opt_start_seq ?? 0);
    case 'by_start_time':
      // The messages of a mirror keep the times of its origin, so they can be older than the mirror.
      return !stream.isMirror && Date.parse(config.opt_start_time ?? '') <= (stream.createdAt ?? -Infinity)
        ? stream.start
        : null;
    case 'new': {
      // The consumer began at `firstNewSeq` only if no message before that sequence is gone.
      const { gone, between } = countSequences(stream, stream.start);
      const isKnown = firstNewSeq !== null && (gone === 0 || (between === 0 && firstNewSeq > stream.first_seq));
      return isKnown ? firstNewSeq : null;
    }
    default:
      return null;
  }
}

/**
 * Returns a lower bound for the number of redeliveries, computed from the messages above the ack floor. The bound holds
 * whatever the consumer's filter and start sequence are.
 */
export function repeatsAboveFloor(
  { delivered, ack_floor: floor }: Record<'delivered' | 'ack_floor', { consumer_seq: number; stream_seq: number }>,
  stream: Sequences,
): number {
  // A purge moves the floor's stream sequence without its consumer sequence. So its message must be stored.
  const isFloorSound =
    floor.stream_seq === 0 ||
    (floor.stream_seq >= stream.first_seq && stream.messages > 0 && countSequences(stream, 1).between === 0);
  const repeatsUpTo = ({ consumer_seq, stream_seq }: typeof floor): number => consumer_seq - stream_seq;
  return isFloorSound ? Math.max(0, repeatsUpTo(delivered) - repeatsUpTo(floor)) : 0;
}

/**
 * The part of `num_redelivered` that can be in flight. The rest was given up, perhaps under an earlier `max_deliver`
 * of 1, and so proves no repetition.
 */
export function redeliveredInFlight(figures: ConsumerFigures): number {
  return Math.min(figures.num_redelivered, figures.num_ack_pending);
}
