import { notChecked, ruledOut } from '#domain/check-result.ts';
import { isBucketStream } from '#domain/stream/bucket-stream.ts';
import { formatCount, formatCountOf, formatFew } from '#domain/text/count.ts';
import { formatLength } from '#domain/text/elapsed.ts';
import type { ConsumerFigures } from '#features/consumer/model/consumer.ts';
import { deletedBeforeAck, rolledUp, type Background } from '../background.ts';
import { limitsAtWork, skipsSequences, type StreamFlow } from '../balance/stream-balance.ts';
import {
  describeMovedBack,
  describeRepeats,
  isMovedBack,
  MOVED_BACK_EFFECT,
  unreadCaveat,
  type Tally,
} from '../balance/tally.ts';
import { nameOfClient } from '../clients.ts';
import { lastEmptying } from '../emptied.ts';
import type { Finding } from '../finding.ts';
import { action, advice, duration, messages } from '../format.ts';
import type { Rule } from '../rule.ts';
import { isCopyBehind, isPush, lastStartOver, standsStill, tally, type ConsumerCase } from './case.ts';
import { blocking, createAgain, pullers, repeatsMeanwhile } from './facts.ts';
import { countSkipped } from './skipped.ts';

/*
 * The rules in this file report repeated and missed deliveries that follow from the counters, whether or not another rule
 * knows the cause.
 */

/** The share of repeated deliveries above which the wasted work matters. */
const MANY = 0.1;
/**
 * Restarting a client causes a few redeliveries, which is normal. So a count below `FEW.repeats` is a warning only if
 * it is at least `FEW.share` of all deliveries.
 */
const FEW = { repeats: 10, share: 0.4 };

/**
 * Whether the server reports several repetitions at present: as messages in flight, or as more deliveries between the
 * samples than sequences passed. Neither a filter nor a limit of the stream can fake these.
 */
function repeatsNow(first: ConsumerFigures | null, second: ConsumerFigures): boolean {
  if (second.paused) return false;
  const inFlight = (sample: ConsumerFigures): number => Math.min(sample.num_redelivered, sample.num_ack_pending);
  if (first === null) return inFlight(second) > 1;
  const passed = second.delivered.stream_seq - first.delivered.stream_seq;
  const meanwhile = passed < 0 ? 0 : second.delivered.consumer_seq - first.delivered.consumer_seq - passed;
  return Math.max(inFlight(first), inFlight(second), meanwhile) > 1;
}

/**
 * The severity of repeated deliveries. A few old redeliveries are normal. Present ones are a warning at any share,
 * because `tally` is only a lower bound, and can be far too low.
 */
export function severityOfRepeats(
  tally: Tally,
  first: ConsumerFigures | null,
  second: ConsumerFigures,
): Finding['severity'] {
  if (tally.repeats > 0 && repeatsNow(first, second)) return 'warning';
  const deliveries = second.delivered.consumer_seq;
  // A changed filter is a harmless explanation only while the server reports no redelivered message.
  const repeats = tally.reportedRepeats > 0 ? tally.repeats : tally.repeatsWithAnyFilter;
  return repeats > 1 && repeats >= deliveries * (repeats < FEW.repeats ? FEW.share : MANY) ? 'warning' : 'info';
}

/**
 * The severity of messages that are gone without a delivery. It is a warning only if the counters prove that they were
 * removed while the consumer existed. A purge, a rollup or a limit is no such proof: it may have removed only messages
 * that the consumer had read, while the others went before its creation.
 */
