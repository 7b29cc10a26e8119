import { notChecked, ruledOut } from '#basics/check/check-result.ts';
import { isSlip } from '#basics/subject/near-miss.ts';
import { hasWildcard, subjectsCollide } from '#basics/subject/subject.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { hasChanged, limitsAtWork } from '../balance/stream-balance.ts';
import { describeDroppedSubjects } from '../dropped-subjects.ts';
import { filtersOverlap } from '../filters-overlap.ts';
import { advice, messages } from '../format.ts';
import type { Cause } from '../rule.ts';
import { filters, isOutside, mayMatch, owed, tally, type ConsumerCase } from './case.ts';
import { editFilter } from './remedies.ts';
import type { ConsumerRule } from './rule.ts';
import { whyTransformMisses } from './transformed.ts';

/* The rules in this file find problems with the consumer's filters. */

export const takenByOthers: ConsumerRule = {
  code: 'consumer.taken-by-others',
  isFor: ({ of }) => of.retention === 'workqueue',
  judge(context) {
    // Say "by other filters" only if no filters overlap. Even on a work queue, the consumer of a mirror or a source may
    // overlap the other consumers' filters, and its filter takes no messages away from them.
    const others = context.others.filter((other) => other.delivered > 0);
    const areApart = !others.some((other) => filtersOverlap(filters(context), other.filters));
    const isEmpty = context.of.messages === 0 || context.isMatched === false;
    if (owed(context) > 0 || !isEmpty || context.second.delivered.consumer_seq > 0 || others.length === 0) return null;
    const own = filters(context).join(', ') || '>';
    const surplus = tally(context).gone - others.reduce((sum, { delivered }) => sum + delivered, 0);
    const limits = surplus > 0 && context.flow ? limitsAtWork(context.flow, context.now) : [];
    const expired = limits.length === 0 ? '' : ` ${limits.join(' or ')} can have deleted others unread.`;
    return {
      severity: 'info',
      cause: `${context.stream} is a work queue with no message for this consumer; ${others.map(({ name }) => name).join(', ')} took messages${areApart ? ' by other filters' : ''}.${expired}`,
      since: null,
      evidence: [
        { label: `filter of ${context.consumer}`, value: own },
        ...others.map(({ name, filters: theirs, delivered }) => ({
          label: `filter of ${name}`,
          value: `${theirs.join(', ') || '>'}, ${formatCountOf(delivered, 'delivery', 'deliveries')}`,
        })),
      ],
      effect: areApart
        ? `In a work queue, each message goes to one consumer only. ${context.consumer} gets those that match ${own}.`
        : 'A copy can take messages from a work queue before a consumer for them exists.',
      ways: [
        advice(
          `${areApart ? 'Compare the filters. ' : ''}If both need every message, use a stream that keeps them (retention limits)`,
        ),
      ],
    };
  },
};

/**
 * Whether the stream is empty, but new messages may match the consumer's filter. In that state, finding no matching
 * message does not show that the filter is wrong.
 */
const isEmptied = (context: ConsumerCase): boolean => context.of.messages === 0 && mayMatch(context) !== false;

/**
 * Returns the other consumers whose filter does not overlap `own`, but either resembles `own` or matches one of the
 * `nearest` subjects. Such consumers suggest that the similar filters are intentional and split the stream, for example
 * by tenant or region.
 */
function siblingsOf({ background }: ConsumerCase, own: readonly string[], nearest: readonly string[]): string[] {
  return (background?.otherFilters ?? [])
    .filter(({ filter }) => !own.some((mine) => subjectsCollide(mine, filter)))
    .filter(
      ({ filter }) =>
        own.some((mine) => isSlip(filter, mine)) || nearest.some((subject) => subjectsCollide(subject, filter)),
    )
    .map(({ consumer, filter }) => `${consumer} (${filter})`);
}

