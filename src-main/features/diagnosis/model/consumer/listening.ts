import { ruledOut } from '#basics/check/check-result.ts';
import { isApplication, nameOfClient, type Cut } from '../clients.ts';
import type { Remedy } from '../finding.ts';
import { advice, ago, messages } from '../format.ts';
import { isAsked, isPush, lastDelivery, nameOf, owed, seenOf, subscribers, type ConsumerCase } from './case.ts';
import { figures, lastWorker, outstanding, pullers } from './facts.ts';
import { createAgain, edit } from './remedies.ts';
import type { ConsumerRule } from './rule.ts';

/*
 * The rules in this file find problems with the subscribers of the deliver subject, and clients that have disconnected.
 */

const groupOf = ({ config }: ConsumerCase): string =>
  config.deliver_group ? ` in the queue group ${config.deliver_group}` : '';

export const wrongKind: ConsumerRule = {
  code: 'consumer.wrong-kind',
  isFor: (context) => isPush(context) && context.pulls !== null,
  judge(context) {
    if ((context.pulls ?? []).length === 0) return null;
    return {
      severity: context.second.push_bound === false ? 'critical' : 'warning',
      cause: `Clients pull from it, but it is a push consumer and delivers to ${context.config.deliver_subject}.`,
      since: null,
      evidence: [
        { label: 'deliver_subject', value: context.config.deliver_subject ?? '' },
        ...pullers(context),
        ...figures(context),
      ],
      effect: 'The server refuses each request.',
      ways: [
        createAgain(
          context,
          `Subscribe to ${context.config.deliver_subject}${groupOf(context)}, or replace it by a pull consumer`,
        ),
      ],
    };
  },
};

/** Whether the server reports no subscriber on the deliver subject. */
const isAlone = (context: ConsumerCase): boolean => isPush(context) && context.second.push_bound === false;

/** The longest time from a delivery until the server disconnects a client that does not read. */
const CUT_MS = 15_000;

/**
 * Finds the connection that received the consumer's messages and was closed as a slow consumer. For a push consumer it
 * is identified by the deliver subject, for a pull consumer by the time of the last delivery.
 */
function cutOf(context: ConsumerCase): Cut | undefined {
  const { deliver_subject: subject = '' } = context.config;
  const last = lastDelivery(context);
  // A connection that ended before the consumer existed, or before later deliveries, does not explain the standstill.
  const since = Math.max(context.created ?? 0, (last ?? 0) - CUT_MS);
  if (isPush(context)) return context.cut?.findLast(({ subjects, at }) => subjects.includes(subject) && at >= since);
  return context.cut?.findLast(({ subjects, at }) => {
    // A client that has reconnected gets deliveries after the end of its earlier connection too.
    const isSoon = last !== null && at > (isAsked(context) ? since : last - 1_000) && at < last + CUT_MS;
    return isSoon && subjects.some((subject) => subject.startsWith('_INBOX'));
  });
}

/** The most messages in flight to propose for a client that reads too slowly. */
const FEWER = 100;
/** The most bytes in flight to propose: far below the server's default `max_pending` of 64 MiB. */
const FEWER_BYTES = 2 ** 21;

/** Returns the remedy that limits the data in flight, by the average message size. Empty if it changes nothing. */
function lessAtOnce(context: ConsumerCase): Remedy[] {
  const { config, second, flow } = context;
  const size = flow?.second.messages ? flow.second.bytes / flow.second.messages : 1;
  const fewer = Math.max(1, Math.min(FEWER, Math.floor(FEWER_BYTES / size)));
  // Offer no edit for a pull consumer: max_ack_pending does not limit redeliveries, but the size of a request does.
  if (!isPush(context)) return [advice(`Let the client ask for at most ${messages(fewer)} at a time`)];
  const limit = (config.max_ack_pending ?? 0) > 0 ? (config.max_ack_pending ?? 0) : Infinity;
  if (config.ack_policy === 'none' || Math.min(second.num_ack_pending, limit) <= fewer) return [];
  const text = `Give it fewer messages at a time. That does not limit the redelivery of the ${second.num_ack_pending} that have no ack`;
  return [edit(context, text, `max_ack_pending=${fewer}`)];
}

export const cut: ConsumerRule = {
  code: 'consumer.cut',
  isFor: (context) =>
    context.cut !== null && !isAsked(context) && (owed(context) > 0 || context.config.ack_policy === 'none'),
  judge(context) {
    const last = cutOf(context);
    const isLost = context.config.ack_policy === 'none';
    if (last === undefined) return null;
    const now = isPush(context)
      ? 'No client subscribes now.'
      : 'Only the time suggests that it was a client of this consumer.';
    return {
      severity: 'critical',
      cause: `${nameOfClient(last)} did not take its data in time, so the server ended its connection.`,
      since: last.at,
      evidence: [{ label: 'reason', value: `${last.reason}, ${ago(last.at, context.now)}` }, ...figures(context)],
      effect: isLost
        ? `${now} Without acks, messages that were on the way count as delivered.`
        : `${now} ${outstanding(context)}.`,
      ways: [advice('Start the client again, and let it read faster'), ...lessAtOnce(context)],
    };
  },
};

