import { notChecked } from '#basics/check/check-result.ts';
import type { NextDelivery } from '#features/consumer/model/next-delivery.ts';
import type { PublishOutcome } from '#features/message/model/publish-outcome.ts';
import type { Finding, Verdict } from './finding.ts';
import { formatOutcome } from './publish/format-outcome.ts';

/** The condition under which a publish fails although the stream would store it. */
export const PUBLISHER_CUT_OFF = 'the publisher is cut off from the stream’s leader';

/** The reasons for a forecast of "nothing" that stay valid even if servers cannot reach each other. */
const ABSENT = new Set(['no-stream', 'no-consumer', 'silent']);
/**
 * Withdraws the forecasts of a verdict if its findings or a fault can contradict them. A forecast follows from counters
 * and settings, so it holds only while clients and servers reach each other.
 *
 * @param cutOffBy the titles of the active faults that cut nodes or clients off
 */
export function withoutUnsureForecast(verdict: Verdict, cutOffBy: readonly string[] = []): Verdict {
  const because = obstacleOf(verdict.findings, cutOffBy);
  if (because === null) return verdict;
  const unknown: NextDelivery = { gets: 'unknown', because };
  const { next, checks } = verdict;
  const isKept = next === undefined || next.gets === 'unknown' || (next.gets === 'nothing' && ABSENT.has(next.because));
  const outcome = verdict.outcome && unsureOutcome(verdict.outcome, because);
  const code = 'publish.reaches';
  const isNamed = outcome === undefined || outcome.at === 'unknown' || checks.some((check) => check.code === code);
  return {
    ...verdict,
    ...(!isKept && { next: unknown }),
    ...(outcome && { outcome }),
    findings: verdict.findings.map((finding) =>
      outcome && finding.code === 'publish.fine' ? { ...finding, cause: formatOutcome(outcome) } : finding,
    ),
    checks: isNamed ? checks : [...checks, { code, ...notChecked('Whether the message arrives at all', because) }],
  };
}

function obstacleOf(findings: readonly Finding[], [fault]: readonly string[]): string | null {
  if (fault !== undefined) return `the fault “${fault}” is active`;
  const isTroubled = findings.some(({ area }) => area === 'servers');
  return isTroubled ? 'not all of its servers are known to be reachable and up to date' : null;
}

/**
 * Marks a predicted publish outcome as uncertain. A refusal is left unchanged: it promises nothing, and the user must
 * still learn of a refusal that would break the stream.
 */
function unsureOutcome(outcome: PublishOutcome, because: string): PublishOutcome {
  if (outcome.at === 'duplicate' || outcome.at === 'staged') return { at: 'unknown', because };
  if (outcome.at !== 'stored') return outcome;
  return { ...outcome, unless: [...new Set([PUBLISHER_CUT_OFF, ...(outcome.unless ?? [])])] };
}
