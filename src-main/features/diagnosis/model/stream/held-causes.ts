import { isSlip } from '#basics/subject/near-miss.ts';
import { formatCount, formatCountOf, formatFew } from '#basics/text/count.ts';
import { addConsumer } from '../add-consumer.ts';
import { hasChanged } from '../balance/stream-balance.ts';
import { filters, givenUpOf, isSingle, owed, type ConsumerCase } from '../consumer/case.ts';
import { advice, timeOf } from '../format.ts';
import { describeUnacked } from '../retention/explain-retention.ts';
import type { Rule } from '../rule.ts';
import { MAX_ROWS } from './consumer-rows.ts';
import { askWhy, isStandstill, MAX_ASKED } from './of-consumers.ts';
import type { StreamCase } from './stream-case.ts';

const MAX_ORPHANS = 10;
/** A consumer counts as active if it got an ack within this time. */
const ACTIVE_MS = 60_000;

/** The diagnosis rules that say why a work queue or an interest stream still has messages. */
export const HELD_RULES: readonly Rule<StreamCase>[] = [
  {
    code: 'stream.orphaned',
    replaces: ['JETLAB_STREAM_ORPHANS'],
    isFor: ({ stream }) => stream.config.retention === 'workqueue',
    judge({ who, stream: { config, state }, consumers, orphans }) {
      const [first] = orphans ?? [];
      if (orphans === null || first === undefined) return null;
      const count = formatCountOf(sumOf(orphans), 'message');
      const covered = orphans.slice(0, MAX_ORPHANS).map(([subject]) => subject);
      const left = orphans.length - covered.length;
      const similar = consumers.filter(
        (facts) =>
          facts.second.delivered.consumer_seq === 0 &&
          filters(facts).some((filter) => covered.some((subject) => isSlip(subject, filter))),
      );
      return {
        severity: 'warning',
        cause: `${who} is a work queue, and no consumer takes the ${count} on ${formatFew(orphans.map(([subject]) => subject))}.`,
        evidence: orphans
          .slice(0, MAX_ORPHANS)
          .map(([label, messages]) => ({ label, value: formatCountOf(messages, 'message') })),
        effect: `Nobody does this work. ${describeUnacked(config)}`,
        ways: [
          ...similar.slice(0, MAX_ASKED).map(({ consumer: name }) => ({
            ...askWhy(config.name, name),
            text: `First look at ${name}, which has a similar filter and counts no delivery`,
          })),
          addConsumer(
            { config, count: state.consumers, names: consumers.map(({ consumer: name }) => name) },
            left === 0
              ? 'Create a consumer for them'
              : `Create a consumer for these ${covered.length} subjects. That leaves ${formatCountOf(left, 'subject')} without one, so ask again afterwards. If a wildcard fits them, use that instead: this consumer would overlap with it`,
            { name: covered.length > 1 ? 'remaining' : first[0], subjects: covered },
          ),
          advice('Correct the subject in the publisher, if it is a slip'),
        ],
      };
    },
  },
  {
    code: 'stream.left-over',
    isFor: ({ stream, background }) => stream.config.retention === 'interest' && background.copying !== null,
    judge({ who, stream: { config }, orphans }) {
      if (!orphans?.length) return null;
      const mayPurge = config.deny_purge !== true && config.sealed !== true;
      return {
        severity: 'info',
        cause: `${who} has ${formatCountOf(sumOf(orphans), 'message')} on ${formatFew(orphans.map(([subject]) => subject))}, which the filter of no consumer matches.`,
        evidence: [],
        effect:
          'A server can leave such messages when a consumer is deleted or changed, or the retention is. It can still delete them later.',
        ways: mayPurge ? [advice('If nobody needs them, purge only these subjects. That deletes their messages')] : [],
      };
    },
  },
  {
    code: 'stream.held',
    isFor: ({ stream: { config }, silentConsumers }) =>
      (config.retention === 'interest' || config.retention === 'workqueue') && silentConsumers?.length === 0,
    judge(context, found) {
      const { who, stream, consumers, orphans, schedules, now } = context;
      const { config, state } = stream;
      const given = consumers.reduce((sum, facts) => sum + givenUpOf(facts).least, 0);
      const stored =
        state.messages - (config.retention === 'workqueue' ? sumOf(orphans ?? []) : 0) - schedules.schedules.length;
      // In an interest stream, a message that one consumer has given up can still wait for another.
      const mostOwed = config.retention === 'interest' ? Math.max(0, ...consumers.map(owed)) : 0;
      const held = Math.max(stored - given, Math.min(stored, mostOwed));
      if (held <= 0) return null;
      const holding = consumers.filter((facts) => owed(facts) > 0).toSorted((a, b) => owed(b) - owed(a));
      const unclaimed = unclaimedOf(held, context);
      if (holding.length === 0 && (unclaimed <= 0 || schedules.unread > 0)) return null;
      const isActive = ({ second }: ConsumerCase) => now - (timeOf(second.ack_floor.last_active) ?? 0) < ACTIVE_MS;
      // A busy stream always has some messages in flight.
      const isBusy = holding.every((facts) => isActive(facts) && facts.second.num_pending === 0);
      const rest =
        unclaimed > 0 && schedules.unread === 0 && !context.background.copying?.length
          ? ` It has at least ${formatCount(unclaimed)} more that no consumer counts as waiting or in flight.`
          : '';
      if (holding.length > 0 && isBusy && rest === '') return null;
      const isStuck =
        holding.length > 0
          ? found.some((finding) => finding.severity !== 'info' && isStandstill(finding))
          : !consumers.some(isActive) || (config.retention === 'workqueue' && rest !== '' && !hasChanged(context.flow));
      // Count only the messages that consumers still have to ack. The stream can also hold others.
      const awaited = Math.min(
        held,
        holding.reduce((sum, facts) => sum + owed(facts), 0),
      );
      // The consumers of an interest stream can wait for the same messages, so their sum is only an upper bound.
      const least = Math.min(awaited, mostOwed || awaited);
      const kept = `${least < awaited ? 'at least ' : ''}${formatCountOf(least, 'message that waits', 'messages that wait')}`;
      const asked = holding.length > 0 ? holding.slice(0, 1) : consumers.slice(0, MAX_ASKED);
      return {
        severity: isStuck ? 'warning' : 'info',
        role: 'aside',
        cause:
          holding.length === 0
            ? `${who} has ${unclaimed < held ? 'at least ' : ''}${formatCountOf(unclaimed + given, 'message')} that no consumer counts as waiting or in flight.`
            : `${who} has ${kept} for ${holding.some((facts) => facts.config.ack_policy === 'none') ? '' : 'an ack of '}${formatFew(holding.map(({ consumer: name }) => name))}.${rest}`,
        evidence: holding.slice(0, MAX_ROWS).map((facts) => ({ label: facts.consumer, value: describeOwed(facts) })),
        effect: `${describeUnacked(config)}${holding.length === 0 || rest !== '' ? ' The server can delete at any time what the consumers have gone past.' : ''}`,
        ways: asked.map(({ consumer: name }) => askWhy(config.name, name)),
      };
    },
  },
];

const sumOf = (orphans: NonNullable<StreamCase['orphans']>): number =>
  orphans.reduce((sum, [, count]) => sum + count, 0);

/**
 * Returns a lower bound for the number of stored messages that no consumer has pending or in flight. Counts only
 * messages that the stream had in both samples. Any other message may have been acked between the read of the stream
 * and the read of its consumers.
 */
function unclaimedOf(held: number, { flow: { first, second }, consumers }: StreamCase): number {
  const isOldestAmong = held === second.messages && second.first_seq <= first.last_seq;
  const stayed = Math.max(held - (second.last_seq - first.last_seq), isOldestAmong ? 1 : 0);
  const owedEarlier = consumers.map((facts) =>
    isSingle(facts) ? held : facts.first.num_pending + facts.first.num_ack_pending,
  );
  return stayed - owedEarlier.reduce((sum, count) => sum + count, 0);
}

function describeOwed(facts: ConsumerCase): string {
  const { num_pending: pending, num_ack_pending: open } = facts.second;
  return `${pending} not delivered, ${open} without an ack`;
}
