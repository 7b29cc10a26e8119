import { byConnection, nameOfClient } from '../clients.ts';
import { action, advice, ago, command, duration, messages, waiting, timeOf } from '../format.ts';
import type { Rule } from '../rule.ts';
import { blockedForMs, STUCK_MS } from './blocked.ts';
import { isAsked, isAtWork, isFull, isPush, standsStill, subscribers, type ConsumerCase } from './case.ts';
import { figures } from './facts.ts';
import { createAgain, edit } from './remedies.ts';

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

export const pinned: Rule<ConsumerCase> = {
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

export const overflow: Rule<ConsumerCase> = {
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

export const prioritized: Rule<ConsumerCase> = {
  code: 'consumer.prioritized',
  isAside: true,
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

export const slowed: Rule<ConsumerCase> = {
  code: 'consumer.slowed',
  isFor: ({ config }) => (config.rate_limit_bps ?? 0) > 0 || config.replay_policy === 'original',
  judge(context) {
    const { rate_limit_bps: rate = 0 } = context.config;
    // Compare the sequences too, because `num_pending` no longer includes a message that the server is delaying.
    const isBehind = context.second.num_pending > 0 || (context.newest?.seq ?? 0) > context.second.delivered.stream_seq;
    if (!isBehind || !isAsked(context) || isFull(context) || context.second.paused) return null;
    const limit =
      rate > 0
        ? `at most ${rate} bits a second, after a first burst`
        : 'messages at the pace at which they were published';
    return {
      severity: 'info',
      cause: `The consumer is configured to deliver ${limit}.`,
      since: null,
      evidence: [
        rate > 0 ? { label: 'rate_limit_bps', value: String(rate) } : { label: 'replay_policy', value: 'original' },
        ...figures(context),
      ],
      effect: 'So messages can wait although a client asks.',
      ways: [
        rate > 0
          ? advice('If it should be faster, raise or remove rate_limit_bps')
          : createAgain(context, 'Create it again without this setting if it should be faster'),
      ],
    };
  },
};

export const stalled: Rule<ConsumerCase> = {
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
export const headersOnly: Rule<ConsumerCase> = {
  code: 'consumer.headers-only',
  isAside: true,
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
export const shared: Rule<ConsumerCase> = {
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
