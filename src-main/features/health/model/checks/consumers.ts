import { formatUptime } from '#basics/text/elapsed.ts';
import { ackWaitMs, mayBeAtWork } from '#features/consumer/model/at-work.ts';
import { blockedForMs, STUCK_MS } from '#features/diagnosis/model/consumer/blocked.ts';
import {
  givenUpOf,
  hasWaitingClient,
  lastDelivery,
  type ConsumerCase,
} from '#features/diagnosis/model/consumer/case.ts';
import { idleWorkers, NEARLY, SMALL } from '#features/diagnosis/model/consumer/full.ts';
import { describeHanging } from '#features/diagnosis/model/consumer/held.ts';
import { byRules } from '../by-rules.ts';
import { inconclusive, passes, unchecked, type Check, type Judgement } from '../check.ts';
import { ownLimit } from '../monitor-keys.ts';

/* Each check here says which consumers it is about. The finding, its severity and its remedies are those of `jetlab why`. */

const REPEATS = ['consumer.poison', 'consumer.backoff', 'consumer.late-acks', 'consumer.repeats'];
const NO_CLIENT = ['consumer.nobody-pulls', 'consumer.nobody-listens'];

/** The batch size to assume if a consumer sets neither `max_batch` nor `max_ack_pending`. */
const BATCH = 1_000;
/** A consumer younger than this is skipped, because it may first have to catch up with an old stream. */
const FRESH_MS = 60_000;
const MAX_DELIVERIES = 3;
/** Fewer redelivered messages are normal when a client is replaced. */
const FEW = 10;

/** The result for a consumer with a threshold of its own, which replaces the usual one; `null` without one. */
function replacedBy({ config }: ConsumerCase, key: Parameters<typeof ownLimit<'consumer'>>[2]): Judgement | null {
  const own = ownLimit('consumer', config, key);
  return own > 0 ? passes({ [`Replaced by ${key}`]: own }) : null;
}

const pending: Check = {
  code: 'JETLAB_CONSUMER_PENDING',
  title: 'Consumers that fall behind',
  why: 'Messages are processed late, or deleted by a limit of the stream before anybody gets them.',
  how: 'For 10 s, more than one batch waits and it grows, or more than two wait without a client, or a rate limit has let nothing pass for a minute. The batch is max_batch, or max_ack_pending. Paused consumers, and those of the last minute, are left out.',
  severity: 'warning',
  mustLast: true,
  judge: byRules([...NO_CLIENT, 'consumer.slowed', 'consumer.full', 'consumer.behind'], (facts, hasEarlier) => {
    const { config, first, second, created, now } = facts;
    const batch = [config.max_batch, config.max_ack_pending].find((size = 0) => size > 0) ?? BATCH;
    const isStopped =
      Boolean(config.rate_limit_bps) && second.push_bound && second.num_pending > 0 && blockedForMs(facts) > STUCK_MS;
    if (second.num_pending <= batch && !isStopped) return passes({ num_pending: second.num_pending, Batch: batch });
    const own = replacedBy(facts, 'unprocessed-critical');
    if (own !== null) return own;
    if (second.paused) return inconclusive('the consumer is paused');
    if (now - (created ?? 0) < FRESH_MS) return inconclusive('the consumer is less than a minute old');
    // Many pending messages are normal after a burst and with long jobs.
    const hasClients = hasWaitingClient(facts) || second.num_ack_pending > 0;
    if (isStopped || second.num_pending > first.num_pending || (!hasClients && second.num_pending > 2 * batch))
      return null;
    return hasEarlier
      ? passes({ num_pending: second.num_pending, Before: first.num_pending })
      : unchecked('there is no earlier num_pending to compare with');
  }),
};

const ackPending: Check = {
  code: 'OPT_SYS_003',
  title: 'Consumers that wait for acks',
  why: 'At max_ack_pending a consumer delivers no new message.',
  how: 'For 10 s, num_ack_pending is over 80 % of max_ack_pending while messages wait. A limit below 10 counts after a minute without a delivery, or if workers are idle.',
  severity: 'warning',
  mustLast: true,
  judge: byRules(
    ['consumer.full', 'consumer.poison', 'consumer.backoff', 'consumer.waits-for-acks', ...NO_CLIENT],
    (facts) => {
      const { num_ack_pending, num_pending, paused } = facts.second;
      const { max_ack_pending = 0 } = facts.config;
      if (max_ack_pending <= 0 || num_pending === 0 || num_ack_pending < max_ack_pending * NEARLY)
        return passes({ num_ack_pending, max_ack_pending, num_pending });
      if (paused) return inconclusive('the consumer is paused');
      const heldMs = blockedForMs(facts);
      const mayWork = hasWaitingClient(facts) ? heldMs <= STUCK_MS : mayBeAtWork(facts.config, heldMs);
      const mayJustWork =
        max_ack_pending < SMALL && mayWork && idleWorkers(facts).length === 0 && describeHanging(facts) === null;
      return (
        replacedBy(facts, 'outstanding-ack-critical') ??
        (mayJustWork ? inconclusive('a small max_ack_pending is also reached while clients work') : null)
      );
    },
  ),
};

