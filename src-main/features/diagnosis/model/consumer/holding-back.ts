import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import { formatLength, formatUptime } from '#basics/text/elapsed.ts';
import { byConnection, nameOfClient } from '../clients.ts';
import { action, advice, ago, command, duration, messages, waiting, timeOf } from '../format.ts';
import type { Cause } from '../rule.ts';
import { LASTING_MS } from '../watch-time.ts';
import { blockedForMs, STUCK_MS, waitsSince } from './blocked.ts';
import {
  isAsked,
  isAtWork,
  isFull,
  isPush,
  isReplicated,
  nameOf,
  quietSince,
  standsStill,
  subscribers,
  type ConsumerCase,
} from './case.ts';
import { figures } from './facts.ts';
import { createAgain, edit } from './remedies.ts';
import type { ConsumerRule } from './rule.ts';

/** Whether messages are held back from a waiting client, although neither a pause nor missing acks explain it. */
function isHeldBack(context: ConsumerCase): boolean {
  const { num_pending: pending, num_waiting: waiting, paused } = context.second;
  return (
    pending > 0 &&
    !paused &&
    !isFull(context) &&
    standsStill(context) &&
    (isPush(context) ? isAsked(context) : Math.min(waiting, context.first.num_waiting) > 0)
  );
}

/* The rules in this file find settings that decide which client gets a message, and when. */

const UNPIN =
  'If the pinned client is stuck or gone, unpin it, so that another one takes over. If it still works, both then work at once, and out of order';

export const pinned: ConsumerRule = {
  code: 'consumer.pinned',
  isFor: ({ config }) => config.priority_policy === 'pinned_client',
  judge(context) {
    const group = context.second.priority_groups.find((group) => (group.pinned_client_id ?? '') !== '');
    const isWaiting = isHeldBack(context);
    const isIdle = context.second.num_pending > 0 && !isAsked(context);
    // A single waiting pull request may be that of the pinned client itself.
    if (group === undefined || (!isWaiting && !isIdle && context.second.num_waiting < 2)) return null;
    const state = isWaiting
      ? ', and the waiting requests get nothing'
      : isIdle
        ? `. ${waiting(context.second.num_pending)}, and Jetlab saw no request for messages`
        : '';
    const { stream, consumer } = context;
    const on = { stream, consumer, group: group.group };
    return {
      // A standby waits by design while the pinned client works on a message.
      severity: isWaiting && !isAtWork(context) ? 'warning' : 'info',
      cause: `The group ${group.group} delivers to one pinned client only${state}.`,
      since: timeOf(group.pinned_ts),
      evidence: [
        { label: 'pinned_client_id', value: group.pinned_client_id ?? '' },
        { label: 'pinned_ts', value: ago(timeOf(group.pinned_ts), context.now) },
        { label: 'priority_timeout', value: duration(context.config.priority_timeout) },
        ...figures(context),
      ],
      effect: `The other clients wait until the pinned one has not asked for ${duration(context.config.priority_timeout)}.`,
      ways: [action('consumer.unpin', on, command(UNPIN, 'consumer', 'unpin', stream, consumer, group.group))],
    };
  },
};

export const overflow: ConsumerRule = {
  code: 'consumer.overflow',
  isFor: ({ config }) => config.priority_policy === 'overflow',
  judge(context) {
    if (!isHeldBack(context)) return null;
    const observed = context.pulls?.find(
      ({ minPending, minAckPending }) => minPending !== null || minAckPending !== null,
    );
    return {
      severity: blockedForMs(context) > STUCK_MS && !isAtWork(context) ? 'warning' : 'info',
      cause: 'Requests wait and get nothing, and the consumer has priority_policy overflow.',
      since: null,
      evidence: [
        { label: 'priority_policy', value: 'overflow' },
        ...(observed === undefined
          ? []
          : [
              { label: 'min_pending', value: String(observed.minPending ?? 'not set') },
              { label: 'min_ack_pending', value: String(observed.minAckPending ?? 'not set') },
            ]),
        ...figures(context),
      ],
      effect: 'A request with min_pending or min_ack_pending gets messages only above that threshold.',
      ways: [advice('Lower min_pending or min_ack_pending in the requests of these clients')],
    };
  },
};

export const prioritized: ConsumerRule = {
  code: 'consumer.prioritized',
  role: 'partial',
  isFor: ({ config }) => config.priority_policy === 'prioritized',
  judge(context) {
    if (context.second.num_waiting < 2) return null;
    return {
      severity: 'info',
      cause: `${context.second.num_waiting} requests wait, and those with the best priority get the messages first.`,
      since: null,
      evidence: [{ label: 'priority_policy', value: 'prioritized' }, ...figures(context)],
      effect: 'The others get messages only while no better one waits. No server tells the priority of a request.',
      ways: [advice('Compare the priority in the requests of the clients; 0 is the best')],
    };
  },
};