/** Whether the filters of all other consumers are known, and none overlaps `filter`. */
function isFree({ background }: ConsumerCase, filter: string): boolean {
  if (background === undefined) return true;
  const { consumers, otherFilters = [] } = background;
  const areKnown = consumers !== null && consumers.every(({ answers }) => answers);
  return areKnown && !otherFilters.some((other) => subjectsCollide(other.filter, filter));
}

/** Names the subjects that resemble a filter, after a space. One from the stream's settings may have no message. */
function describeNearest({ of }: ConsumerCase, nearest: readonly string[]): string {
  const literal = nearest.filter((subject) => !hasWildcard(subject) && !of.subjects.includes(subject));
  if (literal.length > 0) return ` The stream has ${literal.join(', ')}.`;
  return nearest.length === 0 ? '' : ` The stream stores messages as ${nearest.join(', ')}.`;
}

export const matchesNothing: ConsumerRule = {
  code: 'consumer.matches-nothing',
  needs: 'counters',
  inList: (_, { of }) => (of.messages > 0 ? { rank: 3, text: 'No stored message is for it' } : null),
  isFor: (context) =>
    filters(context).length > 0 &&
    context.isMatched !== null &&
    (context.isMatched || (owed(context) === 0 && context.second.delivered.consumer_seq === 0 && !isEmptied(context))),
  judge(context) {
    const own = filters(context);
    const { subjects, messages: stored, mappedAway = [] } = context.of;
    if (context.newest !== null)
      return ruledOut('Its filter matches a stored message.', { sequence: context.newest.seq });
    if (context.isMatched === true) return null;
    const canMatch = mayMatch(context) !== false;
    const near = describeNearest(context, context.nearest);
    // The balance shows a later sample, so the count of a changing stream would contradict it.
    const counted = context.flow && hasChanged(context.flow) ? 'messages' : messages(stored);
    const named = own.join(', ');
    const [corrected, ...alternatives] = new Set(
      context.nearest.flatMap((subject) => correctFilter(named, subject) ?? []),
    );
    const siblings = siblingsOf(context, own, context.nearest);
    const dropped =
      context.of.retention === 'interest'
        ? ' The stream deletes at once what no consumer wants. Another filter does not bring that back.'
        : '';
    const isDivided = canMatch && siblings.length > 0;
    const divided = isDivided ? ` Other consumers filter on similar subjects: ${formatFew(siblings)}.` : '';
    const misses = own.map((filter) => whyTransformMisses(context.flow?.config ?? {}, filter));
    const missed = misses.includes(null) ? null : misses[0];
    return {
      severity: !missed && (isDivided || (canMatch && near === '')) ? 'info' : 'warning',
      cause: canMatch
        ? `${context.stream} has ${counted}, and none matches ${named}, the filter of ${context.consumer}.${near}${divided}`
        : mappedAway.length > 0
          ? `No message can match ${named}, the filter of ${context.consumer}. A mapping of the account sends those on ${mappedAway.join(', ')} elsewhere.`
          : `No message that a client publishes to ${context.stream} can match ${named}, the filter of ${context.consumer}, because it stores those only as ${subjects.join(', ')}.${near}`,
      since: null,
      evidence: [
        { label: 'filter_subject', value: named },
        { label: 'Subjects by its settings', value: subjects.join(', ') || 'those of its origins' },
        { label: 'Matching messages', value: '0' },
      ],
      effect: canMatch
        ? `${missed ?? 'The consumer waits for such a message.'}${dropped}${context.flow?.config.subject_transform ? ' A filter must fit the subject after the stream’s subject_transform.' : ''}`
        : `With these settings, the consumer gets nothing, unless a push consumer delivers into the stream: its messages keep their subjects.${dropped}`,
      // Offer a command only if it corrects a typo in the filter. Any other filter that Jetlab guessed could give the
      // clients messages that are not meant for them.
      ways:
        corrected === undefined || alternatives.length > 0 || own.length > 1 || isDivided || !isFree(context, corrected)
          ? [
              advice(
                canMatch
                  ? 'If it should get some of these messages, compare its filter with their subjects'
                  : `If it should get some of these messages, choose a filter within ${subjects.join(', ') || 'their subjects'}`,
              ),
            ]
          : editFilter(context, 'If it should get such messages, correct the filter', corrected),
    };
  },
};

