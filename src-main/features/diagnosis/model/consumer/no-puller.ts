import { ruledOut } from '#basics/check/check-result.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { Worker } from '#broker/observe/call/model/activity.ts';
import { mayBeAtWork } from '#features/consumer/model/at-work.ts';
import type { Remedy } from '../finding.ts';
import { action, advice, command, messages } from '../format.ts';
import type { Cause } from '../rule.ts';
import {
  isAbandoned,
  isAsked,
  isFull,
  isPush,
  isSeenWhole,
  lastDelivery,
  nameOf,
  nextOf,
  owed,
  quietSince,
  seenOf,
  type ConsumerCase,
} from './case.ts';
import { blocking, figures, lastWorker, outstanding } from './facts.ts';
import { isStuckAtLimit, SMALL } from './full.ts';
import { atLimit } from './held.ts';
import { describeLastDelivered } from './last-delivery.ts';
import { nextDelivery } from './pulling.ts';
import type { ConsumerRule } from './rule.ts';

/** A delivery within this time counts as a sign of a running client, which may pull only occasionally. */
const RECENT_MS = 60_000;

/** Finds a pull consumer that has messages, and no client that asks for them. */
export const noPuller: ConsumerRule = {
  code: 'consumer.nobody-pulls',
  needs: 'counters',
  concernsStream: () => true,
  inList({ severity }, context) {
    if (isFull(context) && context.second.num_pending > 0) return atLimit(context);
    if (severity === 'info') return null;
    return {
      rank: 2,
      text: lastDelivery(context) === null ? 'No pull request waits' : 'No delivery for over a minute',
    };
  },
  area: 'clients',
  isFor: (context) => !isPush(context) && (isAsked(context) || isAbandoned(context)),
  judge(context) {
    const { num_waiting: requests } = context.second;
    if (isAsked(context))
      return requests > 0 ? ruledOut('A client asks for messages.', { num_waiting: requests }) : null;
    // Measure the time without a pull only from the arrival of the next undelivered message. Before that there was
    // nothing to deliver, so a client's pulls would have left no trace in the counters.
    const last = lastDelivery(context);
    const since = Math.max(quietSince(context) ?? context.created ?? 0, context.next?.at ?? 0);
    const isShort = context.now - since < RECENT_MS;
    const hasDelivered = context.second.delivered.consumer_seq > 0;
    const isRecent =
      hasDelivered &&
      (isShort || isBetweenRuns(context) || context.now - (seenOf(context)?.acks?.lastAt ?? 0) < RECENT_MS);
    const isForgotten = hasDelivered && last === null;
    const mayWork =
      context.second.num_ack_pending > 0 && !context.held && mayBeAtWork(context.config, context.now - (last ?? 0));
    const mayHaveNothing = context.second.num_ack_pending > 0 && nextOf(context).gets === 'unknown';
    const [worker] = seenOf(context)?.workers ?? [];
    const heard =
      context.pulls === null
        ? 'none: Jetlab cannot hear its requests, so one that was refused is unknown'
        : `none in ${formatLength(context.apartMs)}`;
    // The next request frees the place of a message that has had its last delivery.
    const unless = (context.config.max_deliver ?? -1) > 0 ? ' until one is acked or given up' : '';
    const limit = isFull(context)
      ? ` The consumer has reached max_ack_pending ${context.config.max_ack_pending}, so it delivers no new message${unless}. ${describeLastDelivered(context)}`.trimEnd()
      : '';
    const waits =
      context.config.replay_policy === 'original'
        ? `It counts ${messages(owed(context))} as waiting. With replay_policy original, that can lack one that it holds back`
        : outstanding(context);
    const finding: Cause = {
      severity:
        isRecent || mayWork
          ? isStuckAtLimit(context) && (context.config.max_ack_pending ?? 0) >= SMALL
            ? 'warning'
            : 'info'
          : isShort || isForgotten
            ? 'warning'
            : 'critical',
      cause: `${context.pulls === null && worker === undefined ? `No request for messages waits at ${nameOf(context)}` : `No client asks ${nameOf(context)} for messages`}${worker === undefined ? '' : `: ${worker.program} ${worker.closedAt === null ? 'is connected, but does not pull' : 'has disconnected'}`}.${limit}`,
      since: null,
      evidence: [
        ...lastWorker(context),
        { label: 'Requests heard', value: heard },
        ...(seenOf(context) ? [] : nextDelivery(context)),
        ...figures(context),
      ],
      effect: `${waits}.${isForgotten ? ' The server has forgotten the time of the last delivery, as after a restart or a change of leader.' : ''}${isRecent || isForgotten ? ' A client may ask only now and then.' : ''}${mayWork ? ' One that holds messages may still work, if it reports progress.' : ''}`,
      ways: [
        ...(seenOf(context) ? [] : checkRequestLimits(context)),
        worker
          ? restartWorker(worker)
          : advice(
              isRecent
                ? 'Watch for longer than its pauses (--for in a terminal). If it has ended, start it. If it runs, look whether its last request was refused, as for max_bytes'
                : seenOf(context)
                  ? 'Start the client. If it runs, compare the stream and the consumer in its code with these'
                  : 'Start the client. If it runs, look at the status that it gets: one whose request was refused may pause for long',
            ),
        ...pullByHand(context),
        ...(seenOf(context)
          ? []
          : [
              advice(
                context.denied === null
                  ? `If it runs, look for “Violation” in the log of its server: it must publish to $JS.API.CONSUMER.MSG.NEXT.${context.stream}.${context.consumer} and subscribe to its inbox`
                  : 'If it runs, compare the stream and the consumer in its code with these',
              ),
            ]),
      ],
    };
    if (!mayHaveNothing) return finding;
    const severity = finding.severity === 'info' ? 'info' : 'warning';
    // The call log shows whether a message was naked.
    if (isSeenWhole(context) && seenOf(context)?.naks === null) return { ...finding, severity };
    const lastTry = (context.config.max_deliver ?? -1) > 0 ? ', or have had its last delivery (max_deliver)' : '';
    return {
      ...finding,
      severity,
      evidence: [...blocking(context), ...finding.evidence],
      effect: `A missing client need not be the cause. The consumer counts ${messages(context.second.num_ack_pending)} without an ack. Such a message can be in work, or wait for the delay of a nak${lastTry}: then a client that asks does not get it.`,
      ways: [advice('Look whether the client still runs, and whether it has refused a message (nak)')],
    };
  },
};

