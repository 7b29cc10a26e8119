import { ruledOut } from '#domain/check-result.ts';
import { formatCountOf } from '#domain/text/count.ts';
import { formatLength, formatUptime } from '#domain/text/elapsed.ts';
import { ackWaitMs } from '#features/consumer/model/at-work.ts';
import { describeRepeats } from '../balance/tally.ts';
import { byConnection, formatHeard, nameOfClient } from '../clients.ts';
import type { Remedy } from '../finding.ts';
import { action, advice, ago, command, messages, waiting, type Evidence, timeOf } from '../format.ts';
import { labLimit } from '../lab-limit.ts';
import { inParallel } from '../risks.ts';
import type { Cause, Rule } from '../rule.ts';
import { blockedForMs, STUCK_MS } from './blocked.ts';
import {
  isAbandoned,
  isAcking,
  isAsked,
  isFull,
  isPush,
  lastDelivery,
  nextOf,
  repeats,
  standsStill,
  subscribers,
  tally,
  type ConsumerCase,
} from './case.ts';
import { blocking, figures, repeatsMeanwhile } from './facts.ts';
import { describeLastDelivered, lastDelivered, untilMaxDeliver } from './last-delivery.ts';
import { isExtended, isSoonerThanWait, redeliveryWait, untilWhen } from './redelivery-time.ts';
import { createAgain, edit, endWithTerm, moreTime } from './remedies.ts';

/**
 * Returns evidence about the clients that may hold the unacked messages. For a push consumer these are its subscribers,
 * but a client that has ended can hold messages too.
 */
function holders(context: ConsumerCase): Evidence {
  if (!isPush(context)) return [{ label: 'Held by', value: 'unknown: servers do not tell who pulled a message' }];
  return byConnection(subscribers(context)).map((listener) => ({
    label: 'Subscriber',
    value: `${nameOfClient(listener)}, has got ${messages(listener.messages)}${context.config.idle_heartbeat ? ', heartbeats included' : ''}`,
  }));
}

const hasBackoff = ({ config }: ConsumerCase): boolean => (config.backoff ?? []).length > 0;

function inspectBlocking({ oldest, stream }: ConsumerCase): Remedy[] {
  return oldest ? [command(`Look at message ${oldest.seq}`, 'why', 'message', stream, String(oldest.seq))] : [];
}

/**
 * Returns an upper bound for the number of redelivered messages that still wait for an ack. `num_redelivered` also
 * counts messages that reached `max_deliver`, and only the consumer's state file (`held`) shows which messages are
 * still waiting.
 */
function retried({ second, held }: ConsumerCase): number {
  const recorded = held?.filter(({ deliveries }) => deliveries > 1).length ?? Infinity;
  return Math.min(second.num_redelivered, second.num_ack_pending, recorded);
}

/**
 * If the redelivered messages may already have reached `max_deliver`, returns a `cause` and an `effect` that allow for
 * this, to replace those of a finding. Otherwise returns `null`.
 */
function ifMaybeGivenUp(context: ConsumerCase): Pick<Cause, 'cause' | 'effect'> | null {
  const {
    config: { max_deliver: most = -1 },
    second,
    held,
  } = context;
  const mayHaveGivenUp = most > 0 && second.delivered.consumer_seq - second.num_ack_pending >= most;
  if (held || !mayHaveGivenUp || !standsStill(context)) return null;
  return {
    cause: `${messages(second.num_redelivered)} had several deliveries and no ack.`,
    effect: `The counters do not tell whether such a message is still in flight, or was given up after max_deliver. ${waiting(second.num_pending)}.`,
  };
}

/* The rules in this file find problems caused by missing acks. */

const AFTER_LAST_DELIVERY =
  'Unless a client still finishes the work, correct the client, and publish such a message again with a new message id. Other consumers of its subject get it again too';

