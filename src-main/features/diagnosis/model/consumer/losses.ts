import { notChecked, ruledOut } from '#basics/check/check-result.ts';
import { backsBucket } from '#basics/nats/bucket-stream.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { changesSince, hasWholeHistory, rolledUp } from '../background.ts';
import { describeLost, LOST_EFFECT } from '../balance/filter-count.ts';
import { describeOvertaking, OVERTAKEN_EFFECT } from '../balance/overtaken.ts';
import { limitsAtWork, skipsSequences, type StreamFlow } from '../balance/stream-balance.ts';
import { unreadCaveat, type Tally } from '../balance/tally.ts';
import { isDamaged } from '../damaged.ts';
import { deletedBeforeAck } from '../deleted-unacked.ts';
import { lastEmptying } from '../emptied.ts';
import type { Finding, Remedy } from '../finding.ts';
import { action, advice, messages } from '../format.ts';
import {
  deliversAll,
  filters,
  isCopyBehind,
  isPaced,
  isPush,
  lastStartOver,
  seenOf,
  standsStill,
  subscribers,
  tally,
  type ConsumerCase,
} from './case.ts';
import { pullers } from './facts.ts';
import { createAgain, inspectMessage } from './remedies.ts';
import type { ConsumerRule } from './rule.ts';
import { countSkipped } from './skipped.ts';
import { unreadOf } from './unread.ts';

/* The rules in this file find messages that no client got or finished, whether or not another rule knows the cause. */

/**
 * The severity for messages that were removed without being delivered. It is a warning only if the counters prove that
 * they were removed while the consumer existed. A purge, a rollup or a limit is not such a proof: it may have removed
 * only messages that the consumer had read, and the unread ones may have been removed before the consumer was created.
 */
function severityOfUnread({ lost }: Tally, context: ConsumerCase): Finding['severity'] {
  const { flow, background, created, now } = context;
  if (lost === 0) return 'info';
  if (flow === undefined) return 'warning';
  if (replacesValues(flow)) return 'info';
  const { retention = 'limits' } = flow.config;
  const changes = (background?.changes ?? []).filter(({ at }) => at > (created ?? Infinity));
  if (lastStartOver(context)?.kind === 'reset') return 'info';
  // For a work queue or an interest stream, warn only if something other than acks may have removed messages. After a
  // reset that Jetlab did not see, the messages that acks have removed count as unread.
  const hasTtls = flow.config.allow_msg_ttl === true && flow.config.allow_msg_schedules !== true;
  const hasOtherRemover =
    hasTtls || limitsAtWork(flow, now).length > 0 || changes.some(({ kind }) => kind === 'removal');
  return retention === 'limits' || hasOtherRemover ? 'warning' : 'info';
}

/** Whether a stream is meant to replace old values: a bucket, or one that keeps one message for each subject. */
function replacesValues({ config }: StreamFlow): boolean {
  const { max_msgs_per_subject: each, discard, retention } = config;
  return backsBucket(config) || (each === 1 && discard !== 'new' && retention !== 'workqueue');
}

/** Finds stored messages that the consumer has passed without counting a delivery. */
export const skippedStored: ConsumerRule = {
  code: 'consumer.skipped',
  concernsStream: () => true,
  role: 'aside',
  isFor: (context) => lastStartOver(context) === undefined,
  judge(context) {
    const count = countSkipped(context);
    if (count === 0) return null;
    return {
      severity: 'info',
      cause: `The consumer is past at least ${formatCountOf(count, 'stored message')} for which it counts no delivery.`,
      evidence: [],
      effect:
        'A filter that is widened does not go back to earlier messages. The counters look the same after a reset, which forgets earlier deliveries.',
      ways: [advice('If clients have missed them, read them with another consumer')],
    };
  },
};

/** Reports as "not checked" that the consumer may have passed messages while it had another filter. */
export const earlierFilter: ConsumerRule = {
  code: 'consumer.earlier-filter',
  role: 'aside',
  isFor: (context) =>
    filters(context).length > 0 && (context.second.delivered.stream_seq > 0 || context.isMatched !== false),
  judge: () =>
    notChecked('Whether it passed messages under an earlier filter', 'no server reports that a filter was changed'),
};

/** Reports as "not checked" that a paced consumer may have dropped the message that it held back. */
export const pacedLoss: ConsumerRule = {
  code: 'consumer.paced-loss',
  role: 'aside',
  isFor: (context) => isPush(context) && isPaced(context) && context.second.delivered.consumer_seq > 0,
  judge: () =>
    notChecked(
      'Whether a message that it held back for its pace was lost when a subscriber left',
      'no counter shows that',
    ),
};

