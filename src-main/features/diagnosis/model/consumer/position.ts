import { hasWildcard } from '#basics/subject/subject.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { describeKeptLoss } from '#features/consumer/model/retained.ts';
import { originsIn } from '#features/stream/model/copy-facts.ts';
import { advice, ago, command, messages, moment, timeOf } from '../format.ts';
import { noCause } from '../ranking.ts';
import {
  deliversAll,
  filters,
  givenUpOf,
  isPaced,
  isPush,
  isWaiting,
  lastStartOver,
  mayMatch,
  nameOf,
  nextOf,
  owed,
  standsStill,
  tally,
  type ConsumerCase,
} from './case.ts';
import { figures, pullers } from './facts.ts';
import { edit, restart } from './remedies.ts';
import type { ConsumerRule } from './rule.ts';
import { countPassedStored } from './skipped.ts';

/* The rules in this file find problems with the consumer's position. */

export const futureStart: ConsumerRule = {
  code: 'consumer.future-start',
  needs: 'samples',
  concernsStream: () => true,
  judge(context) {
    // Use the consumer's position from the first sample. The stream was read after that sample, so a position beyond
    // the stream's last sequence cannot be caused by messages that arrived in between.
    const { delivered } = context.first;
    const { last_seq: last } = context.of;
    if (!isWaiting(context, 'future-start') || delivered.stream_seq <= last) return null;
    return {
      severity: 'warning',
      cause: `${nameOf(context)} ${delivered.consumer_seq === 0 ? 'begins' : 'goes on'} at sequence ${delivered.stream_seq + 1}, and the stream ends at ${last}.`,
      since: null,
      evidence: [
        { label: 'Begins at', value: String(delivered.stream_seq + 1) },
        { label: 'last_seq', value: String(last) },
      ],
      effect: `It ignores the next ${messages(delivered.stream_seq - last)} too.`,
      ways: [restart(context)],
    };
  },
};

/**
 * Finds a consumer that the server no longer notifies of new messages. That happens after an update has removed the
 * consumer's filter.
 */
export const notSignalled: ConsumerRule = {
  code: 'consumer.unheard',
  isFor: (context) => filters(context).length === 0 && standsStill(context),
  judge(context) {
    const { last_seq: last } = context.of;
    const { num_pending: pending, num_ack_pending: held } = context.second;
    const isWaiting = isPush(context)
      ? context.second.push_bound === true
      : Math.min(context.first.num_waiting, context.second.num_waiting) > 0;
    if (!isWaiting || context.next === null || context.next.seq > last || pending + held > 0) return null;
    return {
      severity: 'critical',
      cause: `Message ${context.next.seq} is stored for the consumer and a client waits, but the consumer counts none as pending.`,
      since: null,
      evidence: [
        { label: 'Next message', value: String(context.next.seq) },
        { label: 'last_seq', value: String(last) },
        ...figures(context),
      ],
      effect: 'A server can do that after an update has taken the filter away. A new request then makes it look again.',
      ways: [edit(context, 'Set a filter for everything', 'filter_subject=>')],
    };
  },
};

export const futureTime: ConsumerRule = {
  code: 'consumer.future-time',
  isFor: ({ config }) => config.deliver_policy === 'by_start_time',
  judge(context) {
    const start = timeOf(context.config.opt_start_time);
    if (start === null || start <= context.now || context.second.delivered.consumer_seq > 0 || owed(context) > 0)
      return null;
    return {
      severity: 'warning',
      cause: `The start time of the consumer is in the future: ${moment(start)}.`,
      since: null,
      evidence: [{ label: 'opt_start_time', value: moment(start) }, ...figures(context)],
      effect: 'It gets no stored message. The server does not wait for that time: the next new message comes at once.',
      ways: [restart(context)],
    };
  },
};

/**
 * Finds matching messages that the consumer has already passed. Widening a filter does not move the consumer back to
 * them.
 */