export function severityOfUnread(
  { lost }: Tally,
  { flow, background, consumer, created, now }: UnreadContext,
): Finding['severity'] {
  if (lost === 0) return 'info';
  if (flow === undefined) return 'warning';
  // Report only `info` for a bucket, or a stream that keeps one message per subject: they are meant to replace old
  // values.
  const { name, max_msgs_per_subject: each, discard, retention = 'limits' } = flow.config;
  if (isBucketStream(name) || (each === 1 && discard !== 'new')) return 'info';
  const changes = (background?.changes ?? []).filter(({ at }) => at > (created ?? Infinity));
  if (changes.some((change) => change.kind === 'reset' && (change.consumer ?? consumer) === consumer)) return 'info';
  // Acks remove the messages of a work queue or an interest stream. After a reset that Jetlab did not see, those count
  // as unread.
  const hasOtherRemover = limitsAtWork(flow, now).length > 0 || changes.some(({ kind }) => kind === 'removal');
  return retention === 'limits' || hasOtherRemover ? 'warning' : 'info';
}

interface UnreadContext {
  flow?: StreamFlow | undefined;
  background?: Background | undefined;
  consumer: string;
  /** When the consumer was created. */
  created: number | null;
  now: number;
}

export const repeated: Rule<ConsumerCase> = {
  code: 'consumer.repeats',
  isAside: true,
  isFor: ({ second }) => second.delivered.consumer_seq > 0,
  judge(context) {
    const { config, first, second, naks, held } = context;
    const counted = tally(context);
    const deliveries = second.delivered.consumer_seq;
    const isRefusing = naks.length > 1 && config.max_deliver !== 1;
    if (counted.repeats === 0 && !isRefusing) return null;
    // A backoff replaces ack_wait with its first value.
    const setting = config.backoff?.length ? 'the first value of backoff' : 'ack_wait';
    const wait = `${setting}, which is now ${duration(config.ack_wait)} and may have been shorter`;
    const failing = [...(held ?? []), ...naks].findLast((message) => message.deliveries >= FEW.repeats);
    return {
      severity: failing || isRefusing ? 'warning' : severityOfRepeats(counted, first, second),
      cause:
        counted.repeats === 0
          ? `Clients refused ${formatCount(naks.length)} deliveries (nak) while Jetlab listened.`
          : describeRepeats(counted, deliveries),
      evidence: [
        repeatsMeanwhile(context),
        ...(naks.length === 0 ? [] : [{ label: 'Refused (nak)', value: `${naks.length} while Jetlab listened` }]),
        ...(failing
          ? [{ label: 'Delivered again and again', value: `sequence ${failing.seq}, ${failing.deliveries} times` }]
          : second.num_redelivered > 0
            ? blocking(context)
            : []),
      ],
      effect: `The server delivers again when a client refuses a message, or has not acked it within ${wait}. That time also runs while the message waits in the client.`,
      ways: [
        advice(
          failing
            ? 'Correct the client, or let it end the message with term'
            : isRefusing
              ? 'Find out why the clients refuse messages'
              : `If it goes on, and a client needs longer for all messages that it takes at once, raise ${setting}, or let it report progress`,
        ),
      ],
    };
  },
};

/** Says that the counters of a consumer with a filter can hide any number of repetitions. */
export const hiddenRepeats: Rule<ConsumerCase> = {
  code: 'consumer.hidden-repeats',
  isAside: true,
  isFor: ({ config, second }) =>
    config.ack_policy !== 'none' && config.max_deliver !== 1 && second.delivered.consumer_seq > 1,
  judge(context) {
    const { takesAll, gone } = tally(context);
    if (takesAll || (gone === 0 && context.everMatching != null)) return null;
    return notChecked('How many deliveries were repeated', 'it is unknown how many messages have matched its filter');
  },
};

/**
 * Finds a consumer that has forgotten its deliveries in a reset or a node restart. Its counters cannot show which
 * messages it has delivered a second time since then.
 */
export const startedOver: Rule<ConsumerCase> = {
  code: 'consumer.started-over',
  isAside: true,
  judge(context) {
    const change = lastStartOver(context);
    if (change === undefined) return null;
    const isReset = change.kind === 'reset';
    return {
      severity: isReset ? 'info' : 'warning',
      cause: isReset
        ? 'The consumer was reset.'
        : 'The consumer has its state in the memory of one node, which has restarted.',
      since: change.at,
      evidence: isReset ? [] : [{ label: 'mem_storage', value: 'true' }],
      effect:
        'Its counters began again then. Messages that clients had acked before can come again, and no counter shows it.',
      ways: isReset ? [] : [createAgain(context, 'Create the consumer again without mem_storage')],
    };
  },
};