/** Finds a filter that no new message can match, or that seems to be wrong while the consumer's other filters work. */
export const idleFilter: ConsumerRule = {
  code: 'consumer.idle-filter',
  role: 'aside',
  // Skip a consumer whose filters all match nothing, because `matchesNothing` reports it.
  isFor: (context) => context.isMatched !== false || matchesNothing.isFor?.(context) === false,
  judge(context) {
    const { idleFilters = [], stream, of } = context;
    if (idleFilters === null)
      return notChecked('Whether each of its filters matches a message', 'they were not all looked up');
    const suspects = filters(context)
      .map((filter) => {
        const isDead = isOutside(context, filter);
        const nearest = idleFilters.find((idle) => idle.filter === filter)?.nearest ?? [];
        return { filter, nearest, isDead };
      })
      .filter(({ nearest, isDead }) => isDead || nearest.length > 0);
    if (suspects.length === 0) return null;
    const dropped = droppedFilter(context);
    if (dropped !== null) return dropped;
    const sentences = suspects.map(({ filter, nearest, isDead }) => {
      const near = describeNearest(context, nearest);
      return `No ${isDead ? `message that a client publishes to ${stream} now can match` : `message stored in ${stream} matches`} its filter ${filter}.${near}`;
    });
    const isDivided = suspects.every(({ filter, nearest }) => siblingsOf(context, [filter], nearest).length > 0);
    if (isDivided && filters(context).length === 1 && !suspects[0]?.isDead) return null;
    return {
      // Report only `info` if the filter may be correct: a correct filter also matches nothing once its messages are
      // acked or gone.
      severity:
        ((of.messages === of.last_seq || of.retention === 'workqueue') && !isDivided) ||
        suspects.some(({ isDead }) => isDead)
          ? 'warning'
          : 'info',
      cause: sentences.join(' '),
      since: null,
      evidence: [
        { label: 'filter_subjects', value: filters(context).join(', ') },
        { label: 'Subjects by its settings', value: of.subjects.join(', ') || 'those of its origins' },
      ],
      effect: 'The consumer gets only what one of its filters matches.',
      ways: [
        advice(
          suspects.some(({ nearest }) => nearest.length > 0)
            ? 'If that is a slip, read those that are still stored with another consumer. A corrected filter does not go back to earlier ones by itself'
            : 'Compare the filter with the subjects of the stream',
        ),
      ],
    };
  },
};

/** Finds a filter that has matched messages, and whose subjects the stream no longer has. */
function droppedFilter(context: ConsumerCase): Cause | null {
  const { of, flow, isMatched, second, calls, now } = context;
  const dead = filters(context).filter((filter) => of.untaken?.includes(filter) && isOutside(context, filter));
  const hasMatched = isMatched === true || second.delivered.consumer_seq + second.num_pending > 0;
  if (!flow || !hasMatched || dead.length < filters(context).length) return null;
  return { ...describeDroppedSubjects(flow.config, dead, calls?.updatedBy ?? null, now), severity: 'warning' };
}

/**
 * Corrects a typo in `filter` by comparing it with a subject of the stream. The filter `order.new.*` and the subject
 * `orders.>` give `orders.new.*`. Returns `null` if the result would not overlap with the subject, or differs from the
 * filter by more than a typo.
 */
function correctFilter(filter: string, subject: string): string | null {
  if (!hasWildcard(filter)) return hasWildcard(subject) ? null : subject;
  const tokens = subject.split('.');
  const corrected = filter
    .split('.')
    .map((own, at) => (hasWildcard(own) || hasWildcard(tokens[at] ?? '>') ? own : tokens[at]))
    .join('.');
  return subjectsCollide(corrected, subject) && isSlip(corrected, filter) ? corrected : null;
}
