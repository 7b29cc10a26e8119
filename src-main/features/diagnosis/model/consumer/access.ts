import { notChecked, ruledOut } from '#basics/check/check-result.ts';
import type { Denial } from '../clients.ts';
import { expiryBy, reachesMaxAge } from '../expiry.ts';
import { action, advice, ago, command, moment, timeOf } from '../format.ts';
import { isAsked, isPush, lastDelivery, nameOf, owed, type ConsumerCase } from './case.ts';
import { figures, outstanding } from './facts.ts';
import type { ConsumerRule } from './rule.ts';

/* The rules in this file find deliveries that are blocked by a pause or a permission. */

export const paused: ConsumerRule = {
  code: 'consumer.paused',
  needs: 'counters',
  inList: () => ({ rank: 4, text: 'Paused' }),
  role: 'intended',
  judge(context) {
    const { paused: isPaused, pauseRemainingMs: left } = context.second;
    if (!isPaused) return ruledOut('It is not paused.', { paused: false });
    const on = { stream: context.stream, consumer: context.consumer };
    const end = timeOf(context.config.pause_until) ?? (left === null ? null : context.now + left);
    const until = end === null ? 'an unknown time' : moment(end);
    const storedAt = context.next?.at ?? context.now;
    const outlasts = end !== null && reachesMaxAge(context.flow?.config, end - storedAt);
    const by = expiryBy(context.flow, end ?? storedAt, storedAt);
    const expiry = by ? ` Before then, ${by} can delete messages that wait for it.` : '';
    return {
      severity: outlasts && owed(context) > 0 ? 'warning' : 'info',
      cause: `Somebody paused ${nameOf(context)} until ${until}.${expiry}`,
      since: null,
      evidence: [{ label: 'pause_until', value: until }, ...figures(context)],
      effect: `No client gets a message until then. ${outstanding(context)}.`,
      ways: [
        action('consumer.resume', on, command('Resume it now', 'consumer', 'resume', context.stream, context.consumer)),
        advice(
          'If another tool than Jetlab resumes it, a client that already waits may get nothing until the next publish',
        ),
      ],
    };
  },
};

/** Finds the permission violation in the servers' logs that explains why no client pulls, subscribes or acks. */
function denialOf(context: ConsumerCase): Denial | undefined {
  const { stream, consumer, config, second } = context;
  const next = `CONSUMER.MSG.NEXT.${stream}.${consumer}`;
  const lastAck = timeOf(second.ack_floor.last_active) ?? 0;
  return context.denied?.findLast(({ operation, subject, at }) => {
    if (operation === 'publish' && subject.includes('$JS.ACK.'))
      return second.num_ack_pending > 0 && at > lastAck && subject.includes(`.${stream}.${consumer}.`);
    if (isPush(context)) return !isAsked(context) && operation === 'subscribe' && subject === config.deliver_subject;
    return !isAsked(context) && subject.endsWith(next) && at >= (lastDelivery(context) ?? 0);
  });
}

export const denied: ConsumerRule = {
  code: 'consumer.denied',
  isFor: (context) => owed(context) > 0,
  judge(context) {
    if (context.denied === null)
      return notChecked(
        'Missing permissions of its clients, such as for $JS.ACK.> or their inbox',
        'Jetlab has not read the logs of the servers, which show them. It reads only those of the lab',
      );
    const denial = denialOf(context);
    if (denial === undefined) return null;
    const { operation, subject } = denial;
    const what = subject.includes('$JS.ACK.')
      ? 'so its acks do not count'
      : operation === 'publish'
        ? 'so it cannot ask for messages'
        : 'which is the deliver subject';
    return {
      severity: 'critical',
      cause: `${nameOfUser(denial)} may not ${operation} to ${subject}, ${what}.`,
      ...proofOf(denial, context),
      effect: `${outstanding(context)}.`,
    };
  },
};

/**
 * Permission violations older than this are ignored. They are unlikely to come from the client that fails to pull,
 * subscribe or ack now.
 */
const RECENT_MS = 600_000;

/**
 * Finds a client that is not permitted to subscribe to its inbox, and so cannot receive pulled messages. This is a side
 * finding and never the main cause, because the log does not show whether the inbox was for this consumer.
 */
export const inboxDenied: ConsumerRule = {
  code: 'consumer.no-inbox',
  role: 'partial',
  isFor: (context) => context.denied !== null && !isPush(context) && owed(context) > 0,
  judge(context) {
    const since = Math.max(context.now - RECENT_MS, context.created ?? 0, lastDelivery(context) ?? 0);
    const denial = context.denied?.findLast(
      ({ operation, subject, at }) => operation === 'subscribe' && subject.startsWith('_INBOX') && at >= since,
    );
    if (denial === undefined || context.second.num_waiting > 0) return null;
    return {
      severity: 'critical',
      cause: `${nameOfUser(denial)} may not subscribe to the inbox ${denial.subject}, so it can receive no messages there.`,
      ...proofOf(denial, context),
      effect: 'The log does not tell whether that was a client of this consumer. Compare it with the login of yours.',
    };
  },
};

const nameOfUser = ({ user }: Denial): string => (user === null ? 'A client' : `The user ${user}`);

function proofOf(denial: Denial, context: ConsumerCase) {
  const { node, at } = denial;
  return {
    // The log has only its newest lines, so the first denial is unknown.
    since: null,
    evidence: [
      { label: `log of ${node}`, value: `Violation of ${denial.subject}, ${ago(at, context.now)}` },
      ...figures(context),
    ],
    ways: [advice('Allow it in the permissions of this user'), command('Read the log', 'logs', node, '--level', 'ERR')],
  };
}
