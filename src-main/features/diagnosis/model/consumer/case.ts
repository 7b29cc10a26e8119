import { z } from 'zod';
import { canMatch } from '#basics/subject/stored-subjects.ts';
import { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import { StreamActivity, type ConsumerActivity } from '#broker/observe/call/model/activity.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { ackWaitMs } from '#features/consumer/model/at-work.ts';
import { givenUp, type GivenUp } from '#features/consumer/model/given-up.ts';
import { HeldMessage, nextDelivery, type NextDelivery } from '#features/consumer/model/next-delivery.ts';
import { KeptLoss } from '#features/consumer/model/retained.ts';
import { PendingSchedule } from '#features/message/model/pending-schedule.ts';
import { ConsumerFigures } from '#features/stream/model/consumer.ts';
import { CopyFacts } from '#features/stream/model/copy-facts.ts';
import { StreamCopy } from '#features/stream/model/stream.ts';
import { Background, type RecentChange } from '../background.ts';
import { FilterCount } from '../balance/filter-count.ts';
import { beganAt, skipsSequences, startOfFlow, StreamFlow } from '../balance/stream-balance.ts';
import { redeliveredInFlight, tallyOf, type Tally } from '../balance/tally.ts';
import { Cut, Denial, Listener, Pull } from '../clients.ts';
import { mayHaveLostStorage, wasEmptiedSince } from '../emptied.ts';
import { expiryBy } from '../expiry.ts';
import { timeOf } from '../format.ts';
import { Replica } from '../replicas.ts';
import { StorageUse } from '../storage-full.ts';
import { WATCH_MS } from '../watch-time.ts';

/**
 * The facts about one consumer that the diagnosis rules judge. `first` and `second` are two samples of the consumer's
 * counters, taken a moment apart, because many counters indicate a problem only if they do not change.
 * Any optional field can be missing in a case file from an older version.
 */
export const ConsumerCase = z.object({
  kind: z.literal('consumer'),
  stream: z.string(),
  consumer: z.string(),
  config: ConsumerConfig,
  created: z.number().nullable(),
  first: ConsumerFigures,
  second: ConsumerFigures,
  /** Set if its counters went back, or it was created again, in a watch just before these samples. */
  hasStartedOver: z.literal(true).optional(),
  /** Milliseconds between the two samples; 0 if the counters were read only once. */
  apartMs: z.number(),
  /** The time of the diagnosis, in milliseconds since the epoch, by the servers' clock. */
  now: z.number(),
  leader: z.string().nullable(),
  /** The replicas, without the leader. */
  replicas: z.array(Replica),
  of: z.object({
    /**
     * The subjects under which the stream stores messages, after its subject transform. Includes the subjects of the
     * streams that it mirrors or sources.
     */
    subjects: z.array(z.string()),
    /** Whether the stream also copies from streams that Jetlab does not know, so that `subjects` may be incomplete. */
    isOpen: z.boolean().optional(),
    /** The consumer's filters that get no messages, because an account mapping redirects their subjects. */
    mappedAway: z.array(z.string()).optional(),
    /** The filters outside the stream's subjects that no other stream takes either, if Jetlab has asked. */
    untaken: z.array(z.string()).optional(),
    retention: z.string(),
    messages: z.number(),
    first_seq: z.number(),
    last_seq: z.number(),
    /** When the last message was stored; `null` if there was none. */
    lastAt: z.number().nullable(),
    replicas: z.array(Replica),
    /** Whether the stream reports no leader. `replicas` then has all its members. */
    isLeaderless: z.boolean().optional(),
    mirror: StreamCopy.nullable(),
    sources: z.array(StreamCopy),
    /** The state of each origin that the stream mirrors or sources, and how far the stream has copied it. */
    copies: z.array(CopyFacts).optional(),
  }),
  /** Whether a stored message matches the consumer's filter; `null` if not checked. */
  isMatched: z.boolean().nullable(),
  /** How many stored messages match the filter; `null` if not counted. */
  matching: z.number().nullable().optional(),
  /** The newest stored message that matches the filter; `null` if there is none, or it was not looked up. */
  newest: z.object({ seq: z.number(), at: z.number().nullable() }).nullable(),
  /** The message that would be delivered next, its size and when it was stored; `null` if not looked up. */
  next: z.object({ seq: z.number(), size: z.number(), at: z.number().nullable().optional() }).nullable(),
  /** The oldest message without an ack; `null` if there is none, or if it is unknown. */
  oldest: z.object({ seq: z.number(), subject: z.string(), at: z.number().optional() }).nullable().optional(),
  /** The unacked messages from the consumer's state file; `null` if Jetlab cannot read it. */
  held: z.array(HeldMessage).nullable().optional(),
  /**
   * Whether a message is available although the counters show none; `null` if that is unknown. Only case files from
   * older versions, which sent a pull request to find out, have `true`.
   */
  isOffered: z.boolean().nullable().optional(),
  /** The stored messages that match none of its filters, and the subjects with most of them. Missing if not counted. */
  filteredOut: z.object({ messages: z.number(), subjects: z.number(), largest: z.array(z.string()) }).optional(),
  /** Subjects of the stream that differ from a filter by a typo. */
  nearest: z.array(z.string()),
  /**
   * With several filters, or on a work queue: the filters that match no stored message, each with the subjects that
   * differ from it by a typo; `null` if they could not be read.
   */
  idleFilters: z
    .array(z.object({ filter: z.string(), nearest: z.array(z.string()) }))
    .nullable()
    .optional(),
  /** Other consumers of the stream, with how many messages they got. */
  others: z.array(z.object({ name: z.string(), filters: z.array(z.string()), delivered: z.number() })),
  /**
   * The number of messages that have reached the consumer's `max_deliver` since Jetlab subscribed to its advisories.
   */
  givenUp: z.number(),
  /** Set if a stream stores these advisories as dead letters. Only an audit looks for that. */
  hasDeadLetters: z.boolean().optional(),
  /**
   * The lowest sequences that the consumer gave up after `max_deliver` and that the stream still has. They come from
   * the consumer's state file; missing if there are none, or that file was not read.
   */
  givenUpSeqs: z.array(z.number()).optional(),
  /** Messages that the stream deleted because this consumer was changed, newest first. */
  lost: z.array(KeptLoss).optional(),
  /** The clients on the consumer's deliver subject; `null` if Jetlab cannot see the connections of the servers. */
  listeners: z.array(Listener).nullable(),
  /** The connections that were closed as slow consumers; `null` if Jetlab cannot see the connections of the servers. */
  cut: z.array(Cut).nullable(),
  /** The permission violations in the servers' logs; `null` if Jetlab cannot read the logs. */
  denied: z.array(Denial).nullable(),
  /** Pull requests between the two samples; `null` if Jetlab cannot hear them. */
  pulls: z.array(Pull).nullable(),
  /** Set if Jetlab reaches JetStream through a domain or an API prefix, on a server outside that domain. */
  isBehindPrefix: z.literal(true).optional(),
  /** The time from the first request in `pulls` to the second sample. */
  askedForMs: z.number().optional(),
  /** Messages that clients nakked between the two samples. */
  naks: z.array(z.object({ seq: z.number(), deliveries: z.number() })),
  /** Set if `naks` is empty because the login may not subscribe to their advisories. */
  areNaksDenied: z.literal(true).optional(),
  /** Set if messages lack an ack, and the login that read these facts may not ack them. */
  areAcksDenied: z.literal(true).optional(),
  /** The number of acks between the two samples; `null` if Jetlab did not subscribe to them. */
  acks: z.number().nullable().optional(),
  /** The number of in-progress acks between the two samples; missing if Jetlab heard none. */
  inProgress: z.number().optional(),
  /** How many repeated deliveries the clients answered between the two samples; missing if Jetlab heard none. */
  repeatsHeard: z.number().optional(),
  /** Counted only for a consumer with a filter. */
  watched: FilterCount.optional(),
  /** The titles of the lab's active faults that cut nodes or clients off; missing if there is none. */
  cutOffBy: z.array(z.string()).optional(),
  /** The limits that the user has set in the lab. */
  limits: LabLimits.optional(),
  /** The stream's configuration and counters. This and the following fields are missing in older case files. */
  flow: StreamFlow.optional(),
  background: Background.optional(),
  /** What the lab's call log has seen, up to the second sample. */
  calls: StreamActivity.optional(),
  /** Read only if no message is pending for the consumer. */
  storage: StorageUse.optional(),
  /** The stored schedules whose target the consumer reads; `null` if they could not all be read. */
  schedules: z.array(PendingSchedule).nullable().optional(),
  /** The version of the server that Jetlab is connected to. */
  serverVersion: z.string().optional(),
  /** `firstNewSeq` and `everMatching` are passed to `tallyOf`. See `TallyInput` for their meaning. */
  firstNewSeq: z.number().nullable().optional(),
  everMatching: z.number().nullable().optional(),
});
export type ConsumerCase = z.infer<typeof ConsumerCase>;

/**
 * Predicts what a client would get if it pulled now. A diagnosis's findings explain this prediction and must not
 * contradict it.
 */
export function nextOf(context: ConsumerCase): NextDelivery {
  const { second: figures, held = null, isOffered = null, now, config, isMatched } = context;
  const { last_seq: last, first_seq: first, messages } = context.of;
  const isWhole = messages === last - first + 1 && (context.flow?.second.last_seq ?? last) === last;
  const next = nextDelivery({
    now,
    config,
    figures,
    held,
    isOffered,
    // If the consumer is delivering, its position can be beyond `last`, because the stream's state was read before the
    // consumer's. Use the higher sequence then.
    last: standsStill(context) ? last : Math.max(last, figures.delivered.stream_seq),
    stored: messages,
    isWhole,
    isMatched,
    newest: context.newest?.seq ?? null,
    canMatch: mayMatch(context),
  });
  if (next.gets !== 'nothing' || next.because === 'paused' || next.until === null) return next;
  return expiryBy(context.flow, next.until) === null ? next : { ...next, mayExpire: true };
}

/** Whether a client that pulled now would get nothing, for one of the given `reasons`. */
export function isWaiting(context: ConsumerCase, ...reasons: Waiting['because'][]): boolean {
  const next = nextOf(context);
  return next.gets === 'nothing' && reasons.includes(next.because);
}
type Waiting = Extract<NextDelivery, { gets: 'nothing' }>;

/** Whether the stream can ever store a new message that matches the consumer's filter; `null` if unknown. */
export function mayMatch(context: ConsumerCase): boolean | null {
  const own = filters(context);
  const { of, isMatched, second } = context;
  if (own.length === 0 || own.some((filter) => !of.mappedAway?.includes(filter) && canMatch([filter], of.subjects)))
    return true;
  // A push consumer that delivers into the stream keeps the subjects of its messages. So once a message has matched,
  // the stream's settings do not prove that no further one will.
  const hasMatched = isMatched === true || second.delivered.consumer_seq > 0;
  return !hasMatched && own.every((filter) => isOutside(context, filter)) ? false : null;
}

/** Whether the settings of the stream, or a mapping, keep every published message away from a filter. */
export function isOutside({ of }: ConsumerCase, filter: string): boolean {
  const { subjects, mirror, sources, isOpen = mirror !== null || sources.length > 0, mappedAway = [] } = of;
  return mappedAway.includes(filter) || (!isOpen && !canMatch([filter], subjects));
}

/** Whether nothing was delivered between the two samples. */
export function standsStill(context: ConsumerCase): boolean {
  const { first, second, now } = context;
  if (isSingle(context)) return now - (lastDelivery(context) ?? 0) > WATCH_MS;
  return first.delivered.consumer_seq === second.delivered.consumer_seq;
}

/** Whether the counters were read only once. The times of the last delivery and ack then stand for a change. */
export const isSingle = ({ apartMs }: ConsumerCase): boolean => apartMs === 0;

/** Whether it has delivered a new message between the two samples. With a single one: whether it may have. */
export function hasAdvanced(context: ConsumerCase): boolean {
  if (isSingle(context)) return !standsStill(context);
  return context.second.delivered.stream_seq > context.first.delivered.stream_seq;
}

/** Whether the consumer has several replicas, so that it can elect another leader. */
export const isReplicated = ({ replicas, config, flow }: ConsumerCase): boolean =>
  replicas.length > 0 || (config.num_replicas || (config.durable_name ? flow?.config.num_replicas : 1) || 1) > 1;

export const nameOf = ({ stream, consumer }: ConsumerCase): string => `${stream}/${consumer}`;

/** What the call log has seen of this consumer. */
export function seenOf({ calls, consumer }: ConsumerCase): ConsumerActivity | undefined {
  return calls?.consumers.find(({ name }) => name === consumer);
}

/** The redeliveries in the call log, unless it has more deliveries than the counters, as after a later reading. */
function repeatsInLog(context: ConsumerCase): number {
  const { deliveries = 0, repeats: seen } = seenOf(context) ?? {};
  return deliveries <= context.second.delivered.consumer_seq ? (seen?.count ?? 0) : 0;
}

/** Whether the call log has every delivery that the consumer had counted at the first sample. */
export function isSeenWhole(context: ConsumerCase): boolean {
  return (seenOf(context)?.deliveries ?? -1) >= context.first.delivered.consumer_seq;
}

export const isPush = ({ config }: ConsumerCase): boolean => (config.deliver_subject ?? '') !== '';

/**
 * The clients that subscribe to exactly the deliver subject. A wildcard subscription is excluded, because it does not
 * make the server deliver.
 */
export const subscribers = ({ listeners, config }: ConsumerCase): Listener[] =>
  (listeners ?? []).filter(({ subject }) => subject === config.deliver_subject);

/**
 * Whether the consumer's replay policy or rate limit can delay a message. The server counts a delayed message as
 * neither pending nor delivered.
 */
export const isPaced = ({ config }: Pick<ConsumerCase, 'config'>): boolean =>
  config.replay_policy === 'original' || (config.rate_limit_bps ?? 0) > 0;

export const deliversAll = ({ config }: { config: { deliver_policy?: string | undefined } }): boolean =>
  (config.deliver_policy ?? 'all') === 'all';

/** The number of outstanding messages: not yet delivered, or delivered without an ack. */
export const owed = ({ second }: ConsumerCase): number => second.num_pending + second.num_ack_pending;

/** Whether `max_ack_pending` is reached. */
export function isFull({ config, second }: ConsumerCase): boolean {
  const max = config.max_ack_pending ?? 0;
  return config.ack_policy !== 'none' && max > 0 && second.num_ack_pending >= max;
}

/** Whether a request waits, or a client is subscribed. */
export const hasWaitingClient = ({ second }: ConsumerCase): boolean =>
  second.num_waiting > 0 || second.push_bound === true;

/** Whether a client has pulled or is subscribed. */
export function isAsked(context: ConsumerCase): boolean {
  if (isPush(context)) return context.second.push_bound !== false;
  return (
    context.second.num_waiting > 0 ||
    context.first.num_waiting > 0 ||
    !standsStill(context) ||
    (context.pulls ?? []).length > 0
  );
}

/**
 * Returns the time of the last delivery, in milliseconds since the epoch; `null` if there was none, or the server
 * forgot the time in a restart.
 */
export function lastDelivery({ second }: ConsumerCase): number | null {
  return timeOf(second.delivered.last_active);
}

/** The time of the last delivery, or of the creation of a consumer that never delivered. `null` if unknown. */
export function quietSince(context: ConsumerCase): number | null {
  return context.second.delivered.consumer_seq === 0 ? context.created : lastDelivery(context);
}

/**
 * Whether the consumer has messages to deliver but no client: none pulls or subscribes, and none is known to be still
 * working on a message.
 */
export function isAbandoned(context: ConsumerCase): boolean {
  const { gets } = nextOf(context);
  const isThere = gets === 'messages' || (gets === 'unknown' && owed(context) > 0);
  return isThere && !isAtWork(context) && !isAsked(context);
}

/**
 * Whether a client holds messages whose ack wait has not expired. An in-progress ack restarts the wait, and such a
 * restart is visible only in the consumer's state file (`held`).
 */
export function isAtWork(context: ConsumerCase): boolean {
  if (context.second.num_ack_pending === 0) return false;
  if (context.held) return context.held.some(({ due }) => due > context.now);
  const last = lastDelivery(context);
  return last === null || context.now <= last + ackWaitMs(context.config);
}

/** Whether the node that leads the consumer has a replica of the stream that lacks the newest messages. */
export function isCopyBehind({ replicas }: Pick<ConsumerCase['of'], 'replicas'>, leader: string | null): boolean {
  return replicas.some(({ node, current, lag }) => node === leader && (!current || lag > 0));
}

/** Estimates the redeliveries among the messages above the ack floor. After a purge, that can be too high. */
export function repeats({ second: { delivered, ack_floor: floor } }: ConsumerCase): number {
  return delivered.consumer_seq - floor.consumer_seq - (delivered.stream_seq - floor.stream_seq);
}

/**
 * Returns the newest recorded event that made the consumer forget its deliveries: a reset, or a restart of all its
 * nodes if it keeps its state in memory.
 */
export function lastStartOver(context: ConsumerCase): RecentChange | undefined {
  const { background, config, flow, replicas, created, consumer: own } = context;
  const { program, at: resetAt } = seenOf(context)?.resetBy ?? {};
  if (resetAt !== undefined) return { kind: 'reset', at: resetAt, text: `${program} reset it.` };
  const forgets = config.mem_storage === true && flow?.config.storage !== 'memory';
  return background?.changes?.find(
    ({ kind, at, consumer = own, isLastReplica = replicas.length === 0 }) =>
      at > (created ?? 0) &&
      ((kind === 'reset' && consumer === own) || (forgets && kind === 'restart' && isLastReplica)),
  );
}

/**
 * Counts the messages that reached `max_deliver`. Ignores the advisories if the consumer has started over, as after a
 * reset, because it then delivers those messages again.
 */
export function givenUpOf(context: ConsumerCase): GivenUp {
  const { config, second, held } = context;
  const counted = givenUp(config, second, lastStartOver(context) ? 0 : context.givenUp);
  const isFarBelow = second.delivered.consumer_seq < (config.max_deliver ?? -1);
  if (isFarBelow && counted.least === 0) return { least: 0, most: 0, unknown: null };
  if (!held || counted.most === null || counted.least === counted.most) return counted;
  // The state file shows which of the redelivered messages are still in flight.
  const count = Math.max(counted.least, counted.most - held.filter(({ deliveries }) => deliveries > 1).length);
  return { least: count, most: count, unknown: null };
}

export const filters = ({ config }: ConsumerCase): string[] => filtersOf(config);

/** Counts the redeliveries and missed messages that follow from the consumer's counters. */
export function tally(context: ConsumerCase): Tally {
  const { config, first, second: figures, held, of, flow, firstNewSeq, everMatching } = context;
  const isOpen = of.isOpen ?? (of.mirror !== null || of.sources.length > 0);
  const seen = seenOf(context);
  return tallyOf({
    config,
    figures,
    stream: {
      ...of,
      start: startOfFlow(flow),
      subjects: isOpen ? null : of.subjects,
      skipsSequences: skipsSequences(flow?.config),
      isMirror: of.mirror !== null,
      createdAt: flow && beganAt(flow),
    },
    firstNewSeq: firstNewSeq ?? null,
    everMatching: everMatching ?? null,
    wasEmptied: wasEmptiedSince(context, context.created),
    serverVersion: context.serverVersion,
    mayHaveLostStorage: mayHaveLostStorage(context),
    ...(seen?.deliveries === figures.delivered.consumer_seq && { repeatsInAll: seen.repeats?.count ?? 0 }),
    ...(figures.delivered.consumer_seq >= first.delivered.consumer_seq && {
      repeatsSeen: repeatsSeen(context),
      inFlightEarlier: redeliveredInFlight(first),
    }),
    inFlightRecorded: standsStill(context) ? held?.filter(({ deliveries }) => deliveries > 1).length : undefined,
  });
}

/** A lower bound for the redeliveries that the server has reported before the second sample. */
function repeatsSeen(context: ConsumerCase): number {
  const { naks, repeatsHeard = 0, watched, held } = context;
  const recorded = (held ?? []).reduce((sum, { deliveries }) => sum + deliveries - 1, 0);
  const refusedAgain = new Set(naks.filter((nak) => nak.deliveries > 1).map((nak) => `${nak.seq} ${nak.deliveries}`));
  return Math.max(refusedAgain.size, recorded, repeatsHeard, watched?.repeats ?? 0, repeatsInLog(context));
}

/** Whether the counters show that messages were finished between the two samples. */
export function isAcking(context: ConsumerCase): boolean {
  const { first, second, now } = context;
  if (isSingle(context)) return now - (timeOf(second.ack_floor.last_active) ?? 0) <= WATCH_MS;
  return second.ack_floor.consumer_seq > first.ack_floor.consumer_seq || second.num_ack_pending < first.num_ack_pending;
}
