import { ruledOut } from '#basics/check/check-result.ts';
import { formatCount, formatCountOf, formatFew } from '#basics/text/count.ts';
import { formatLength, formatUptime } from '#basics/text/elapsed.ts';
import type { Worker } from '#broker/observe/call/model/activity.ts';
import { ackWaitMs } from '#features/consumer/model/at-work.ts';
import type { Finding, Remedy } from '../finding.ts';
import { action, advice, timeOf, waiting } from '../format.ts';
import { labLimit } from '../lab-limit.ts';
import { inParallel } from '../risks.ts';
import { LASTING_MS } from '../watch-time.ts';
import { blockedForMs, STUCK_MS, waitsSince } from './blocked.ts';
import {
  hasAdvanced,
  isAbandoned,
  isAcking,
  isAsked,
  isFull,
  isSingle,
  lastDelivery,
  nameOf,
  nextOf,
  seenOf,
  type ConsumerCase,
} from './case.ts';
import { blocking, figures } from './facts.ts';
import { atLimit, describeHanging, describeProgress, holders, inspectBlocking, retried } from './held.ts';
import { isExtended, nextRedelivery, redeliveryWait } from './redelivery-time.ts';
import { createAgain, edit } from './remedies.ts';
import type { ConsumerRule } from './rule.ts';
import { whyRepeats } from './why-repeats.ts';

/** A consumer at this share of its `max_ack_pending` delivers only as fast as acks come. */
export const NEARLY = 0.8;
/** A lower `max_ack_pending` is reached whenever the clients work. */
export const SMALL = 10;

/** Finds a consumer that `max_ack_pending` stops or slows. */
export const full: ConsumerRule = {
  code: 'consumer.full',
  area: 'acks',
  needs: 'counters',
  inList: (_, context) => atLimit(context),
  isFor: ({ config }) => config.ack_policy !== 'none' && (config.max_ack_pending ?? 0) > 0,
  judge(context) {
    const { second, config, now } = context;
    const { max_ack_pending: most = 0 } = config;
    const isStopped = isFull(context) && isBlocked(context);
    if (!isStopped && !isSlowed(context))
      return isFull(context)
        ? null
        : ruledOut('It is below its limit of messages without an ack.', {
            num_ack_pending: second.num_ack_pending,
            max_ack_pending: most,
          });
    const own = labLimit(context.limits, 'max_ack_pending', most);
    const reason = retried(context) > 0 ? whyRepeats(context) : null;
    const hanging = isStopped ? describeHanging(context) : null;
    const lastAck = timeOf(second.ack_floor.last_active);
    return {
      severity: isStopped ? severityOfStop(context) : isLate(context) ? 'warning' : 'info',
      cause: `${describeLimit(context, isStopped)}${own.sentence}`,
      effect: reason
        ? `Some of them came again: ${reason.because}.`
        : hanging
          ? `${hanging.sentence} ${waiting(second.num_pending)}.`
          : describeEffect(context),
      since: null,
      evidence: [
        ...holders(context),
        {
          label: 'Last ack',
          value:
            lastAck === null
              ? second.ack_floor.consumer_seq === 0
                ? 'the ack floor has never moved'
                : 'not reported'
              : `${formatUptime(now - lastAck)} ago`,
        },
        ...blocking(context),
        { label: 'max_ack_pending', value: String(most) },
        redeliveryWait(context),
        ...nextRedelivery(context),
        ...figures(context),
      ],
      ways: reason?.ways ?? [...(hanging ? [hanging.way] : remedies(context)), ...inspectBlocking(context)],
    };
  },
};

/**
 * Whether pending messages cannot be delivered because `max_ack_pending` is reached. This is not the case if a message
 * is due for redelivery: the consumer then waits for a client, not for an ack.
 */
function isBlocked(context: ConsumerCase): boolean {
  const { second } = context;
  const isMoving = hasAdvanced(context) && !(isSingle(context) && retried(context) >= second.num_ack_pending);
  return second.num_pending > 0 && !isMoving && !isAbandoned(context) && nextOf(context).gets !== 'messages';
}

/** Whether it delivers, but stays at its limit while workers are idle or messages are late. */
function isSlowed(context: ConsumerCase): boolean {
  const {
    first,
    second,
    config: { max_ack_pending: most = 0 },
  } = context;
  const isNear = [first, second].every((sample) => sample.num_pending > 0 && sample.num_ack_pending >= most * NEARLY);
  if (!isNear || second.paused || !hasAdvanced(context)) return false;
  return most < SMALL ? idleWorkers(context).length > 0 : isLate(context);
}

const isLate = (context: ConsumerCase): boolean => context.now - waitsSince(context) > LASTING_MS;

/** The workers that wait for a message while others hold all that the consumer allows. */
export function idleWorkers(context: ConsumerCase): Worker[] {
  const open = seenOf(context)?.workers.filter(({ closedAt }) => closedAt === null) ?? [];
  const idle = open.filter(({ holds, pull }) => holds === 0 && pull?.isOpen !== false);
  return open.length > (context.config.max_ack_pending ?? 0) && idle.length < open.length ? idle : [];
}

/** Whether `ack_wait` has passed without a redelivery, which only a delayed nak or reports of progress explain. */
function isOverdue(context: ConsumerCase): boolean {
  const { now, config } = context;
  return now - (lastDelivery(context) ?? now) > ackWaitMs(config) && !config.backoff?.length;
}

