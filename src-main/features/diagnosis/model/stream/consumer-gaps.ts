import { notChecked } from '#basics/check/check-result.ts';
import { formatFew } from '#basics/text/count.ts';
import { hasWholeHistory } from '../background.ts';
import { givenUpOf, isPush, owed, tally, type ConsumerCase } from '../consumer/case.ts';
import type { Rule } from '../rule.ts';
import { bestFacts } from './of-consumers.ts';
import type { StreamCase } from './stream-case.ts';

/** The rules that report as "not checked" what the counters of a stream's consumers can hide. */
export const CONSUMER_GAPS: readonly Rule<StreamCase>[] = [
  {
    code: 'stream.maybe-unacked',
    isFor: ({ background, consumers }) =>
      !hasWholeHistory(background) &&
      consumers.some(({ config, second }) => config.ack_policy !== 'none' && second.delivered.consumer_seq > 0),
    judge: ({ background: { heard } }) =>
      notChecked(
        `Whether a term, a limit or a purge ended ${heard ? 'other ' : ''}deliveries before their ack`,
        'the counters then look as after an ack',
      ),
  },
  gap(
    'stream.filtered-readers',
    (facts, { bucket }) => bucket === null && !tally(facts).takesAll && tally(facts).gone > 0,
    (names) => `How many messages ${names} missed or got twice`,
    'no server tells which of those that are gone matched a filter',
  ),
  gap(
    'stream.unwatched-readers',
    (facts) => !tally(facts).takesAll && owed(facts) > 0 && (facts.watched?.isCutShort ?? !facts.watched),
    (names) => `Whether ${names} missed or repeated messages just now`,
    'Jetlab did not sample every consumer with a filter throughout the watch. Ask about the consumer itself',
  ),
  gap(
    'stream.maybe-given-up',
    (facts) => givenUpOf(facts).least === 0 && givenUpOf(facts).most !== 0,
    (names) => `Whether ${names} gave up messages after max_deliver`,
    'the counters do not tell',
  ),
  gap(
    'stream.unseen-subscribers',
    (facts) => isPush(facts) && facts.listeners === null,
    (names) => `Whether several subscribers get each message of ${names}`,
    'Jetlab has no list of their clients',
  ),
  gap(
    'stream.other-consumers',
    ({ consumer }, { closer }) => !closer.has(consumer),
    (names) => `The causes that the counters of ${names} do not show`,
    'Jetlab looks closely at only a few consumers of a stream. Ask about the consumer itself',
  ),
];

/** Creates a rule that names the consumers for which something is unknown. */
function gap(
  code: string,
  isUnknown: (facts: ConsumerCase, context: StreamCase) => boolean,
  what: (names: string) => string,
  because: string,
): Rule<StreamCase> {
  return {
    code,
    judge(context) {
      const names = bestFacts(context).flatMap((facts) => (isUnknown(facts, context) ? facts.consumer : []));
      return names.length === 0 ? null : notChecked(what(formatFew(names)), because);
    },
  };
}