/** Finds a consumer whose stream seems to have lost its storage. */
export const movedBack: Rule<ConsumerCase> = {
  code: 'consumer.moved-back',
  isAside: true,
  judge({ second }) {
    if (!isMovedBack(second)) return null;
    const cause = describeMovedBack('The consumer', second);
    return { severity: 'warning', cause, evidence: [], effect: MOVED_BACK_EFFECT, ways: [] };
  },
};

/** Finds stored messages that the consumer has passed without counting a delivery. */
export const skippedStored: Rule<ConsumerCase> = {
  code: 'consumer.skipped',
  isAside: true,
  isFor: (context) => lastStartOver(context) === undefined,
  judge(context) {
    const count = countSkipped(context);
    if (count === 0) return null;
    return {
      severity: 'info',
      cause: `The consumer is past at least ${formatCountOf(count, 'stored message')} for which it counts no delivery.`,
      evidence: [],
      effect:
        'A filter that is widened does not go back to earlier messages. The counters look the same after a reset, which forgets earlier deliveries.',
      ways: [advice('If clients have missed them, read them with another consumer')],
    };
  },
};

/** Finds a rollup that was stored while the consumer existed. */
export const rolledUpForIt: Rule<ConsumerCase> = {
  ...rolledUp,
  isFor: ({ background, created }) => (background?.newest?.rollup?.at ?? 0) > (created ?? 0),
};

const WHETHER_MISSED = 'Whether messages were gone before it got them';

/** Finds messages that the stream removed before they were delivered. */
export const missed: Rule<ConsumerCase> = {
  code: 'consumer.missed',
  isAside: true,
  isFor: ({ of, leader }) => !isCopyBehind(of, leader),
  judge(context) {
    const { stream, flow, of, now } = context;
    const counted = tally(context);
    if (counted.gone === 0 && lastEmptying(context)) return null;
    if (counted.gone === 0)
      return ruledOut(`${stream} has a message for each of its sequences.`, {
        messages: of.messages,
        last_seq: of.last_seq,
      });
    if (skipsSequences(flow?.config))
      return notChecked(WHETHER_MISSED, `${stream} also skips the sequences of the messages that it filters out`);
    if (!counted.takesAll) {
      const overtaken = overtakenByLimit(context);
      if (overtaken !== null) return overtaken;
      const hint =
        of.retention === 'limits' ? '' : `. The diagnosis of ${stream} compares their number with the deliveries`;
      const because = `no server keeps the subjects of the messages that are gone${hint}`;
      return notChecked(WHETHER_MISSED, because);
    }
    const skipped = skippedMeanwhile(context);
    if (skipped === 0 && of.retention !== 'limits' && lastStartOver(context))
      return notChecked(WHETHER_MISSED, 'its counters began again, and no longer show the acks that removed messages');
    const limits = flow ? limitsAtWork(flow, now) : [];
    if (counted.unread === 0 && skipped === 0) {
      const because = 'repeated deliveries can hide a loss in the counters';
      return counted.repeats > 0 && limits.length > 0 ? notChecked(WHETHER_MISSED, because) : null;
    }
    const meanwhile = skipped === 0 ? '' : `, ${skipped} of them in ${formatLength(context.apartMs)}`;
    const severity = severityOfUnread({ ...counted, lost: counted.lost + skipped }, context);
    return {
      severity,
      cause: `At least ${messages(Math.max(counted.unread, skipped))} of ${stream} went without a delivery to this consumer${meanwhile}${unreadCaveat(counted, of.mirror !== null)}.`,
      evidence: limits.map((value) => ({ label: 'Limit', value })),
      effect: 'The stream does not have them now.',
      ways:
        severity === 'info' || limits.length === 0
          ? []
          : [action('stream.edit', { stream }, advice('Raise the limit, or read sooner'))],
    };
  },
};

