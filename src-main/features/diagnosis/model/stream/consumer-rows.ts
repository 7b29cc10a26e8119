import type { Figure } from '#basics/check/check-result.ts';
import { formatCount, formatCountOf, formatFew } from '#basics/text/count.ts';
import { filters, givenUpOf, owed, tally, type ConsumerCase } from '../consumer/case.ts';
import { hasForgottenAcks } from '../consumer/unread.ts';
import { countGivenUp } from '../given-up-remedies.ts';
import type { StreamCase } from './stream-case.ts';

/** The maximum number of consumers that get a row of their own. */
export const MAX_ROWS = 5;

/**
 * Returns one row for each consumer, to show in the stream's message counts. Consumers that do not answer come first,
 * then those with the most given-up or outstanding messages. A long list is cut after `MAX_ROWS`.
 */
export function consumerRows(context: StreamCase): Figure[] {
  const { silentConsumers, stream } = context;
  if (silentConsumers === null)
    return [{ label: 'Consumers', value: `the stream counts ${formatCount(stream.state.consumers)}` }];
  const rows = [
    ...silentConsumers.map((name) => ({ label: `Consumer ${name}`, value: 'does not answer' })),
    ...context.consumers
      .toSorted((a, b) => givenUpOf(b).least - givenUpOf(a).least || owed(b) - owed(a))
      .map((counters) => rowOf(counters, context.closer.get(counters.consumer) ?? counters)),
  ];
  const more = rows.length - MAX_ROWS;
  return more > 1 ? [...rows.slice(0, MAX_ROWS), { label: 'Consumers', value: `${formatCount(more)} more` }] : rows;
}

/** `counters` are as new as those of the stream, and `facts` are the most that Jetlab knows. */
function rowOf(counters: ConsumerCase, facts: ConsumerCase): Figure {
  const { delivered, num_pending: pending, num_ack_pending: open, paused } = counters.second;
  const { repeats, unread, isByRedelivered, isExact } = tally(facts);
  const parts = [
    !facts.config.durable_name && 'ephemeral',
    paused && 'paused',
    formatCountOf(delivered.consumer_seq, 'delivery', 'deliveries'),
    repeats > 0 &&
      (isExact
        ? `${formatCount(repeats)} repeated`
        : `at least ${formatCount(repeats)} repeated by its counters${isByRedelivered ? ' unless max_deliver was once 1' : ''}`),
    `${formatCount(open)} without an ack`,
    givenUpOf(facts).least > 0 && countGivenUp(givenUpOf(facts)),
    `${formatCount(pending)} waiting`,
    unread > 0 &&
      (hasForgottenAcks(facts)
        ? 'gone unread: unknown since its reset'
        : `at least ${formatCount(unread)} gone unread${facts.of.mirror ? ' or never copied' : ''} by its counters`),
  ];
  const filter = filters(facts).length === 0 ? '' : `${formatFew(filters(facts), 2)}: `;
  return { label: `Consumer ${facts.consumer}`, value: filter + parts.filter(Boolean).join(', ') };
}