/** Finds a rollup that was stored while the consumer existed. */
export const rolledUpForIt: ConsumerRule = {
  ...rolledUp,
  isFor: ({ background, created }) => (background?.newest?.rollup?.at ?? 0) > (created ?? 0),
};

const raiseLimit = (stream: string) => action('stream.edit', { stream }, advice('Raise the limit, or read sooner'));

const WHETHER_MISSED = 'Whether messages were gone before it got them';

/** Finds messages that the stream removed before they were delivered. */
export const missed: ConsumerRule = {
  code: 'consumer.missed',
  needs: 'samples',
  // A bucket is meant to replace its values.
  concernsStream: ({ severity }, context) =>
    !(context.flow && backsBucket(context.flow.config)) && (severity !== 'info' || tally(context).takesAll),
  replaces: ['consumer.maybe-missed'],
  role: 'aside',
  isFor: ({ of, leader }) => !isCopyBehind(of, leader),
  judge(context) {
    const { stream, flow, of, now } = context;
    const counted = tally(context);
    if (counted.gone === 0 && (lastEmptying(context) || isDamaged(context))) return null;
    if (counted.gone === 0)
      return ruledOut(`${stream} counts a message for each of its sequences.`, {
        messages: of.messages,
        last_seq: of.last_seq,
      });
    const unread = unreadOf(context);
    const limits = flow ? limitsAtWork(flow, now) : [];
    if ('unknown' in unread) {
      if (counted.takesAll || skipsSequences(flow?.config)) return notChecked(WHETHER_MISSED, unread.unknown);
      const hint =
        of.retention === 'limits' ? '' : `. The diagnosis of ${stream} compares their number with the deliveries`;
      const by = limits.length === 0 ? '' : `, and ${limits.join(' or ')} removes them read or not`;
      return (
        lostWhileWatched(context) ??
        overtakenByLimit(context) ??
        notChecked(WHETHER_MISSED, `${unread.unknown}${by}${hint}`)
      );
    }
    const { least, meanwhile: skipped } = unread;
    if (least === 0) return null;
    const removal = otherRemoval(context);
    const meanwhile = skipped === 0 ? '' : `, ${skipped} of them in ${formatLength(context.apartMs)}`;
    const severity = severityOfUnread({ ...counted, lost: counted.lost + skipped }, context);
    return {
      severity,
      cause: `At least ${messages(least)} of ${stream} went without a delivery to ${context.consumer}${meanwhile}${unreadCaveat(counted, context)}.`,
      evidence: limits.map((value) => ({ label: 'Limit', value })),
      effect: `The stream does not have them now${limits.length === 0 ? removal.because : `: ${limits.join(' or ')} removes messages, read or not`}.${of.retention === 'limits' || severity !== 'info' ? '' : ' It deletes a message at its ack, so work from before a reset, or of an earlier consumer, counts here too.'}${of.retention === 'interest' && severity === 'info' ? ' So does a message that came while no consumer wanted it.' : ''}`,
      ways: severity === 'info' ? [] : [limits.length > 0 ? raiseLimit(stream) : removal.way],
    };
  },
};

/** What can have removed messages if no limit has, as the rest of a sentence, and the remedy for it. */
function otherRemoval({ flow, background, created, calls }: ConsumerCase): { because: string; way: Remedy } {
  const rollup = background?.newest?.rollup;
  const purger = calls?.purgedBy && calls.purgedBy.at > (created ?? 0) ? calls.purgedBy.program : null;
  if (purger !== null || changesSince(background, created).some(({ kind }) => kind === 'removal'))
    return {
      because: `, and ${purger === null ? 'Jetlab saw a purge or a deletion' : `${purger} has purged it`}`,
      way: advice('Let the consumer catch up before a purge'),
    };
  if (rollup !== undefined)
    return {
      because: `: message ${rollup.seq} is a rollup`,
      way: advice('If readers need each message, let the publisher leave out Nats-Rollup'),
    };
  if (flow?.config.allow_msg_ttl === true)
    return { because: ', and it allows a Nats-TTL', way: advice('Give the messages a longer TTL, or read sooner') };
  return { because: '', way: advice('Look for a client that purges the stream or deletes messages') };
}