export const poison: Rule<ConsumerCase> = {
  code: 'consumer.poison',
  isFor: ({ config }) => config.ack_policy !== 'none',
  judge(context) {
    const { first, second, naks } = context;
    const isNew = second.delivered.stream_seq > first.delivered.stream_seq;
    const failing = retried(context);
    // A single redelivery is a normal retry. So report only if there are at least two redeliveries per failing message,
    // or if redeliveries continued between the two samples.
    const isRepeated =
      repeats(context) >= 2 * failing ||
      second.delivered.consumer_seq - first.delivered.consumer_seq >
        Math.max(first.num_ack_pending, second.num_ack_pending);
    const isBlocked = isFull(context) && second.num_pending > 0;
    if (isNew || failing === 0 || !isRepeated || !isAsked(context)) return null;
    if (isBlocked && second.num_ack_pending > failing) return null;
    // The clients are just catching up on redeliveries if the ack floor has passed more than the failing messages, or
    // if they finish messages while none is repeated. The rules `lateAcks` and `repeated` report these cases.
    const acked = second.ack_floor.stream_seq - first.ack_floor.stream_seq;
    if (naks.length === 0 && (acked > failing || (standsStill(context) && isAcking(context)))) return null;
    const [nak] = naks;
    const isSooner = nak === undefined && isSoonerThanWait(context);
    const mayNeedTime = nak === undefined && !isSooner;
    const which =
      context.oldest && second.num_ack_pending === 1
        ? `Message ${context.oldest.seq} on ${context.oldest.subject}`
        : messages(failing);
    // The counters cannot tell which messages the redeliveries belong to. Only the state file and naks can.
    const often = new Set((context.held ?? naks).filter(({ deliveries }) => deliveries > 2).map(({ seq }) => seq));
    const last = lastDelivered(context);
    const isOver = Boolean(context.held) && last.length >= failing;
    const hasLimit = (context.config.max_deliver ?? -1) > 0;
    // Without the state file, a delivery after the last nak that Jetlab heard may have been the last one.
    const goesOn = often.size >= failing && last.length === 0 && (Boolean(context.held) || !hasLimit);
    const what = isOver
      ? `${failing === 1 ? 'has had its' : 'have had their'} last delivery (max_deliver ${context.config.max_deliver}) and no ack`
      : goesOn
        ? `${failing === 1 ? 'was' : 'were'} delivered again and again`
        : 'had several deliveries and no ack';
    return {
      severity: isBlocked ? 'critical' : 'warning',
      cause: `${which} ${what}${isBlocked ? ', and max_ack_pending is reached' : ''}.`,
      since: null,
      evidence: [
        nak === undefined
          ? redeliveryWait(context)
          : { label: 'Refused (nak)', value: `sequence ${nak.seq}, at its delivery ${nak.deliveries}` },
        ...(isSooner
          ? [{ label: 'Deliveries', value: 'more often than that, as after naks or under a shorter wait' }]
          : []),
        ...blocking(context),
        repeatsMeanwhile(context),
        ...figures(context),
      ],
      effect:
        `${describeLastDelivered(context)} Its position stayed at sequence ${second.delivered.stream_seq} for ${formatLength(context.apartMs)}. ${waiting(second.num_pending)}.`.trim(),
      ...ifMaybeGivenUp(context),
      ways: [
        isOver
          ? advice(AFTER_LAST_DELIVERY)
          : mayNeedTime
            ? moreTime(
                context,
                `If the work takes longer, give it more time${hasLimit ? '. That brings back no message that has reached max_deliver' : ''}`,
              )
            : endWithTerm(context),
        ...(failing > 1 && mayNeedTime
          ? [advice('Let clients take fewer messages at a time: the wait also runs in their buffer')]
          : []),
        ...(second.ack_floor.consumer_seq === 0 ? [advice('Check that the client acks at all')] : []),
        ...(isOver ? [] : giveUpSooner(context)),
        ...inspectBlocking(context),
      ],
    };
  },
};

/**
 * Returns the remedy that lowers `max_deliver`. The server requires the value to allow one delivery for each step of
 * the backoff.
 */
function giveUpSooner(context: ConsumerCase): Remedy[] {
  const { max_deliver: most = -1, backoff } = context.config;
  const enough = Math.max(5, (backoff ?? []).length + 1);
  if (most > 0 && most <= enough) return [];
  const loss = context.of.retention === 'interest' ? '. The stream can then delete it, so save it first' : '';
  const text = `Let the consumer give a message up after ${enough} deliveries. That includes held ones that have had as many already`;
  return [edit(context, `${text}${loss}`, `max_deliver=${enough}`)];
}