/**
 * Finds a consumer with a filter whose stream is removing messages that the consumer has not reached. Their subjects
 * are unknown, so they cannot be counted.
 */
function overtakenByLimit(context: ConsumerCase): Omit<Finding, 'code'> | null {
  const { stream, flow, first, second, now } = context;
  if (flow === undefined || (flow.config.retention ?? 'limits') !== 'limits') return null;
  const limits = limitsAtWork(flow, now);
  const { first_seq: oldest } = flow.second;
  const isBehind = first.num_pending > 0 && second.num_pending > 0 && second.delivered.stream_seq < oldest - 1;
  if (!isBehind || limits.length === 0 || oldest <= flow.first.first_seq) return null;
  const severity = severityOfUnread({ ...tally(context), lost: 1 }, context);
  return {
    severity,
    cause: `${stream} is removing messages that this consumer has not reached.`,
    evidence: [
      { label: 'Position', value: `sequence ${second.delivered.stream_seq}` },
      { label: 'Oldest stored', value: `sequence ${oldest}` },
      ...limits.map((value) => ({ label: 'Limit', value })),
    ],
    effect: 'Those that match its filter go without a delivery. No server tells how many match.',
    ways: severity === 'info' ? [] : [action('stream.edit', { stream }, advice('Raise the limit, or read sooner'))],
  };
}

/** Counts the sequences that the consumer passed between the two samples without delivering their messages. */
function skippedMeanwhile({ first, second, of, config }: ConsumerCase): number {
  // Count nothing if the stream has gaps, because the missing messages may have been removed before the consumer was
  // created.
  const hasGaps = of.messages !== of.last_seq - of.first_seq + 1;
  if (hasGaps || first.delivered.consumer_seq === 0 || config.deliver_policy === 'last_per_subject') return 0;
  const moved = second.delivered.stream_seq - first.delivered.stream_seq;
  const deliveries = second.delivered.consumer_seq - first.delivered.consumer_seq;
  return deliveries < 0 ? 0 : Math.max(0, moved - deliveries);
}

/** Finds messages that the stream deleted while this consumer waited for their ack. */
export const deletedUnacked: Rule<ConsumerCase> = {
  ...deletedBeforeAck,
  code: 'consumer.deleted-unacked',
  isFor: ({ background, created }) =>
    (background?.changes ?? []).some(({ kind, at }) => kind === 'unacked' && at > (created ?? 0)),
};

/** Says that a limit may have removed messages that clients still held. Only the lab's history shows that. */
export const maybeDeletedUnacked: Rule<ConsumerCase> = {
  code: 'consumer.maybe-deleted-unacked',
  isAside: true,
  isFor: ({ config, second, background }) =>
    config.ack_policy !== 'none' && second.delivered.consumer_seq > 0 && !background?.changes,
  judge(context) {
    const { flow, now } = context;
    if (flow === undefined || tally(context).gone === 0 || limitsAtWork(flow, now).length === 0) return null;
    return notChecked(
      'Whether a limit removed delivered messages before their ack',
      'the counters then look as after an ack',
    );
  },
};

/** Finds messages that a client has terminated. The counters treat them as acked. */
export const terminated: Rule<ConsumerCase> = {
  code: 'consumer.terminated',
  isAside: true,
  judge({ background, created, of }) {
    const last = background?.changes?.find(({ kind, at }) => kind === 'terminated' && at > (created ?? 0));
    if (last === undefined) return null;
    return {
      severity: 'info',
      cause: 'A client has ended deliveries with term.',
      since: last.at,
      evidence: [],
      effect: `The counters treat these messages as acked.${of.retention === 'limits' ? '' : ' The stream can delete them as after an ack.'}`,
      ways: [advice('If they should be tried again, let the client use nak in place of term')],
    };
  },
};