const ackWait: Check = {
  code: 'JETLAB_CONSUMER_ACK_WAIT',
  title: 'Messages without an ack, and no client',
  why: 'Their client went away, or has asked for a delay. Nobody else asks.',
  how: 'num_ack_pending is over 0, the last delivery was ten times ack_wait and a minute ago, and no client waits for messages.',
  severity: 'warning',
  judge: byRules(NO_CLIENT, (facts) => {
    const { config, now } = facts;
    const { num_ack_pending: open, num_waiting, push_bound, paused } = facts.second;
    if (open === 0) return passes({ num_ack_pending: 0 });
    if (hasWaitingClient(facts) || paused) return passes({ num_waiting, push_bound: push_bound ?? false, paused });
    if (config.ack_policy === 'flow_control') return inconclusive('with ack_policy flow_control, there is no ack_wait');
    if (config.backoff?.length) return inconclusive('with a backoff, no server reports when a message is due');
    const last = lastDelivery(facts);
    if (last === null) return unchecked('the server lost the time of the last delivery in a restart');
    return mayBeAtWork(config, now - last)
      ? passes({ 'Last delivery': `${formatUptime(now - last)} ago`, ack_wait: formatUptime(ackWaitMs(config)) })
      : null;
  }),
};

const deliveries: Check = {
  code: 'JETLAB_CONSUMER_DELIVERIES',
  title: 'Messages that are delivered again and again',
  why: 'A message that no client can process holds up the others, and costs work each time.',
  how: 'Since the oldest message without an ack, there were over 3 deliveries for each message.',
  severity: 'warning',
  judge: byRules(['consumer.full', ...REPEATS], (facts) => {
    const { delivered, ack_floor: floor, num_ack_pending: open, num_redelivered } = facts.second;
    if (open === 0) return passes({ num_ack_pending: 0 });
    const own = replacedBy(facts, 'redelivery-critical');
    if (own !== null) return own;
    const count = delivered.consumer_seq - floor.consumer_seq;
    // With a filter this is too high, so the check may miss a problem but gives no false alarm.
    const sequences = delivered.stream_seq - floor.stream_seq;
    if (count > sequences * MAX_DELIVERIES)
      return num_redelivered === 0
        ? inconclusive('no message counts as redelivered, and a purge leaves such sequences too')
        : null;
    // One message that comes again and again hardly changes the mean of many.
    return num_redelivered > 0 && count - open >= MAX_DELIVERIES
      ? inconclusive('the counters do not show how often each redelivered message came')
      : passes({ Deliveries: count, Sequences: sequences, num_redelivered });
  }),
};

const redelivery: Check = {
  code: 'OPT_SYS_002',
  title: 'Consumers with many redeliveries',
  why: 'Clients do the same work twice, because they fail or need longer than ack_wait.',
  how: 'num_redelivered is 10 or more, and over 10 % of all deliveries, for 10 s.',
  severity: 'warning',
  mustLast: true,
  judge: byRules([...REPEATS, 'consumer.gave-up'], (facts) => {
    const { num_redelivered, delivered } = facts.second;
    if (num_redelivered < FEW || num_redelivered <= delivered.consumer_seq / 10)
      return passes({ num_redelivered, Deliveries: delivered.consumer_seq });
    if (facts.config.max_deliver === 1)
      return inconclusive('with max_deliver 1, num_redelivered can count given-up messages');
    return replacedBy(facts, 'redelivery-critical');
  }),
};

const givenUp: Check = {
  code: 'JETLAB_CONSUMER_GIVEN_UP',
  title: 'Messages that a consumer gave up',
  why: 'No client has acked them in time, and the consumer does not try them again.',
  how: 'The server counts more redelivered messages than messages in flight.',
  severity: 'warning',
  judge: byRules(['consumer.gave-up'], (facts) => {
    const { least, most } = givenUpOf(facts);
    const { num_redelivered, num_ack_pending } = facts.second;
    if (most === 0) return passes({ max_deliver: facts.config.max_deliver ?? -1, num_redelivered, num_ack_pending });
    return least === 0 ? unchecked('the counters do not tell whether it gave up messages') : null;
  }),
};

/** The checks that report what the rules about a consumer find. */
export const CONSUMER_CHECKS: readonly Check[] = [pending, ackPending, ackWait, deliveries, redelivery, givenUp];
