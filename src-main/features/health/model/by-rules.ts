import { subjectMatches } from '#basics/subject/subject.ts';
import { GIVEN_UP } from '#features/consumer/model/given-up.ts';
import type { ConsumerCase } from '#features/diagnosis/model/consumer/case.ts';
import { caseOfReport } from '#features/diagnosis/model/consumer/from-counters.ts';
import { judgeConsumer } from '#features/diagnosis/model/consumer/rules.ts';
import { diagnosis } from '#features/diagnosis/model/format.ts';
import { inconclusive, ofConsumers, unchecked, type Check, type ConsumerWithDetail, type Judgement } from './check.ts';
import { streamIn, type View } from './view.ts';

/** Whether a check has to look at a consumer: `null` if so, and otherwise its result. */
type Scope = (facts: ConsumerCase, hasEarlier: boolean) => Judgement | null;

/**
 * Builds the `judge` of a check whose findings are those of the diagnosis, so that an audit and `jetlab why` agree.
 *
 * @param rules the codes of the rules whose finding the check reports
 */
export function byRules(rules: readonly string[], scope: Scope): Check['judge'] {
  return ofConsumers((consumer, view) => {
    const facts = factsOf(consumer, view);
    if (facts === null) return unchecked('no leader reported the figures of its stream');
    const outside = scope(facts, view.earlier?.pending[consumer.id] !== undefined);
    if (outside !== null) return outside;
    const finding = judgeConsumer(
      { ...facts, hasDeadLetters: hasDeadLetters(consumer, view) },
      'counters',
    ).findings.find(({ code }) => rules.includes(code));
    if (finding === undefined) return inconclusive('the counters alone do not show a problem');
    const { severity, cause, effect, evidence, ways } = finding;
    return {
      severity,
      cause,
      effect,
      evidence: Object.fromEntries(evidence.map(({ label, value }) => [label, value])),
      ways: ways.some(({ command }) => command !== null)
        ? ways
        : [...ways, diagnosis('Diagnose the consumer', facts.stream, facts.consumer)],
    };
  });
}

function factsOf({ id, stream, account, detail }: ConsumerWithDetail, view: View): ConsumerCase | null {
  const own = streamIn(view, account, stream);
  const reported = own?.detail ?? own?.copies[0]?.detail;
  if (reported === undefined) return null;
  const counters = caseOfReport(detail, reported, view.at);
  return {
    ...counters,
    first: { ...counters.second, num_pending: view.earlier?.pending[id] ?? detail.num_pending },
    calls: account === undefined ? view.activity?.find(({ name }) => name === stream) : undefined,
    serverVersion: view.version ?? '',
  };
}

function hasDeadLetters({ stream, name, account }: ConsumerWithDetail, { streams }: View): boolean {
  const advisory = `${GIVEN_UP.maxDeliveries.slice(0, -1)}${stream}.${name}`;
  return streams.some(
    (other) =>
      other.account === account &&
      (other.detail?.state.messages ?? 0) > 0 &&
      (other.config.subjects ?? []).some((subject) => subjectMatches(advisory, subject)),
  );
}