/**
 * Finds another push consumer with the same deliver subject. Its messages also reach the clients of the diagnosed
 * consumer.
 */
export const sharedSubject: Rule<ConsumerCase> = {
  code: 'consumer.shared-deliver-subject',
  isAside: true,
  isFor: isPush,
  judge({ config, background }) {
    const others = (background?.consumers ?? []).filter((other) => other.deliverSubject === config.deliver_subject);
    if (others.length === 0) return null;
    return {
      severity: 'warning',
      cause: `${config.deliver_subject} is also the deliver subject of ${formatFew(others.map(({ name }) => name))}.`,
      evidence: [],
      effect: 'A client that subscribes to it can get a message once for each of these consumers.',
      ways: [advice('Give each consumer a deliver subject of its own. To share work, let clients share one consumer')],
    };
  },
};

/**
 * Finds a push consumer whose deliver subject has several subscribers outside a queue group. Each of them gets every
 * message, but the server counts one delivery.
 */
export const fannedOut: Rule<ConsumerCase> = {
  code: 'consumer.several-subscribers',
  isAside: true,
  judge({ config: { deliver_subject: subject }, listeners }) {
    const plain = (listeners ?? []).filter(
      (client) => client.subject === subject && client.queue === null && !client.name?.startsWith('jetlab-'),
    );
    if (plain.length < 2) return null;
    return {
      severity: 'warning',
      cause: `${subject} has ${formatCount(plain.length)} subscribers outside a queue group: ${formatFew(plain.map(nameOfClient))}.`,
      evidence: [],
      effect: 'Each of them gets each message, and the counters show one delivery.',
      ways: [
        advice('To share the work, use a pull consumer, or a consumer with a deliver_group that the clients join'),
      ],
    };
  },
};

/** Finds a consumer that was deleted and created again, whose counters therefore hide what the earlier one delivered. */
export const recreated: Rule<ConsumerCase> = {
  code: 'consumer.recreated',
  isAside: true,
  judge({ background, config }) {
    const deletions = (background?.changes ?? []).filter(({ kind }) => kind === 'deletion');
    if (deletions.length === 0) return null;
    return {
      severity: 'info',
      cause: 'A consumer of this name was deleted earlier. The counters above begin with the present one.',
      evidence: [{ label: 'deliver_policy', value: config.deliver_policy ?? 'all' }],
      effect: 'A new consumer knows no earlier acks, and starts where its deliver_policy says.',
      ways: [
        advice(
          'Some clients delete a consumer that they created when they unsubscribe. Create it apart, and bind to it',
        ),
      ],
    };
  },
};

/** Finds `ack_policy: all` on a consumer that several clients seem to share, or whose clients nak messages. */
export const acksAll: Rule<ConsumerCase> = {
  code: 'consumer.acks-all',
  isAside: true,
  isFor: ({ config }) => config.ack_policy === 'all',
  judge(context) {
    const { first, second, naks, listeners } = context;
    const idle = standsStill(context) ? Math.min(first.num_waiting, second.num_waiting) : 0;
    const clients = isPush(context) ? (listeners ?? []).length : pullers(context).length;
    const sign =
      (clients > 1 && `${clients} clients share it`) ||
      (naks.length > 0 && 'clients refuse messages') ||
      (clients === 0 && Boolean(context.config.deliver_group) && 'its queue group lets several clients share it');
    if (sign === false && idle < 2) return null;
    return {
      // Waiting requests alone prove nothing, because one `consume()` can keep two of them open.
      severity: sign === false ? 'info' : 'warning',
      cause: `The consumer has ack_policy all, and ${sign || `${idle} requests for messages wait, of one client or of several`}.`,
      evidence: [{ label: 'ack_policy', value: 'all' }, ...pullers(context)],
      effect:
        'An ack also acks all earlier messages, even those that a client still holds or has refused. They count as done, and no counter shows it.',
      ways: [
        createAgain(context, 'Let one client work in order, or create the consumer again with ack_policy explicit'),
      ],
    };
  },
};