export const slowed: ConsumerRule = {
  code: 'consumer.slowed',
  needs: 'counters',
  inList: ({ severity }) => (severity === 'info' ? null : { rank: 2, text: 'Stopped by its rate limit' }),
  isFor: ({ config }) => (config.rate_limit_bps ?? 0) > 0 || config.replay_policy === 'original',
  judge(context) {
    const { rate_limit_bps: rate = 0 } = context.config;
    // Compare the sequences too, because `num_pending` no longer includes a message that the server is delaying.
    const isBehind = context.second.num_pending > 0 || (context.newest?.seq ?? 0) > context.second.delivered.stream_seq;
    if (!isBehind || !isAsked(context) || isFull(context) || context.second.paused) return null;
    if (rate > 0) return rateLimited(context, rate);
    return {
      severity: 'info',
      cause: `${nameOf(context)} is configured to deliver messages at the pace at which they were published.`,
      since: null,
      evidence: [{ label: 'replay_policy', value: 'original' }, ...figures(context)],
      effect: 'So messages can wait although a client asks.',
      ways: [createAgain(context, 'If it should be faster, create it again without replay_policy original')],
    };
  },
};

function rateLimited(context: ConsumerCase, rate: number): Cause {
  const { second, flow, now } = context;
  const stillMs = now - Math.max(quietSince(context) ?? now, waitsSince(context));
  const isStuck = stillMs > STUCK_MS;
  const bytes = flow?.second.messages ? flow.second.bytes / flow.second.messages : 0;
  const eachMs = (bytes * 8_000) / rate;
  const lead = isStuck ? 'Remove the limit' : 'If it should be faster, remove the limit';
  // The server first ends the wait that it has begun under the old limit. Only a new leader does not.
  const isWaitLong = isStuck || eachMs > LASTING_MS;
  const remove = (text: string) => edit(context, text, 'rate_limit_bps=0');
  return {
    severity: isStuck ? 'warning' : 'info',
    cause: `${nameOf(context)} ${isStuck ? `has delivered nothing for ${formatUptime(stillMs)}` : 'is slowed on purpose'}: rate_limit_bps is ${formatCount(rate)}, which counts bits a second.`,
    since: null,
    evidence: [{ label: 'rate_limit_bps', value: String(rate) }, ...figures(context)],
    effect: `${eachMs > 0 ? `After a first burst, a message of ${formatBytes(bytes)} takes ${formatLength(eachMs)}. ` : ''}${second.num_pending > 0 ? waiting(second.num_pending) : 'A message waits'}.`,
    ways: !isWaitLong
      ? [remove(lead)]
      : isReplicated(context)
        ? [
            remove(lead),
            {
              ...command(
                'Then elect a new leader, because the old one would finish its wait',
                'stepdown',
                nameOf(context),
              ),
              isNextStep: true,
            },
          ]
        : [
            createAgain(
              context,
              `${lead} by creating the consumer again, because after an edit it would finish its wait`,
            ),
          ],
  };
}

export const stalled: ConsumerRule = {
  code: 'consumer.stalled',
  isFor: (context) => isPush(context) && context.config.flow_control === true,
  judge(context) {
    if (!isHeldBack(context)) return null;
    return {
      severity: 'critical',
      // Do not infer a slow reader from pending bytes, because a heartbeat can be in transit at any moment.
      cause: 'A client subscribes and gets nothing, as happens when it does not read, or does not answer flow control.',
      since: null,
      evidence: [
        { label: 'flow_control', value: 'true' },
        ...(context.listeners ?? []).map((listener) => ({
          label: 'Listens',
          value: `${nameOfClient(listener)}, ${listener.pendingBytes} bytes not sent`,
        })),
        ...figures(context),
      ],
      effect: `${waiting(context.second.num_pending)}.`,
      ways: [advice('Check that the client reads, and that its library answers flow control')],
    };
  },
};

/** Finds a consumer with `headers_only`, whose clients get messages that look empty. */
export const headersOnly: ConsumerRule = {
  code: 'consumer.headers-only',
  role: 'aside',
  judge(context) {
    if (context.config.headers_only !== true) return null;
    return {
      severity: 'info',
      cause: 'The consumer delivers only headers: each message arrives without its body.',
      since: null,
      evidence: [{ label: 'headers_only', value: 'true' }],
      effect: 'The header Nats-Msg-Size has the size of the body.',
      ways: [
        edit(
          context,
          'Deliver whole messages from now on. Those that were acked do not come again, and a pull with max_bytes must then have room for a whole one',
          'headers_only=false',
        ),
      ],
    };
  },
};

const MAX_MEMBERS = 5;

/** Finds a member of a queue group that gets nothing, because the other members receive the messages. */
export const shared: ConsumerRule = {
  code: 'consumer.shared',
  isFor: ({ config, listeners }) => (config.deliver_group ?? '') !== '' && (listeners ?? []).length > 1,
  judge(context) {
    const members = byConnection(subscribers(context).filter(({ queue }) => queue === context.config.deliver_group));
    const idle = members.filter((member) => member.messages === 0);
    const [first] = idle;
    // Also require a delivery by the consumer, because a subscription's message count includes heartbeats.
    if (first === undefined || idle.length === members.length || context.second.delivered.consumer_seq === 0)
      return null;
    return {
      severity: 'info',
      cause: `${members.length} clients share the queue group ${context.config.deliver_group}. ${nameOfClient(first)} got none of its messages on its present subscription.`,
      since: null,
      evidence: members
        .slice(0, MAX_MEMBERS)
        .map((member) => ({ label: nameOfClient(member), value: messages(member.messages) })),
      effect: 'The server gives each message to one member, which it chooses at random.',
      ways: [],
    };
  },
};
