import { formatFew } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { describeRepeats } from '../balance/tally.ts';
import { formatHeard } from '../clients.ts';
import { advice, command, messages, waiting } from '../format.ts';
import type { Cause } from '../rule.ts';
import {
  hasAdvanced,
  isAcking,
  isAsked,
  isFull,
  isSeenWhole,
  nameOf,
  nextOf,
  repeats,
  seenOf,
  standsStill,
  tally,
  type ConsumerCase,
} from './case.ts';
import { blocking, figures, repeatsMeanwhile } from './facts.ts';
import { describeHanging, describeProgress, holders, inspectBlocking, redelivers, retried } from './held.ts';
import { describeLastDelivered, lastDelivered, untilMaxDeliver } from './last-delivery.ts';
import { isSoonerThanWait, redeliveryWait, untilWhen } from './redelivery-time.ts';
import { endWithTerm, moreTime } from './remedies.ts';
import type { ConsumerRule } from './rule.ts';
import { explained } from './why-repeats.ts';

const hasBackoff = ({ config }: ConsumerCase): boolean => (config.backoff ?? []).length > 0;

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
    cause: `${messages(second.num_redelivered)} of ${nameOf(context)} had several deliveries and no ack.`,
    effect: `The counters do not tell whether such a message is still in flight, or was given up after max_deliver. ${waiting(second.num_pending)}.`,
  };
}

/* The rules in this file find problems caused by missing acks. */

/** Fewer deliveries or naks than this show no pattern. */
const FEW = 10;

const AFTER_LAST_DELIVERY =
  'Unless a client still finishes the work, correct the client, and publish such a message again with a new message id. Other consumers of its subject get it again too';

export const poison: ConsumerRule = {
  code: 'consumer.poison',
  area: 'acks',
  replaces: ['consumer.late-acks', 'consumer.repeats'],
  needs: 'counters',
  concernsStream: () => true,
  inList: redelivers,
  isFor: ({ config }) => config.ack_policy !== 'none',
  judge(context) {
    const { first, second, naks } = context;
    const isNew = hasAdvanced(context);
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
    const isLoop = naks.length >= FEW * failing;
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
    const finding: Cause = {
      severity: isBlocked ? 'critical' : 'warning',
      cause: `${which} of ${nameOf(context)} ${what}${isBlocked ? ', and max_ack_pending is reached' : ''}.`,
      since: null,
      evidence: [
        nak === undefined
          ? redeliveryWait(context)
          : { label: 'Refused (nak)', value: `sequence ${nak.seq}, at its delivery ${nak.deliveries}` },
        ...(isSooner
          ? [{ label: 'Deliveries', value: 'more often than that, as after naks or under a shorter wait' }]
          : []),
        ...blocking(context),
        ...repeatsMeanwhile(context),
        ...figures(context),
      ],
      effect:
        `${describeLastDelivered(context)} ${isLoop ? `Clients sent ${formatHeard(naks)} naks in ${formatLength(context.apartMs)}. ` : ''}Its position stays at sequence ${second.delivered.stream_seq}. ${waiting(second.num_pending)}.`.trim(),
      ...ifMaybeGivenUp(context),
      ways: [
        isOver
          ? advice(AFTER_LAST_DELIVERY)
          : mayNeedTime
            ? moreTime(
                context,
                `If the work takes longer, give it more time${hasLimit ? '. That brings back no message that has reached max_deliver' : ''}`,
              )
            : advice(`${endWithTerm(context).text}${isLoop ? '. Give other naks a delay' : ''}`),
        ...(failing > 1 && mayNeedTime
          ? [advice('Let clients take fewer messages at a time: the wait also runs in their buffer')]
          : []),
        ...(second.ack_floor.consumer_seq === 0 ? [advice('Check that the client acks at all')] : []),
        ...inspectBlocking(context),
      ],
    };
    return isOver ? finding : explained(context, finding);
  },
};

/** The share of redeliveries above which the wasted work matters. */
const MANY = 0.1;