/** The share of redeliveries above which the wasted work matters. */
const MANY = 0.1;
const FEW = 10;

/** Finds a consumer that makes progress, but whose clients process many messages twice. */
export const lateAcks: Rule<ConsumerCase> = {
  code: 'consumer.late-acks',
  isAside: true,
  isFor: ({ config }) => config.ack_policy !== 'none',
  judge(context) {
    const { first, second, naks, acks } = context;
    const { consumer_seq: all, stream_seq: stored } = second.delivered;
    const counted = tally(context);
    const isRefused = naks.length > 0;
    // `num_redelivered` is 0 just after the acks, so also check whether the number of repeated deliveries has grown.
    const goesOn =
      second.num_redelivered > 0 || all - stored > first.delivered.consumer_seq - first.delivered.stream_seq;
    if (standsStill(context) || isRefused || all < FEW || counted.repeatsWithAnyFilter < all * MANY || !goesOn)
      return null;
    return {
      severity: 'warning',
      cause: describeRepeats(counted, all),
      since: null,
      evidence: [
        redeliveryWait(context),
        repeatsMeanwhile(context),
        ...blocking(context),
        ...(acks == null ? [] : [{ label: 'Acks', value: `${acks} in ${formatLength(context.apartMs)}` }]),
        ...figures(context),
      ],
      effect: `The server delivers again when no ack comes within ${hasBackoff(context) ? 'the step of its backoff' : 'ack_wait'}, or a client refuses a message${untilMaxDeliver(context.config)}.`,
      ways: [
        moreTime(context, 'If their acks come too late, give the clients more time'),
        advice('Let clients report progress, or take fewer messages at a time'),
      ],
    };
  },
};

export const full: Rule<ConsumerCase> = {
  code: 'consumer.full',
  isFor: (context) =>
    context.config.ack_policy !== 'none' &&
    (context.config.max_ack_pending ?? 0) > 0 &&
    (isBlocked(context) || !isFull(context)),
  judge(context) {
    const { second, config, now } = context;
    if (!isFull(context)) {
      const counters = { num_ack_pending: second.num_ack_pending, max_ack_pending: config.max_ack_pending ?? 0 };
      return ruledOut('It is below its limit of messages without an ack.', counters);
    }
    const lastAck = timeOf(second.ack_floor.last_active);
    // Without redeliveries, the clients may just be busy, so the severity is `info` at first. It is `warning` at once
    // if ack_wait has passed without a redelivery, which only a delayed nak or in-progress acks can explain.
    const isOverdue = now - (lastDelivery(context) ?? now) > ackWaitMs(config) && (config.backoff ?? []).length === 0;
    const isAtWork = retried(context) === 0;
    const delayed = isOverdue && isAtWork && isAsked(context) && !second.paused;
    const stuckMs = blockedForMs(context);
    const isStuck = stuckMs > STUCK_MS && !(isOverdue && isExtended(context));
    const seen =
      lastDelivery(context) === null
        ? `A message has waited for ${formatUptime(stuckMs)} or longer. The server reports no time of the last delivery, as after a restart.`
        : `Its counters show no delivery and no ack for ${formatUptime(stuckMs)} or longer.`;
    const still = isStuck ? ` ${seen}` : '';
    const isAbove = second.num_ack_pending > (config.max_ack_pending ?? 0);
    const own = labLimit(context.limits, 'max_ack_pending', config.max_ack_pending);
    return {
      severity: isAtWork ? (delayed || isStuck ? 'warning' : 'info') : 'critical',
      cause: `${isAsked(context) ? 'Clients hold' : 'Jetlab saw no client ask. The consumer counts'} ${messages(second.num_ack_pending)} without an ack. That is ${isAbove ? 'above ' : ''}the limit of the consumer, so it delivers no new one.${still}${describeProgress(context)}${delayed ? ' None was delivered again within ack_wait, as after a report of progress or a nak with a delay.' : ''}${own.sentence}`,
      since: null,
      evidence: [
        { label: 'max_ack_pending', value: String(config.max_ack_pending) },
        redeliveryWait(context),
        { label: 'ack_floor.last_active', value: ago(lastAck, now, 'not reported') },
        ...blocking(context),
        ...holders(context),
        ...figures(context),
      ],
      effect: `${waiting(second.num_pending)}. A message that a client has refused with a delay (nak) counts as held too. ${untilWhen(context)}`,
      ways: [
        ...(isAcking(context) || context.inProgress
          ? []
          : [
              advice(
                `Check that the clients ${isAsked(context) ? '' : 'run, '}ack each message, and may publish to $JS.ACK.>`,
              ),
            ]),
        holdMore(context),
        ...inspectBlocking(context),
      ],
    };
  },
};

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
  const raised = Math.min(second.num_ack_pending * 10, most);
  // Outside the lab, add a caveat: the servers may limit `max_ack_pending`, and Jetlab knows that limit only for the
  // lab.
  const unknown = limits === undefined ? ' and the servers allow that many' : '';
  return edit(
    context,
    inParallel(`Let clients hold more, if the work takes that long${unknown}`, config),
    `max_ack_pending=${raised}`,
  );
}

