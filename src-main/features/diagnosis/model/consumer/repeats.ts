import { notChecked } from '#basics/check/check-result.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import type { ConsumerFigures } from '#features/stream/model/consumer.ts';
import { hasWholeHistory } from '../background.ts';
import type { FilterCount } from '../balance/filter-count.ts';
import { describeRepeats, isMovedBack, redeliveredInFlight, type Tally } from '../balance/tally.ts';
import { formatHeard, severalReceivers } from '../clients.ts';
import type { Finding } from '../finding.ts';
import { advice, duration, messages } from '../format.ts';
import { newConsumers } from '../from-calls.ts';
import { inParallel, withLongerWait } from '../risks.ts';
import { isPush, lastStartOver, nameOf, seenOf, subscribers, tally, type ConsumerCase } from './case.ts';
import { blocking, repeatsMeanwhile } from './facts.ts';
import { redelivers } from './held.ts';
import { lastDelivered, untilMaxDeliver } from './last-delivery.ts';
import { createAgain, endWithTerm } from './remedies.ts';
import type { ConsumerRule } from './rule.ts';
import { describeUnknownStart } from './unread.ts';
import { explained } from './why-repeats.ts';

/* The rules in this file find messages that clients get twice, whether or not another rule knows the cause. */

/** The share of repeated deliveries above which the wasted work matters. */
const MANY = 0.1;
/**
 * Restarting a client causes a few redeliveries, which is normal. So a count below `FEW.repeats` is a warning only if
 * it is at least `FEW.share` of all deliveries.
 */
const FEW = { repeats: 10, share: 0.4 };

/**
 * Whether several redeliveries are happening now: redelivered messages are in flight, or there were more deliveries
 * between the samples than the stream sequence advanced. Neither a filter nor a stream limit can cause these signs.
 */
function repeatsNow(first: ConsumerFigures, second: ConsumerFigures): boolean {
  if (second.paused) return false;
  const passed = second.delivered.stream_seq - first.delivered.stream_seq;
  const meanwhile = passed < 0 ? 0 : second.delivered.consumer_seq - first.delivered.consumer_seq - passed;
  return Math.max(redeliveredInFlight(first), redeliveredInFlight(second), meanwhile) > 1;
}

/** With this many repetitions, a redelivered message that holds the ack floor back is more than a normal retry. */
const STUCK_REPEATS = 5;

/** Whether the ack floor stays behind a redelivered message. That shows one failing message among many that succeed. */
function holdsFloor({ repeats }: Tally, first: ConsumerFigures, second: ConsumerFigures): boolean {
  if (first.ack_floor.stream_seq !== second.ack_floor.stream_seq || second.paused) return false;
  const isRetried = [first, second].every((sample) => redeliveredInFlight(sample) > 0);
  const deliveries = second.delivered.consumer_seq - second.ack_floor.consumer_seq;
  // A purge can inflate this, so `repeats` often lacks it. Beside a redelivered message, it is enough for a warning.
  const surplus = deliveries - (second.delivered.stream_seq - second.ack_floor.stream_seq);
  return isRetried && Math.max(surplus, Math.min(repeats, deliveries)) >= STUCK_REPEATS;
}

/**
 * The severity of repeated deliveries. A few old redeliveries are normal. Ongoing redeliveries are a warning however
 * small their share is, because `tally` is only a lower bound, and can be far too low.
 */
function severityOfRepeats(
  tally: Tally,
  first: ConsumerFigures,
  second: ConsumerFigures,
  watched: FilterCount | undefined,
): Finding['severity'] {
  if (
    tally.repeats > 0 &&
    ((watched?.repeats ?? 0) > 1 || repeatsNow(first, second) || holdsFloor(tally, first, second))
  )
    return 'warning';
  const deliveries = second.delivered.consumer_seq;
  // If the server reports no redelivered message, apparent repeats may just come from a filter change. In that case use
  // the count that holds even if the filter was changed.
  const repeats = tally.reportedRepeats > 0 ? tally.repeats : tally.repeatsWithAnyFilter;
  return isLargeShare(repeats, deliveries) ? 'warning' : 'info';
}

/** Whether so many of the deliveries were repeated that the wasted work matters. */
export function isLargeShare(repeats: number, deliveries: number): boolean {
  return repeats > 1 && repeats >= deliveries * (repeats < FEW.repeats ? FEW.share : MANY);
}

