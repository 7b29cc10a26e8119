import type { NotChecked, RuledOut } from '#basics/check/check-result.ts';
import type { Finding, Verdict } from './finding.ts';
import { ranked } from './ranking.ts';
import { withoutUnsureForecast } from './unsure-forecast.ts';

/** The part of a finding that a rule returns; `judgeBy` adds the rule's code and its other traits. */
export type Cause = Omit<Finding, 'code'>;

/** A diagnosis rule, which detects one cause of a problem. */
export interface Rule<Case> extends Pick<Finding, 'code' | 'role' | 'area' | 'replaces'> {
  /** Whether the rule applies to this case. If missing, it always applies. */
  isFor?(context: Case): boolean;
  /**
   * Returns `null` if the rule has no result. The verdict then omits the check, and does not list the cause as ruled
   * out.
   *
   * @param found the findings of the rules before it
   */
  judge(context: Case, found: readonly Finding[]): Cause | RuledOut | NotChecked | null;
}

/** The result of running diagnosis rules: the findings, and the outcome of each check. */
export type Judged = Pick<Verdict, 'findings' | 'checks'>;

/**
 * Runs the rules in order. After one has explained the problem in full, only those run that can apply beside it,
 * because the others would report its effects.
 */
export function judgeBy<Case>(rules: readonly Rule<Case>[], context: Case): Judged & { isExplained: boolean } {
  const judged: Judged = { findings: [], checks: [] };
  let isExplained = false;
  for (const rule of rules) {
    const isFinal = rule.role === undefined || rule.role === 'closing';
    if (isExplained && isFinal) continue;
    const isFound = run(rule, context, judged);
    isExplained ||= isFound && isFinal;
  }
  return { ...judged, isExplained };
}

/** Runs all rules, even after a cause is found. Use it for an asset that can have several causes at once. */
export function judgeByAll<Case>(rules: readonly Rule<Case>[], context: Case, before?: Judged): Judged {
  const judged: Judged = { findings: [...(before?.findings ?? [])], checks: [...(before?.checks ?? [])] };
  for (const rule of rules) run(rule, context, judged);
  return judged;
}

function run<Case>(rule: Rule<Case>, context: Case, { findings, checks }: Judged): boolean {
  const { code, role, area, replaces } = rule;
  const result = rule.isFor?.(context) === false ? null : rule.judge(context, findings);
  if (result === null) return false;
  if ('result' in result) {
    checks.push({ code, ...result });
    return false;
  }
  findings.push({ code, ...(role && { role }), ...(area && { area }), ...(replaces && { replaces }), ...result });
  checks.push({ code, result: 'found', text: result.cause, evidence: result.evidence });
  return true;
}

/**
 * Completes a verdict: orders its findings, defaults missing lists to empty, and withdraws any
 * forecast that the findings make uncertain.
 */
export function verdictOf(parts: Pick<Verdict, 'about' | 'at' | 'findings'> & Partial<Verdict>): Verdict {
  const { balance = [], facts = [], checks = [] } = parts;
  return withoutUnsureForecast({ ...parts, findings: ranked(parts.findings), balance, facts, checks });
}