/** Reports the losses that Jetlab has counted for a consumer with a filter. */
function lostWhileWatched({ stream, consumer, flow, watched, now }: ConsumerCase): Omit<Finding, 'code'> | null {
  if (!flow || !watched?.lost) return null;
  const limits = [...limitsAtWork(flow, now), ...(flow.config.allow_msg_ttl ? ['the Nats-TTL of a message'] : [])];
  const isMeant = replacesValues(flow);
  return {
    severity: isMeant ? 'info' : 'warning',
    cause: describeLost(consumer, watched.lost),
    evidence: limits.map((value) => ({ label: 'Limit', value })),
    effect: LOST_EFFECT,
    ways: isMeant || limits.length === 0 ? [] : [raiseLimit(stream)],
  };
}

/** Finds a consumer with a filter whose stream is removing messages that the consumer has not reached. */
function overtakenByLimit(context: ConsumerCase): Omit<Finding, 'code'> | null {
  const { stream, flow, first, second, now } = context;
  const cause = flow && describeOvertaking(context.consumer, { first, second, nextAt: context.next?.at }, flow, now);
  if (!cause) return null;
  const severity = severityOfUnread({ ...tally(context), lost: 1 }, context);
  return {
    severity,
    cause,
    evidence: [
      { label: 'Position', value: `sequence ${second.delivered.stream_seq}` },
      { label: 'Oldest stored', value: `sequence ${flow.second.first_seq}` },
      ...limitsAtWork(flow, now).map((value) => ({ label: 'Limit', value })),
    ],
    effect: OVERTAKEN_EFFECT,
    ways: severity === 'info' ? [] : [raiseLimit(stream)],
  };
}

/** Reports as "not checked" what a watch that ended early may have missed. */
export const shortWatch: ConsumerRule = {
  code: 'consumer.short-watch',
  role: 'aside',
  isFor: ({ watched }) => watched?.isCutShort === true,
  judge: () =>
    notChecked('Whether it missed or repeated messages just now', 'a request failed or it changed during the watch'),
};

/**
 * Finds a consumer with a filter that counts fewer deliveries than messages are gone. No server keeps the subjects of
 * those, so this is only a note.
 */
export const maybeMissed: ConsumerRule = {
  code: 'consumer.maybe-missed',
  role: 'aside',
  judge(context) {
    const { takesAll, gone } = tally(context);
    const deliveries = context.second.delivered.consumer_seq;
    const reason = takesAll || gone <= deliveries ? null : (goneByLimit(context) ?? goneUnwanted(context));
    const cause = `${context.stream} no longer has ${messages(gone)}, and this consumer counts ${formatCountOf(deliveries, 'delivery', 'deliveries')}.`;
    return reason && { severity: 'info', cause, ...reason };
  },
};

type Reason = Pick<Finding, 'evidence' | 'effect' | 'ways'>;

/** Applies if a limit is at work, and the filter matches all that is stored. */
function goneByLimit(context: ConsumerCase): Reason | null {
  const { stream, flow, of, second, filteredOut, now } = context;
  if (!flow || of.retention === 'interest' || backsBucket(flow.config) || skipsSequences(flow.config)) return null;
  // In a work queue, the acks of other consumers remove messages too.
  if (of.retention === 'workqueue' && (flow.second.consumers !== 1 || lastStartOver(context))) return null;
  const matchesStored = of.messages === second.num_pending || filteredOut?.messages === 0;
  const limits = limitsAtWork(flow, now);
  if (!deliversAll(context) || !matchesStored || limits.length === 0) return null;
  return {
    evidence: limits.map((value) => ({ label: 'Limit', value })),
    effect:
      'A limit removes messages read or not. No server tells which of them matched its filter, or when and why they went.',
    ways: [action('stream.edit', { stream }, advice('If clients miss messages, raise the limit, or read sooner'))],
  };
}

/** Applies to the only consumer of an interest stream. */
function goneUnwanted(context: ConsumerCase): Reason | null {
  const { of, flow, watched } = context;
  if (of.retention !== 'interest' || of.mirror !== null || flow?.second.consumers !== 1) return null;
  if (lastStartOver(context) || watched?.lost) return null;
  return {
    evidence: [{ label: 'Filter', value: filters(context).join(', ') }],
    effect:
      'An interest stream deletes at once a message that matches no filter. The counters look the same after a limit, a purge, or the work of an earlier consumer or a copy.',
    ways: [
      advice(
        `If clients miss messages, compare the subjects ${flow.config.subject_transform ? 'after the subject_transform' : 'of the publishers'} with the filter`,
      ),
    ],
  };
}