export const passedOver: ConsumerRule = {
  code: 'consumer.passed-over',
  isFor: (context) =>
    context.of.retention === 'workqueue'
      ? context.isMatched !== null && givenUpOf(context).least === 0
      : hasSkippedAll(context),
  judge(context) {
    const { newest, first, second } = context;
    const isBusy = !standsStill(context) || owed(context) > 0 || first.num_ack_pending > 0;
    // With max_deliver 1, a message can be given up without any counter showing it.
    const mayBeGivenUp = context.config.max_deliver === 1 && second.delivered.consumer_seq > 0;
    if (newest === null || isBusy || (second.num_redelivered > 0 && !mayBeGivenUp)) return null;
    if (isPaced(context) && newest.seq > second.delivered.stream_seq) return null;
    const reason = mayBeGivenUp
      ? 'as after a nak or a missing ack with max_deliver 1'
      : 'as after a change of its filter or a reset';
    return {
      severity: 'warning',
      cause: `${context.stream} has ${context.matching ? messages(context.matching) : 'messages'} for the consumer, but it has gone past them, ${reason}.`,
      since: null,
      evidence: [{ label: 'Newest of them', value: describeNewest(context, newest) }, ...figures(context)],
      effect:
        context.of.retention === 'workqueue' && !mayBeGivenUp
          ? 'It does not go back by itself, and the server can delete them at any time.'
          : 'It does not go back by itself.',
      ways: [restart(context)],
    };
  },
};

/**
 * Describes the newest matching message. Without a filter, `newest` is only the stream's last sequence, and that
 * message may have been deleted.
 */
function describeNewest(context: ConsumerCase, { seq, at }: NonNullable<ConsumerCase['newest']>): string {
  const { of, now } = context;
  const mayBeGone = filters(context).length === 0 && of.messages !== of.last_seq - of.first_seq + 1;
  return mayBeGone ? `${seq} or an earlier one` : `${seq}, ${ago(at, now)}`;
}

/**
 * Whether a consumer has delivered nothing, although a message that fits its filter and its deliver policy was stored
 * before the first sample.
 */
function hasSkippedAll(context: ConsumerCase): boolean {
  const { config, second, newest, created, now, apartMs } = context;
  if (second.delivered.consumer_seq > 0 || !newest?.at || now - newest.at <= apartMs) return false;
  if (deliversAll(context)) return second.delivered.stream_seq === 0;
  // Without a filter, `newest` is only the stream's last sequence, whose message may be gone.
  const isStored = filters(context).length > 0 && newest.seq > second.delivered.stream_seq;
  return isStored && newest.at > (created ?? now) && newest.seq >= (config.opt_start_seq ?? 0);
}

/**
 * Finds a change of the consumer that left messages without a reader. The counts are from the time of the change, and
 * the server need not have deleted the messages since.
 */
export const lost: ConsumerRule = {
  code: 'consumer.lost-by-change',
  replaces: ['consumer.missed', 'consumer.maybe-missed'],
  role: 'aside',
  judge(context) {
    const { lost: [last] = [], stream, flow, created, now } = context;
    if (last === undefined || last.at < (flow?.created ?? 0)) return null;
    const mayBeRead = !last.isAtOnce && Math.max(lastStartOver(context)?.at ?? 0, created ?? 0) > last.at;
    const since = mayBeRead
      ? 'The consumer was reset or created again since, so clients may have got them.'
      : `${stream} can delete a skipped message at any time.`;
    return {
      severity: mayBeRead || last.least === 0 ? 'info' : 'warning',
      cause: describeKeptLoss(last),
      since: last.at,
      evidence: [{ label: 'Changed', value: ago(last.at, now) }],
      effect: last.isAtOnce
        ? 'No other consumer needed them.'
        : `${since} Jetlab has not checked which of them are gone.`,
      ways: [advice('Publish again only those that the stream no longer has, and that no client has finished')],
    };
  },
};