/** Finds a consumer that makes progress, but whose clients process many messages twice. */
export const lateAcks: ConsumerRule = {
  code: 'consumer.late-acks',
  area: 'acks',
  replaces: ['consumer.repeats'],
  needs: 'counters',
  concernsStream: () => true,
  inList: redelivers,
  role: 'aside',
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
    return explained(context, {
      severity: 'warning',
      cause: describeRepeats(counted, all, nameOf(context)),
      since: null,
      evidence: [
        redeliveryWait(context),
        ...repeatsMeanwhile(context),
        ...blocking(context),
        ...(acks == null ? [] : [{ label: 'Acks', value: `${acks} in ${formatLength(context.apartMs)}` }]),
        ...figures(context),
      ],
      effect: `The server delivers again when no ack comes within ${hasBackoff(context) ? 'the step of its backoff' : 'ack_wait'}, or a client refuses a message${untilMaxDeliver(context.config)}.`,
      ways: [
        moreTime(context, 'If their acks come too late, give the clients more time'),
        advice('Let clients report progress, or take fewer messages at a time'),
      ],
    });
  },
};

export const backoff: ConsumerRule = {
  code: 'consumer.backoff',
  area: 'acks',
  replaces: ['consumer.repeats'],
  needs: 'counters',
  concernsStream: () => true,
  inList: redelivers,
  isFor: (context) => (context.config.backoff ?? []).length > 0 && standsStill(context) && !isAcking(context),
  judge(context) {
    const { num_pending: pending, num_ack_pending: held } = context.second;
    const again = retried(context);
    const isUp = nextOf(context).gets === 'messages';
    if (again === 0 || isUp || (pending > 0 && !(isFull(context) && again >= held))) return null;
    return explained(context, {
      severity: 'warning',
      cause: `${messages(again)} had several deliveries and no ack, and ${nameOf(context)} has a backoff.`,
      since: null,
      evidence: [redeliveryWait(context), ...blocking(context), ...figures(context)],
      effect: untilWhen(context),
      ...ifMaybeGivenUp(context),
      ways: [advice('Look whether clients still work on them, or fail'), ...inspectBlocking(context)],
    });
  },
};

export const waitsForAcks: ConsumerRule = {
  code: 'consumer.waits-for-acks',
  area: 'acks',
  needs: 'counters',
  concernsStream: () => true,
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
    const hanging = describeHanging(context);
    const isAtWork =
      seenOf(context)?.acks != null &&
      seenOf(context)?.workers.some(({ holds, closedAt }) => holds > 0 && closedAt === null);
    const subject = `$JS.EVENT.ADVISORY.CONSUMER.MSG_NAKED.${context.stream}.${context.consumer}`;
    return {
      severity: 'info',
      cause: `${nameOf(context)} counts ${messages(held)} without an ack${describeHolding(context)}.${describeProgress(context)}`,
      since: null,
      evidence: [...holders(context), redeliveryWait(context), ...naks, ...blocking(context), ...figures(context)],
      ...(isAtWork && hanging === null && { role: 'note' }),
      effect:
        hanging?.sentence ??
        `${pending === 0 ? 'No other message is pending.' : `${waiting(pending)} until a client asks again.`} ${untilWhen(context)}`,
      ways: hanging
        ? [hanging.way]
        : isAtWork && held >= context.first.num_ack_pending
          ? []
          : [
              advice(
                held < context.first.num_ack_pending
                  ? 'Their number falls. If messages come late, they may wait in the buffer of a client: let it take fewer at a time'
                  : 'Look whether the client still runs, and acks',
              ),
              ...(seenOf(context) ? [] : [command('Listen whether clients refuse messages', 'sub', subject)]),
            ],
    };
  },
};

/** Says what has become of the messages without an ack, as the rest of a sentence. */
function describeHolding(context: ConsumerCase): string {
  const { workers = [], acks, naks } = seenOf(context) ?? {};
  const holding = workers.filter(({ holds }) => holds > 0);
  const programs = formatFew([...new Set(holding.map(({ program }) => program))], 2);
  if (holding.length === 0)
    return naks
      ? `: ${formatFew(naks.programs, 2)} naked ${naks.delayMs > 0 ? `with a delay of ${formatLength(naks.delayMs)}` : 'without a delay'}`
      : '. Clients may work on them, have ended, or have refused them (nak)';
  if (holding.every(({ closedAt }) => closedAt !== null)) return `: ${programs} disconnected before it answered`;
  return `: ${programs} has not answered${acks === null && isSeenWhole(context) ? ', and has acked nothing so far' : ' yet'}`;
}