export const repeated: ConsumerRule = {
  code: 'consumer.repeats',
  area: 'acks',
  needs: 'counters',
  concernsStream: () => true,
  inList: redelivers,
  role: 'note',
  isFor: ({ second }) => second.delivered.consumer_seq > 0,
  judge(context) {
    const { config, first, second, naks, held, repeatsHeard = 0 } = context;
    const counted = tally(context);
    const deliveries = second.delivered.consumer_seq;
    const isRefusing = naks.length > 1 && config.max_deliver !== 1;
    if (counted.repeats === 0 && !isRefusing) return null;
    const steps = config.backoff ?? [];
    const setting = steps.length > 0 ? 'the steps of backoff' : 'ack_wait';
    const wait =
      steps.length > 0
        ? `the step of its backoff, which is now ${steps.map(duration).join(', ')}`
        : `ack_wait, which is now ${duration(config.ack_wait)}`;
    const failing = [...(held ?? []), ...naks].findLast((message) => message.deliveries >= FEW.repeats);
    const isStuck = holdsFloor(counted, first, second);
    const floor = ` The ack floor stays at sequence ${second.ack_floor.stream_seq}, and the server counts ${messages(second.num_redelivered)} as redelivered.`;
    return explained(context, {
      severity:
        failing || isRefusing || repeatsHeard > 1
          ? 'warning'
          : severityOfRepeats(counted, first, second, context.watched),
      cause:
        counted.repeats === 0
          ? `Clients of ${nameOf(context)} refused ${formatHeard(naks)} deliveries (nak) while Jetlab listened.`
          : describeRepeats(counted, deliveries, nameOf(context)) + (isStuck ? floor : ''),
      evidence: [
        ...repeatsMeanwhile(context),
        ...(naks.length === 0 ? [] : [{ label: 'Refused (nak)', value: `${formatHeard(naks)} while Jetlab listened` }]),
        ...(failing
          ? [
              {
                label: lastDelivered(context).includes(failing.seq)
                  ? 'Had its last delivery'
                  : 'Delivered again and again',
                value: `sequence ${failing.seq}, ${failing.deliveries} times`,
              },
            ]
          : second.num_redelivered > 0
            ? blocking(context)
            : []),
      ],
      effect: `The server delivers again when a client refuses a message, or has not acked it within ${wait}${untilMaxDeliver(config)}. That time also runs while the message waits in the client.`,
      ways: [
        // With many redelivered messages, the clients are more likely slow than failing.
        ...(isStuck && !failing && second.num_redelivered === 1 ? [endWithTerm(context)] : []),
        failing
          ? endWithTerm(context)
          : advice(
              isRefusing
                ? 'Find out why the clients refuse messages'
                : withLongerWait(
                    `If it goes on, let a client take fewer messages at once or report progress, or raise ${setting}`,
                    context.flow?.config,
                  ),
            ),
      ],
    });
  },
};

/** Reports the number of redeliveries as "not checked" if a filter, an unknown start or a loss can hide them. */
export const hiddenRepeats: ConsumerRule = {
  code: 'consumer.hidden-repeats',
  role: 'aside',
  judge(context) {
    const because = whyRepeatsHide(context);
    return because === null ? null : notChecked('How many deliveries were repeated', because);
  },
};

/** Reports as "not checked" the events that would make a count of repeated or unread messages wrong. */
export const assumedHistory: ConsumerRule = {
  code: 'consumer.assumed-history',
  role: 'aside',
  judge(context) {
    const { repeats, reportedRepeats, unread } = tally(context);
    if (unread === 0 && (repeats === reportedRepeats || hasWholeHistory(context.background))) return null;
    return notChecked(
      'Whether it was reset or once had another filter, or the stream lost its storage or skipped sequences in a purge',
      'the counters then look as after a loss or a repetition',
    );
  },
};

/** Why the counters can hide any number of redeliveries; `null` if they cannot. */
export function whyRepeatsHide(context: ConsumerCase): string | null {
  const { config, second, everMatching } = context;
  if (config.ack_policy === 'none' || config.max_deliver === 1 || second.delivered.consumer_seq <= 1) return null;
  const { takesAll, gone, unread, isStartUnknown, isExact } = tally(context);
  if (isExact) return null;
  if (!takesAll && (gone > 0 || everMatching == null)) return 'it is unknown how many messages have matched its filter';
  if (isStartUnknown) return describeUnknownStart(context);
  return unread > 0 ? 'each message that went unread can hide one repetition' : null;
}

/**
 * Finds a consumer that has forgotten its deliveries in a reset or a node restart. Its counters cannot show which
 * messages it has delivered a second time since then.
 */
export const startedOver: ConsumerRule = {
  code: 'consumer.started-over',
  role: 'aside',
  judge(context) {
    const change = lastStartOver(context);
    if (context.hasStartedOver && (change === undefined || seenOf(context)?.resetBy))
      return {
        severity: 'info',
        cause:
          'Its counters went back or began again while Jetlab watched. The figures are those of the time after that.',
        evidence: [],
        effect: 'A reset, a new consumer of this name or a new leader can do that. Messages can then come again.',
        ways: [],
      };
    if (change === undefined) return null;
    const isReset = change.kind === 'reset';
    return {
      severity: isReset ? 'info' : 'warning',
      cause: isReset
        ? `The consumer was reset${seenOf(context)?.resetBy ? ` by ${seenOf(context)?.resetBy?.program}` : ''}.`
        : 'The consumer has its state in memory, and all nodes that had it were restarted.',
      since: change.at,
      evidence: isReset ? [] : [{ label: 'mem_storage', value: 'true' }],
      effect:
        'Its counters began again then. Stored messages that clients had got before can come again, and no counter shows it.',
      ways: isReset ? [] : [createAgain(context, 'Create the consumer again without mem_storage')],
    };
  },
};