/**
 * Whether pending messages cannot be delivered because `max_ack_pending` is reached. This is not the case if a message
 * is due for redelivery: the consumer then waits for a client, not for an ack.
 */
function isBlocked(context: ConsumerCase): boolean {
  const { first, second } = context;
  const isMoving = second.delivered.stream_seq > first.delivered.stream_seq;
  return second.num_pending > 0 && !isMoving && !isAbandoned(context) && nextOf(context).gets !== 'messages';
}

/** Returns a sentence, after a space, about the in-progress acks that Jetlab heard; empty if there were none. */
function describeProgress({ inProgress, apartMs }: ConsumerCase): string {
  return inProgress
    ? ` Clients reported progress ${formatCountOf(inProgress, 'time')} in ${formatLength(apartMs)}, which keeps a message held, also if its work hangs.`
    : '';
}

export const backoff: Rule<ConsumerCase> = {
  code: 'consumer.backoff',
  isFor: (context) => (context.config.backoff ?? []).length > 0 && standsStill(context) && !isAcking(context),
  judge(context) {
    const { num_pending: pending, num_ack_pending: held } = context.second;
    const again = retried(context);
    const isUp = nextOf(context).gets === 'messages';
    if (again === 0 || isUp || (pending > 0 && !(isFull(context) && again >= held))) return null;
    return {
      severity: 'warning',
      cause: `${messages(again)} had several deliveries and no ack, and the consumer has a backoff.`,
      since: null,
      evidence: [redeliveryWait(context), ...blocking(context), ...figures(context)],
      effect: untilWhen(context),
      ...ifMaybeGivenUp(context),
      ways: [advice('Look whether clients still work on them, or fail'), ...inspectBlocking(context)],
    };
  },
};

export const waitsForAcks: Rule<ConsumerCase> = {
  code: 'consumer.waits-for-acks',
  isFor(context) {
    const { num_pending: pending, num_ack_pending: held } = context.second;
    return (
      context.config.ack_policy !== 'none' &&
      (held === 0 || (standsStill(context) && (pending === 0 || !isAsked(context))))
    );
  },
  judge(context) {
    const { num_pending: pending, num_ack_pending: held } = context.second;
    if (held === 0) return null;
    const naks = context.naks.length > 0 ? [{ label: 'Refused (nak)', value: formatHeard(context.naks) }] : [];
    const subject = `$JS.EVENT.ADVISORY.CONSUMER.MSG_NAKED.${context.stream}.${context.consumer}`;
    return {
      severity: 'info',
      cause: `The consumer counts ${messages(held)} without an ack. Clients may work on them, have ended, or have refused them (nak).${describeProgress(context)}`,
      since: null,
      evidence: [redeliveryWait(context), ...naks, ...blocking(context), ...holders(context), ...figures(context)],
      effect: `${pending === 0 ? 'No other message is pending.' : `${waiting(pending)} until a client asks again.`} ${untilWhen(context)}`,
      ways: [
        advice(
          held < context.first.num_ack_pending
            ? 'Their number falls. If messages come late, they may wait in the buffer of a client: let it take fewer at a time'
            : 'Look whether the client still runs, and acks',
        ),
        command('Listen whether clients refuse messages', 'sub', subject),
      ],
    };
  },
};
