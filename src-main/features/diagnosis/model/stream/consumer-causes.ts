import { notChecked, toFigures } from '#basics/check/check-result.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { changesSince } from '../background.ts';
import { countSequences, limitsAtWork, skipsSequences, startOf } from '../balance/stream-balance.ts';
import { filters, tally } from '../consumer/case.ts';
import { hasForgottenAcks } from '../consumer/unread.ts';
import { advice, lower } from '../format.ts';
import { IF_CUT_OFF } from '../replicas.ts';
import type { Rule } from '../rule.ts';
import { CONSUMER_GAPS } from './consumer-gaps.ts';
import { jointRepeats } from './joint-repeats.ts';
import { askWhy, MAX_ASKED } from './of-consumers.ts';
import type { StreamCase } from './stream-case.ts';

const UNKNOWN_AFTER_RESET = notChecked(
  'Whether messages were gone before a consumer got them',
  'after a reset, its counters no longer show the acks that removed messages',
);

/** The rules about a stream's consumers taken together. Those about a single one are in `../consumer`. */
export const CONSUMER_RULES: readonly Rule<StreamCase>[] = [
  {
    code: 'stream.consumer-silent',
    judge({ stream, silentConsumers: silent }) {
      if (silent === null || silent.length === 0) return null;
      return {
        severity: 'warning',
        cause: `The stream answers, but ${formatCountOf(silent.length, 'consumer does', 'consumers do')} not: ${formatFew(silent)}.`,
        evidence: [],
        effect: `Whether ${silent.length === 1 ? 'it delivers' : 'they deliver'} is unknown. ${IF_CUT_OFF}`,
        ways: silent.slice(0, MAX_ASKED).map((name) => askWhy(stream.config.name, name)),
      };
    },
  },
  {
    code: 'stream.unwanted',
    // Applies only if all consumers have filters. The balance of an unfiltered consumer already shows the undelivered
    // messages.
    isFor: ({ stream: { config }, consumers, silentConsumers }) =>
      config.retention === 'interest' &&
      !skipsSequences(config) &&
      silentConsumers?.length === 0 &&
      consumers.length > 0 &&
      consumers.every((facts) => !tally(facts).takesAll),
    judge(context) {
      const {
        who,
        stream: { config, state },
        consumers,
      } = context;
      if (consumers.some(hasForgottenAcks)) return UNKNOWN_AFTER_RESET;
      const { gone } = countSequences(state, startOf(config));
      const deliveries = consumers.reduce((sum, { second }) => sum + second.delivered.consumer_seq, 0);
      if (gone <= deliveries) return null;
      const all = [...new Set(consumers.flatMap(filters))];
      return {
        // The severity is only `info`, because a consumer that was deleted since may have read these messages.
        severity: 'info',
        cause: `At least ${formatCountOf(gone - deliveries, 'message')} of ${lower(who)} went without a delivery that its present consumers count.`,
        evidence: [
          ...toFigures({ Gone: gone, Deliveries: deliveries, Filters: formatFew(all) }),
          ...limitsAtWork(context.flow, context.now).map((value) => ({ label: 'Limit', value })),
        ],
        effect:
          'It deletes at once a message that matches no filter, and the publisher gets an ack. The counters look the same after a limit or a purge has removed messages, or if a consumer was deleted or reset.',
        ways: [advice('Compare the subjects of the publishers with the filters: jetlab why publish, and the subject')],
      };
    },
  },
  {
    code: 'stream.undelivered',
    // The balance of an unfiltered consumer already shows the undelivered messages.
    isFor: ({ stream: { config }, consumers, silentConsumers }) =>
      config.retention === 'workqueue' &&
      silentConsumers?.length === 0 &&
      consumers.every((facts) => !tally(facts).takesAll),
    judge(context) {
      const {
        who,
        stream: { config, state },
        consumers,
        flow,
        now,
      } = context;
      if (consumers.some(hasForgottenAcks)) return UNKNOWN_AFTER_RESET;
      const { gone } = countSequences(state, startOf(config));
      const deliveries = consumers.reduce((sum, { second }) => sum + second.delivered.consumer_seq, 0);
      const limits = limitsAtWork(flow, now);
      // A schedule goes by itself, and a copy can take jobs through a consumer that the server hides.
      const mayBeTaken = config.allow_msg_schedules === true || context.background.copying?.length !== 0;
      if (gone <= deliveries || consumers.length === 0 || config.mirror != null) return null;
      if (mayBeTaken && limits.length === 0)
        return notChecked(
          'Whether jobs went without a delivery',
          'more are gone than its consumers count, but a copy or a schedule would explain that',
        );
      return {
        // Only `info`, because these messages may have been removed before the stream's current consumers were created.
        severity: 'info',
        cause: `At least ${formatCountOf(gone - deliveries, 'message')} of ${lower(who)} went without a delivery, unless a consumer was reset or deleted.`,
        evidence: limits.map((value) => ({ label: 'Limit', value })),
        effect: `The stream does not have them now. A ${config.allow_msg_ttl === true ? 'TTL, a ' : ''}purge or a widened filter can remove jobs too, and a purge can skip sequences.`,
        ways: limits.length === 0 ? [] : [advice('If a limit has removed them, raise it, or read sooner')],
      };
    },
  },
  {
    code: 'stream.terminated',
    role: 'aside',
    judge({ background, flow }) {
      const last = changesSince(background, flow.created).find(({ kind }) => kind === 'terminated');
      if (last === undefined) return null;
      const effect = 'The counters treat a terminated message as acked.';
      return { severity: 'info', cause: last.text, since: last.at, evidence: [], effect, ways: [] };
    },
  },
  ...CONSUMER_GAPS,
  jointRepeats,
];