/** Finds a consumer whose stream seems to have lost its storage. */
export const movedBack: ConsumerRule = {
  code: 'consumer.moved-back',
  needs: 'samples',
  concernsStream: () => true,
  role: 'aside',
  judge(context) {
    const { second } = context;
    if (!isMovedBack(second)) return null;
    return {
      severity: 'warning',
      cause: `${nameOf(context)} counts ${formatCountOf(second.delivered.consumer_seq, 'delivery', 'deliveries')}, but is at sequence 0 of the stream.`,
      evidence: [],
      effect: 'The server moves a consumer back like this when the stream has lost its storage.',
      ways: [advice('Look at the log and the disk of its server')],
    };
  },
};

/**
 * Finds another push consumer with the same deliver subject. Its messages also reach the clients of the diagnosed
 * consumer.
 */
export const sharedSubject: ConsumerRule = {
  code: 'consumer.shared-deliver-subject',
  concernsStream: () => true,
  role: 'aside',
  isFor: isPush,
  judge({ config, background }) {
    const others = (background?.consumers ?? []).filter((other) => other.deliverSubject === config.deliver_subject);
    if (others.length === 0) return null;
    return {
      severity: 'warning',
      cause: `${config.deliver_subject} is also the deliver subject of ${formatFew(others.map(({ name }) => name))}.`,
      evidence: [],
      effect: 'A client that subscribes to it can get a message once for each of these consumers.',
      ways: [
        advice(
          'Stop the clients, then give each consumer a deliver subject of its own. To share work, let clients share one consumer',
        ),
      ],
    };
  },
};

/**
 * Finds a push consumer whose deliver subject has several queue groups or subscribers outside one. Each of them gets
 * every message, but the server counts one delivery.
 */
export const fannedOut: ConsumerRule = {
  code: 'consumer.several-subscribers',
  concernsStream: () => true,
  role: 'aside',
  judge(context) {
    const { config } = context;
    const receivers = severalReceivers(subscribers(context));
    if (receivers === null || context.second.push_bound === false) return null;
    return {
      severity: 'warning',
      cause: `${config.deliver_subject} has ${receivers}.`,
      evidence: [],
      effect: 'Each of them gets each message, and the counters show one delivery.',
      ways: [
        advice(
          inParallel(
            config.deliver_group
              ? `To share the work, let all clients join the queue group ${config.deliver_group}`
              : 'To share the work, use a pull consumer, or a consumer with a deliver_group that the clients join',
            config,
          ),
        ),
      ],
    };
  },
};

/** A server reports the deletions of a stream and of its consumers within this time. */
const TOGETHER_MS = 1_000;

/**
 * Finds a consumer that was deleted and created again, whose counters therefore hide what the earlier one delivered.
 */
export const recreated: ConsumerRule = {
  code: 'consumer.recreated',
  role: 'aside',
  judge({ background, config }) {
    const changes = background?.changes ?? [];
    const deletion = changes.find(({ kind }) => kind === 'deletion');
    if (deletion === undefined) return null;
    const evidence = [{ label: 'deliver_policy', value: config.deliver_policy ?? 'all' }];
    // The text says "unless it is from a backup", because Jetlab cannot see whether another client restored the stream.
    if (changes.some(({ isStreamDeletion, at }) => isStreamDeletion && at > deletion.at - TOGETHER_MS))
      return {
        severity: 'info',
        cause: 'A consumer of this name was deleted earlier, and so was its stream.',
        evidence,
        effect:
          'Unless it is from a backup, the present one knows no earlier acks, and starts where its deliver_policy says.',
        ways: [],
      };
    return {
      severity: 'info',
      cause: 'A consumer of this name was deleted earlier. The counters begin with the present one.',
      evidence,
      effect: 'A new consumer knows no earlier acks, and starts where its deliver_policy says.',
      ways: [
        ...(config.inactive_threshold
          ? [advice('If its clients pause for longer than inactive_threshold, raise that')]
          : []),
        advice(
          'If nobody meant that, create it apart and bind to it. Some clients delete a consumer that they created when they unsubscribe',
        ),
      ],
    };
  },
};

/** Like `newConsumers`, for the latest of these consumers. */
export const successor: ConsumerRule = {
  ...newConsumers,
  isFor: ({ calls, consumer }) => (calls?.replays?.consumer ?? consumer) === consumer,
};

/** Reports naks as "not checked" if the login may not subscribe to their advisories. */
export const unheardNaks: ConsumerRule = {
  code: 'consumer.unheard-naks',
  role: 'aside',
  isFor: ({ areNaksDenied, config }) => areNaksDenied === true && config.ack_policy !== 'none',
  judge: () =>
    notChecked(
      'Whether clients refuse messages (nak), where more time does not help',
      'this login may not subscribe to the advisories',
    ),
};
