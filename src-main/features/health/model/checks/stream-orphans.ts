import { formatFew } from '#basics/text/count.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { givenUp } from '#features/consumer/model/given-up.ts';
import { copiesOf, namesOfCopying } from '#features/diagnosis/model/copied-by.ts';
import { describeUnacked } from '#features/diagnosis/model/retention/explain-retention.ts';
import { inconclusive, ofStreams, passes, unchecked, type Check } from '../check.ts';
import { inAccount } from '../view.ts';

/** The minimum time between two samples. Longer than a server needs to delete a message after its ack. */
const APART_MS = 5_000;

const BUSY = inconclusive('while consumers work, the counters do not show whether each message has one');

export const streamOrphans: Check = {
  code: 'JETLAB_STREAM_ORPHANS',
  title: 'Jobs that no consumer takes',
  why: 'A work queue keeps a message until a consumer acks it. One that matches no filter stays, and fills the queue.',
  how: 'For 10 s, all consumers of a work queue have filters, and each has nothing to do or is past the oldest message.',
  severity: 'warning',
  mustLast: true,
  judge: ofStreams(({ name, account, config, accounts, reportedAt, detail: { state } }, view) => {
    const { streams, consumers, earlier } = view;
    if (config.retention !== 'workqueue') return passes({ retention: config.retention ?? 'limits' });
    if (state.messages === 0) return passes({ messages: 0 });
    if (state.consumer_count === 0) return inconclusive('the work queue has messages, and no consumer yet');
    const own = consumers.filter((consumer) => consumer.stream === name && consumer.account === account);
    const reported = own.flatMap(({ config, detail }) =>
      detail === null ? [] : { config, detail, filters: filtersOf(config) },
    );
    if (reported.length < state.consumer_count || accounts.size > 1)
      return unchecked('not all consumers reported their figures');
    if (reported.some(({ filters }) => filters.length === 0 || filters.includes('>'))) return passes({ Filters: '>' });
    const awaited = reported.reduce((sum, { detail }) => sum + detail.num_pending + detail.num_ack_pending, 0);
    const mayWantOldest = reported.some(({ config, detail }) => {
      const isIdle = detail.num_pending + detail.num_ack_pending === 0;
      const isPast = (detail.ack_floor?.stream_seq ?? 0) > state.first_seq;
      return givenUp(config, detail).most !== 0 || !(isIdle || isPast);
    });
    if (mayWantOldest)
      return awaited >= state.messages ? passes({ messages: state.messages, 'Pending or in flight': awaited }) : BUSY;
    if (config.allow_msg_schedules === true)
      return inconclusive(
        'the messages that no consumer takes may be schedules; the diagnosis of the stream reads them',
      );
    // Check that no consumer has acked recently. Consumers are not polled at the same moment as their stream, so on a
    // busy queue they can wrongly seem to have skipped its oldest message.
    const isQuiet = reported.every(
      ({ detail }) => !(Date.parse(detail.ack_floor?.last_active ?? '') > reportedAt - APART_MS),
    );
    const was = earlier?.oldest?.[inAccount(account, name)];
    const hasStayed = was?.seq === state.first_seq && reportedAt - was.at > APART_MS;
    // Skip a busy queue unless its oldest message is the same as in the earlier sample. Without an earlier sample,
    // report the condition anyway: an audit then takes a second sample, and the condition becomes a finding only if it
    // lasts.
    if (!isQuiet && !hasStayed && earlier !== null) return BUSY;
    const configs = streams.flatMap((other) =>
      other.account === account ? { ...other.config, name: other.name } : [],
    );
    const copies = namesOfCopying(copiesOf(name, configs));
    return {
      cause: `${name} is a work queue with messages that none of its consumers takes.`,
      evidence: {
        'Oldest message': state.first_seq,
        Subjects: (config.subjects ?? []).join(', ') || 'those of its origins',
        Filters: reported.flatMap(({ filters }) => filters).join(', '),
      },
      effect: `Nobody does this work${copies.length === 0 ? '' : `, unless they are copied to ${formatFew(copies)}`}. ${describeUnacked({ ...config, name })}`,
      ways: [
        ['Find their subjects', 'why', name],
        ['Look at the oldest', 'why', 'message', name, String(state.first_seq)],
      ],
    };
  }),
};