/** Whether messages have waited behind `max_ack_pending` for longer than the work of clients explains. */
export function isStuckAtLimit(context: ConsumerCase): boolean {
  if (!isFull(context) || context.second.num_pending === 0 || (isOverdue(context) && isExtended(context))) return false;
  const mayWork = (context.config.max_ack_pending ?? 0) < SMALL || Boolean(context.inProgress);
  return blockedForMs(context) > (mayWork ? STUCK_MS : LASTING_MS);
}

function severityOfStop(context: ConsumerCase): Finding['severity'] {
  if (retried(context) > 0) return 'critical';

  const isDelayed = isOverdue(context) && isAsked(context) && !context.second.paused;
  return isStuckAtLimit(context) ||
    describeHanging(context) !== null ||
    isDelayed ||
    (idleWorkers(context).length > 0 && isLate(context))
    ? 'warning'
    : 'info';
}

function describeLimit(context: ConsumerCase, isStopped: boolean): string {
  const {
    second: { num_pending: pending, num_ack_pending: open, num_waiting: requests },
    config: { max_ack_pending: most = 0 },
  } = context;
  const idle = idleWorkers(context).length;
  const limit = `max_ack_pending of ${nameOf(context)} is ${formatCount(most)}`;
  if (idle > 0) return `${formatCountOf(idle, 'worker is', 'workers are')} idle while ${waiting(pending)}: ${limit}.`;
  if (requests > 1 && seenOf(context) === undefined && most < SMALL)
    return `${requests} requests wait while ${waiting(pending)}: ${limit}.`;
  return `${nameOf(context)} delivers ${isStopped ? 'no new message' : 'only as fast as acks come'}: ${formatCountOf(open, 'message has', 'messages have')} no ack, and max_ack_pending is ${formatCount(most)}.`;
}

function describeEffect(context: ConsumerCase): string {
  const { second, config } = context;
  const isShared = idleWorkers(context).length > 0 || (second.num_waiting > 1 && (config.max_ack_pending ?? 0) < SMALL);
  if (isShared) return `max_ack_pending counts for all clients together.${describeProgress(context)}`;
  const stuckMs = blockedForMs(context);
  const still =
    stuckMs <= LASTING_MS
      ? ''
      : lastDelivery(context) === null
        ? `, one for ${formatUptime(stuckMs)} or longer. The server reports no time of the last delivery, as after a restart`
        : `. Its counters show no delivery and no ack for ${formatUptime(stuckMs)} or longer`;
  const delay = seenOf(context)?.naks?.delayMs;
  const delayed = delay
    ? ` A message that was naked with a delay (${formatLength(delay)}) counts as held too.`
    : isOverdue(context) && isAsked(context) && !context.inProgress
      ? ' None was delivered again within ack_wait, as after a report of progress or a nak with a delay.'
      : '';
  return `${waiting(second.num_pending)}${still}.${describeProgress(context)}${delayed}`;
}

/** A higher limit comes first only if clients do answer. Otherwise it would hide that they do not. */
function remedies(context: ConsumerCase): Remedy[] {
  const seen = seenOf(context);
  const holding = seen?.workers.filter(({ holds }) => holds > 0) ?? [];
  if (holding.length > 0 && holding.every(({ closedAt }) => closedAt !== null))
    return [
      advice('Wait for ack_wait, after which they come again. Before a program ends, let it answer what it holds'),
    ];
  const ackedMs = context.now - (timeOf(context.second.ack_floor.last_active) ?? 0);
  const hasAnswers = isAcking(context) || Boolean(context.inProgress || seen?.naks?.delayMs) || ackedMs < STUCK_MS;
  if (hasAnswers || (idleWorkers(context).length > 0 && !isOverdue(context))) return [holdMore(context)];
  const programs = formatFew([...new Set(holding.map(({ program }) => program))], 2);
  const check = programs
    ? `Check that ${programs} acks each message, and that its handler does not hang`
    : `Check that the clients ${isAsked(context) ? '' : 'run, '}ack each message, and may publish to $JS.ACK.>`;
  return [advice(check), holdMore(context)];
}

/** Returns the remedy that raises `max_ack_pending`, within the limits of the stream and the lab. */
function holdMore(context: ConsumerCase): Remedy {
  const { stream, flow, limits, second, config } = context;
  if (config.ack_policy === 'all') return createAgain(context, inParallel('Let clients hold more', config));
  const [ofLab] = labLimit(limits, 'max_ack_pending', config.max_ack_pending).remedies;
  if (ofLab) return advice(inParallel(ofLab.text, config));
  const ofStream = flow?.config.consumer_limits?.max_ack_pending ?? 0;
  if (ofStream > 0 && ofStream <= (config.max_ack_pending ?? 0)) {
    const text = `To let clients hold more, first raise max_ack_pending in the consumer_limits of ${stream}`;
    return action('stream.edit', { stream }, advice(inParallel(text, config)));
  }
  const most = Math.min(ofStream > 0 ? ofStream : Infinity, limits?.values.max_ack_pending ?? Infinity);
  const raised = Math.min(Math.max(second.num_ack_pending * 10, seenOf(context)?.workers.length ?? 0), most);
  // Outside the lab, add a caveat: the servers may limit `max_ack_pending`, and Jetlab knows that limit only for the
  // lab.
  const unknown = limits === undefined && context.calls === undefined ? ', if the servers allow that many' : '';
  return edit(
    context,
    inParallel(`To be faster, let clients hold more${unknown}`, config),
    `max_ack_pending=${raised}`,
  );
}