export const onlyNew: ConsumerRule = {
  code: 'consumer.only-new',
  judge(context) {
    const { delivered } = context.second;
    if (owed(context) > 0 || delivered.consumer_seq > 0 || delivered.stream_seq === 0 || context.of.messages === 0)
      return null;
    return {
      severity: 'info',
      cause: `The consumer goes on after sequence ${delivered.stream_seq}, and counts no later message as pending.`,
      since: null,
      evidence: [{ label: 'deliver_policy', value: context.config.deliver_policy ?? 'all' }, ...figures(context)],
      effect: 'It does not go back to the earlier ones by itself.',
      ways: [restart(context)],
    };
  },
};

/**
 * Returns the remedy that suggests diagnosing a publish on this subject. It includes a command only for a literal
 * subject, because clients cannot publish to wildcards, and only if no transform makes them publish to another one.
 */
function askAbout({ flow }: ConsumerCase, subject = '>') {
  const config = flow?.config;
  const isTransformed =
    config && (config.subject_transform || originsIn(config).some((origin) => origin.subject_transforms?.length));
  return hasWildcard(subject) || isTransformed
    ? [advice('Ask about a subject: jetlab why publish, and the subject')]
    : [command('Ask about its subject', 'why', 'publish', subject)];
}

/** Says which stored messages a consumer that has caught up does not get; `null` if it gets all. */
function describeLeftOut(context: ConsumerCase): string | null {
  const { filteredOut, flow, second, config } = context;
  const caughtUp = `${nameOf(context)} has caught up`;
  if (filteredOut?.messages)
    return `${caughtUp}, but its filter ${formatFew(filters(context), 3)} leaves out the messages on ${filteredOut.largest.join(', ')}${filteredOut.subjects > filteredOut.largest.length ? ' and more' : ''}.`;
  const isLater = flow && !deliversAll(context) && !isPaced(context) && filters(context).length === 0;
  const passed = isLater ? countPassedStored(second, flow.second) : 0;
  return passed === 0
    ? null
    : `${caughtUp}, but with deliver_policy ${config.deliver_policy} it has left out at least ${formatCountOf(passed, 'stored message')}.`;
}

/** Reports a consumer that has caught up: no message is left for it. */
export const nothingLeft: ConsumerRule = {
  code: 'consumer.caught-up',
  role: 'closing',
  judge(context, found) {
    if (owed(context) > 0 || nextOf(context).gets === 'messages') return null;
    const { newest, isMatched } = context;
    const none = isMatched === false ? 'none is stored now' : 'unknown, because it was not read';
    return {
      severity: 'info',
      cause:
        describeLeftOut(context) ??
        `${noCause(found)} ${nameOf(context)} has caught up: no message is pending or without an ack.`,
      since: null,
      evidence: [
        {
          label: 'Newest message for it',
          value: newest === null ? none : describeNewest(context, newest),
        },
        { label: 'last_seq', value: String(context.of.last_seq) },
        ...pullers(context),
        ...figures(context),
      ],
      effect: context.flow?.config.sealed
        ? `${context.stream} is sealed, so no new message can come.`
        : 'If you miss a message, find out whether the stream has stored it.',
      ways: askAbout(context, filters(context)[0] ?? context.of.subjects[0]),
    };
  },
};

export const streamEmpty: ConsumerRule = {
  code: 'stream.empty',
  isFor: ({ of, second }) => of.messages > 0 || second.delivered.consumer_seq === 0,
  judge(context) {
    const { messages: stored, last_seq: last, subjects } = context.of;
    if (stored > 0) return null;
    return {
      severity: 'info',
      cause: `${context.stream} has no messages, and its last sequence is ${last}.${tally(context).gone > 0 ? ' The earlier ones are gone, and this consumer counts no delivery.' : ''}`,
      since: null,
      evidence: [{ label: 'messages', value: '0' }, { label: 'last_seq', value: String(last) }, ...figures(context)],
      effect:
        mayMatch(context) === null
          ? 'Whether a new message can match its filter is unknown.'
          : 'The consumer waits for a message that matches.',
      ways: askAbout(context, subjects[0]),
    };
  },
};