/** Finds messages that the stream deleted while this consumer waited for their ack. */
export const deletedUnacked: ConsumerRule = {
  ...deletedBeforeAck,
  code: 'consumer.deleted-unacked',
  // The stream has this rule too.
  concernsStream: () => false,
  isFor: ({ background, created }) => changesSince(background, created).some(({ kind }) => kind === 'unacked'),
};

/**
 * Reports as "not checked" that messages may have been removed while clients held them. The lab's history shows that
 * for a limit, but a server sends no advisory for a purge.
 */
export const maybeDeletedUnacked: ConsumerRule = {
  code: 'consumer.maybe-deleted-unacked',
  role: 'aside',
  isFor: ({ config, second }) => config.ack_policy !== 'none' && second.delivered.consumer_seq > 0,
  judge(context) {
    const { flow, of, background, now } = context;
    if (flow === undefined || tally(context).gone === 0) return null;
    if (background?.heard?.some(({ kind }) => kind === 'unacked')) return null;
    const hasLimit = limitsAtWork(flow, now).length > 0;
    const mayBePurged =
      (!hasLimit && of.retention === 'limits') || background?.changes?.some(({ kind }) => kind === 'removal');
    const removers = [hasLimit && !hasWholeHistory(background) && 'a limit', mayBePurged && 'a purge'].filter(Boolean);
    if (removers.length === 0) return null;
    return notChecked(
      `Whether ${removers.join(' or ')} removed delivered messages before their ack`,
      'the counters then look as after an ack',
    );
  },
};

/** Finds messages that a client has terminated. The counters treat them as acked. */
export const terminated: ConsumerRule = {
  code: 'consumer.terminated',
  role: 'aside',
  judge(context) {
    const { background, created, of, config, second } = context;
    const terms = seenOf(context)?.terms;
    const last = changesSince(background, created).find(({ kind }) => kind === 'terminated');
    if (
      last === undefined &&
      !hasWholeHistory(background) &&
      config.ack_policy !== 'none' &&
      second.delivered.consumer_seq > 0
    )
      return notChecked('Whether a client ended deliveries with term', 'the counters then look as after an ack');
    if (last === undefined) return null;
    return {
      severity: 'info',
      cause: terms
        ? `${formatFew(terms.programs, 2)} ended ${terms.messages === 1 ? `message ${terms.seq}` : messages(terms.messages)} with term${terms.reason ? ` (“${terms.reason}”)` : ''}.`
        : 'A client has ended deliveries with term.',
      since: last.at,
      evidence: [],
      effect: `The counters treat these messages as acked.${of.retention === 'limits' ? '' : ' The stream can delete them as after an ack.'}`,
      ways: [
        terms
          ? inspectMessage(context, terms.seq)
          : advice('If such messages should be tried again in future, let the client use nak in place of term'),
      ],
    };
  },
};

/** Finds `ack_policy: all` on a consumer that several clients seem to share, or whose clients nak messages. */
export const acksAll: ConsumerRule = {
  code: 'consumer.acks-all',
  role: 'note',
  isFor: ({ config }) => config.ack_policy === 'all',
  judge(context) {
    const { first, second, naks } = context;
    const idle = standsStill(context) ? Math.min(first.num_waiting, second.num_waiting) : 0;
    const workers = seenOf(context)?.workers.filter(({ closedAt }) => closedAt === null) ?? [];
    const clients = isPush(context) ? subscribers(context).length : Math.max(pullers(context).length, workers.length);
    const sign =
      (clients > 1 && `${clients} clients share it`) ||
      (naks.length > 0 && 'clients refuse messages') ||
      (clients === 0 && Boolean(context.config.deliver_group) && 'its queue group lets several clients share it');
    if (sign === false && idle < 2)
      return second.ack_floor.consumer_seq === 0
        ? null
        : notChecked(
            'Whether an ack has covered an unfinished earlier message',
            'with ack_policy all, no counter shows that',
          );
    return {
      // Waiting requests alone prove nothing, because one `consume()` can keep two of them open.
      severity: sign === false ? 'info' : 'warning',
      cause: `The consumer has ack_policy all, and ${sign || `${idle} requests for messages wait, of one client or of several`}.`,
      evidence: [{ label: 'ack_policy', value: 'all' }, ...pullers(context)],
      effect:
        'An ack also acks all earlier messages, even those that a client still holds or has refused. They count as done, and no counter shows it.',
      ways: [
        createAgain(context, 'Let one client work in order, or create the consumer again with ack_policy explicit'),
      ],
    };
  },
};
