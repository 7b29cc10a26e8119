import type { NotChecked, RuledOut } from '#domain/check-result.ts';
import type { Finding, Verdict } from './finding.ts';
import { withoutUnsureForecast } from './unsure-forecast.ts';

/** The part of a finding that a rule returns; `judgeBy` adds the rule's code. */
export type Cause = Omit<Finding, 'code'>;

/** A diagnosis rule, which detects one cause of a problem. */
export interface Rule<Case> {
  code: string;
  /**
   * Set if the rule's finding is a side finding, not a full explanation. Later rules still run after such a finding,
   * and the rule itself runs even after a cause was found.
   */
  isAside?: true;
  /** Whether the rule applies to this case. If missing, it always applies. */
  isFor?(context: Case): boolean;
  /**
   * Returns `null` if the rule has no result. The verdict then omits the check, and does not list the cause as ruled
   * out.
   */
  judge(context: Case): Cause | RuledOut | NotChecked | null;
}

/** The result of running diagnosis rules: the findings, and the outcome of each check. */
export type Judged = Pick<Verdict, 'findings' | 'checks'>;

/**
 * Runs the rules in order. After the first cause is found, only rules with `isAside` run, because the others would
 * report that cause's effects.
 */
export function judgeBy<Case>(rules: readonly Rule<Case>[], context: Case): Judged & { isExplained: boolean } {
  const judged: Judged = { findings: [], checks: [] };
  let isExplained = false;
  for (const rule of rules) {
    if (isExplained && !rule.isAside) continue;
    const isFound = run(rule, context, judged);
    isExplained ||= isFound && !rule.isAside;
  }
  return { ...judged, isExplained };
}

/** Runs all rules, even after a cause is found. Use it for an asset that can have several causes at once. */
export function judgeByAll<Case>(rules: readonly Rule<Case>[], context: Case): Judged {
  const judged: Judged = { findings: [], checks: [] };
  for (const rule of rules) run(rule, context, judged);
  return judged;
}

function run<Case>({ code, isFor, judge }: Rule<Case>, context: Case, { findings, checks }: Judged): boolean {
  const result = isFor?.(context) === false ? null : judge(context);
  if (result === null) return false;
  if ('result' in result) {
    checks.push({ code, ...result });
    return false;
  }
  findings.push({ code, ...result });
  checks.push({ code, result: 'found', text: result.cause, evidence: result.evidence });
  return true;
}

/**
 * Completes a verdict: computes `excluded`, defaults missing lists to empty, and withdraws any forecast that the
 * findings make uncertain.
 */
export function verdictOf(parts: Pick<Verdict, 'about' | 'at' | 'findings'> & Partial<Verdict>): Verdict {
  const { balance = [], facts = [], checks = [] } = parts;
  const excluded = checks.flatMap(({ result, text }) => (result === 'ruled-out' ? text : []));
  return withoutUnsureForecast({ ...parts, balance, facts, checks, excluded });
}