/** Like `cut`, if a client asks again. The messages that were on the way then still have no ack. */
export const cutEarlier: ConsumerRule = {
  code: 'consumer.cut-earlier',
  role: 'aside',
  isFor: (context) => isAsked(context) && context.second.num_ack_pending > 0,
  judge(context) {
    const last = cutOf(context);
    if (last === undefined) return null;
    return {
      severity: 'info',
      cause: `${nameOfClient(last)} did not take its data in time, so the server ended its connection.`,
      since: last.at,
      evidence: [{ label: 'reason', value: `${last.reason}, ${ago(last.at, context.now)}` }],
      effect: 'If it was a client of this consumer, the messages that were on the way to it count as held.',
      ways: lessAtOnce(context),
    };
  },
};

export const otherGroup: ConsumerRule = {
  code: 'consumer.other-group',
  isFor: (context) => isAlone(context) && context.listeners !== null,
  judge(context) {
    const { deliver_group: group = '' } = context.config;
    const others = subscribers(context).filter(({ queue }) => (queue ?? '') !== group);
    const [first] = others;
    if (first === undefined) return null;
    const inGroup = (name: string | null) => (name ? `in the queue group ${name}` : 'without a queue group');
    return {
      severity: owed(context) > 0 ? 'critical' : 'info',
      cause: `${nameOfClient(first)} listens to ${first.subject} ${inGroup(first.queue)}, but the consumer delivers ${inGroup(group)}.`,
      since: null,
      evidence: [
        { label: 'deliver_group', value: group || 'none' },
        ...others.map((other) => ({ label: 'Listens', value: `${nameOfClient(other)}, ${inGroup(other.queue)}` })),
        ...figures(context),
      ],
      effect: `The server counts no listener, and delivers nothing. ${outstanding(context)}.`,
      ways:
        group === ''
          ? [
              createAgain(context, `To share the work, create the consumer again with deliver_group ${first.queue}`),
              advice('Or, with a single client, subscribe without a queue group'),
            ]
          : [advice(`Subscribe in the queue group ${group}`)],
    };
  },
};

export const noSubscriber: ConsumerRule = {
  code: 'consumer.nobody-listens',
  needs: 'counters',
  // A listing of keys leaves an ephemeral consumer behind, which is no problem to show first.
  inList: (_, { config }) =>
    config.durable_name || !config.inactive_threshold ? { rank: 2, text: 'Nobody listens' } : null,
  area: 'clients',
  isFor: (context) => isPush(context) && (owed(context) > 0 || !isAlone(context)),
  judge(context) {
    if (context.second.push_bound === true)
      return ruledOut('A client subscribes to its deliver subject.', { push_bound: true });
    if (!isAlone(context)) return null;
    const group = groupOf(context);
    const [uncounted] = subscribers(context).filter(
      ({ queue }) => (queue ?? '') === (context.config.deliver_group ?? ''),
    );
    if (uncounted !== undefined)
      return {
        severity: 'critical',
        cause: `The server counts no subscriber for ${nameOf(context)}, although ${nameOfClient(uncounted)} subscribes to ${uncounted.subject}${group}.`,
        evidence: figures(context),
        effect: `${outstanding(context)}.`,
        ways: [advice('Let all its clients end, and then subscribe again')],
      };
    return {
      severity: 'critical',
      cause: `No client subscribes to ${context.config.deliver_subject}${group}, where ${nameOf(context)} delivers.`,
      since: null,
      evidence: [
        ...lastWorker(context),
        { label: 'deliver_subject', value: `${context.config.deliver_subject}${group}` },
        ...(context.listeners ?? [])
          .filter(isApplication)
          .slice(0, 1)
          .map((other) => ({ label: 'Listens', value: `${nameOfClient(other)}, on ${other.subject}` })),
        ...figures(context),
      ],
      effect: `${outstanding(context)}. A subscription with a wildcard${group === '' ? ' or in a queue group' : ''} does not count.`,
      ways: [
        advice(`Start ${seenOf(context)?.workers[0]?.program ?? 'the client'}`),
        advice(
          context.denied === null
            ? 'If it runs, compare its subject and queue group, and look for “Subscription Violation” in the log of its server'
            : 'If it runs, compare its subject and queue group with these, letter by letter',
        ),
      ],
    };
  },
};