/** Whether the clients come at intervals, as a batch job does, and the next one is not overdue. */
function isBetweenRuns(context: ConsumerCase): boolean {
  const [last, before] = seenOf(context)?.workers ?? [];
  if (!last?.closedAt || !before?.closedAt) return false;
  return context.now - last.closedAt < 2 * (last.connectedAt - before.closedAt);
}

function restartWorker({ program, closedAt }: Worker): Remedy {
  return closedAt === null
    ? command(`Look whether the loop of ${program} has ended or is blocked. Its last calls may tell`, 'calls', program)
    : advice(`Start ${program} again, unless it runs only now and then`);
}

/** Names the consumer's limits for requests, because a client whose request was refused may never ask again. */
function checkRequestLimits({ config }: ConsumerCase): Remedy[] {
  const limits = (['max_batch', 'max_expires', 'max_bytes'] as const).filter((limit) => (config[limit] ?? 0) > 0);
  if (limits.length === 0) return [];
  return [
    advice(
      `If a client runs, compare its requests with ${limits.join(' and ')}: the server refuses one that asks for more`,
    ),
  ];
}

/** Returns the remedy to try a pull, unless that would use up the message, or one of its limited deliveries. */
function pullByHand({ stream, consumer, config, second }: ConsumerCase): Remedy[] {
  if (config.ack_policy !== 'explicit' || (config.max_deliver ?? -1) > 0) return [];
  // A nak would move a redelivery behind the other ones.
  if (second.num_ack_pending > 1) return [];
  const text =
    'Pull a message yourself, to see that the consumer delivers. Give it back with a nak, after which it counts as redelivered';
  return [action('consumer.byHand', { stream, consumer }, advice(text))];
}
