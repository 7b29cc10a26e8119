import { z } from 'zod';
import { notChecked, type Figure } from '#basics/check/check-result.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { givenUp } from '#features/consumer/model/given-up.ts';
import type { ConsumerFigures } from '#features/stream/model/consumer.ts';
import { deniedCheck } from '../denied-request.ts';
import type { Finding, Verdict } from '../finding.ts';
import { advice, waiting } from '../format.ts';
import { describeGivingUp } from '../given-up-remedies.ts';
import { verdictOf } from '../rule.ts';
import { consumerSettings } from '../settings.ts';
import { ConsumerCase } from './case.ts';

/** The facts about a consumer if the login is not permitted to read the state of its stream. */
export const CountersCase = ConsumerCase.pick({
  stream: true,
  consumer: true,
  config: true,
  first: true,
  second: true,
  apartMs: true,
  now: true,
}).extend({
  kind: z.literal('counters'),
  /** The subject of the denied request. */
  deniedRequest: z.string(),
  /** Set if that request was not denied, but no server takes it. */
  isUnanswered: z.literal(true).optional(),
});
export type CountersCase = z.infer<typeof CountersCase>;

type UnreadStream = Pick<CountersCase, 'stream' | 'deniedRequest' | 'isUnanswered'>;

/** Shows the counters and settings of a consumer. Runs no rules, because they need the state of the stream. */
export function diagnoseCounters(context: CountersCase): Verdict {
  const { stream, consumer, config, first, second, apartMs, now } = context;
  const lately = second.delivered.consumer_seq - first.delivered.consumer_seq;
  const gone = givenUp(config, second);
  const isStill = lately === 0 && first.num_pending > 0 && second.num_pending > 0 && !second.paused;
  const seen = [
    second.paused && 'The consumer is paused.',
    gone.least > 0 && describeGivingUp('The consumer', gone),
    isStill && `${waiting(second.num_pending)}, and none was delivered in ${formatLength(apartMs)}.`,
  ].filter((sentence) => sentence !== false);
  return verdictOf({
    about: `${stream}/${consumer}`,
    at: now,
    balance: [
      countersOf(consumer, second),
      { label: `Delivered in ${formatLength(apartMs)}`, value: lately <= 0 ? 'none' : formatCount(lately) },
    ],
    findings: [streamUnread(context, seen, isStill || gone.least > 0 ? 'warning' : 'info')],
    facts: [
      { label: 'Consumer', value: consumerSettings(config) },
      { label: 'Filter', value: filtersOf(config).join(', ') || 'none' },
    ],
    checks: streamUnchecked(context),
  });
}

/** One row with the counters of a consumer, as the server reports them. */
export function countersOf(name: string, figures: ConsumerFigures): Figure {
  const parts = [
    formatCountOf(figures.delivered.consumer_seq, 'delivery', 'deliveries'),
    `${formatCount(figures.num_ack_pending)} without an ack`,
    `${formatCount(figures.num_pending)} waiting`,
    `num_redelivered ${formatCount(figures.num_redelivered)}`,
    figures.push_bound === null ? `num_waiting ${figures.num_waiting}` : `push_bound ${figures.push_bound}`,
  ];
  return { label: `Consumer ${name}`, value: parts.join(', ') };
}

/**
 * The finding for a diagnosis that could not read the state of the stream.
 *
 * @param seen sentences about what the counters alone show
 */
export function streamUnread(
  { stream, deniedRequest, isUnanswered }: UnreadStream,
  seen: readonly string[],
  severity: Finding['severity'],
): Finding {
  const because = isUnanswered ? 'no server answers its request for' : 'this login may not read';
  return {
    code: 'stream.not-permitted',
    severity,
    cause: [...seen, `Jetlab has looked for no cause, because ${because} the state of ${stream}.`].join(' '),
    evidence: [],
    effect: 'Messages can be missing, repeated or late without a sign in these counters.',
    ways: [
      advice(
        isUnanswered
          ? `If the stream is in another account, import ${deniedRequest} too. Otherwise check that it has a leader`
          : `Use a login that may publish to ${deniedRequest}`,
      ),
    ],
  };
}

/** What an answer without the state of its stream has not checked. */
export function streamUnchecked({ deniedRequest, isUnanswered }: UnreadStream): Verdict['checks'] {
  const [code, text] = ['stream.balance', 'The messages and settings of the stream, and all causes'];
  return isUnanswered
    ? [{ code, ...notChecked(text, `no server answers on ${deniedRequest}`) }]
    : deniedCheck(code, text, deniedRequest);
}
