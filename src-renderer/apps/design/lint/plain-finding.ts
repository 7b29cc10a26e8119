import type { Finding, Fix } from '#domain/design/lint/finding.ts';

/** A finding as it goes from the worker to the page: what a fix does stays with the worker. */
export type PlainFinding = Omit<Finding, 'fixes'> & {
  /** Place among all findings of its revision. */
  at: number;
  fixes: Omit<Fix, 'change'>[];
};

/** The findings of lint for one revision of a design. */
export interface LintReport {
  /** The design that was linted: another one makes the report old. */
  revision: number;
  counts: Record<Finding['severity'], number>;
  /** Errors that stop an apply. Names that break the rules of the team do not. */
  blocking: number;
  /** The first of all findings, errors first. */
  findings: readonly PlainFinding[];
  /** How many fixes are safe. */
  safeFixes: number;
  tookMs: number;
}

/** Rows that are sent over and drawn; the counts are of all. */
export const MOST_FINDINGS = 200;

export function reportOf(findings: readonly Finding[], revision: number, tookMs: number): LintReport {
  const counts = { error: 0, warning: 0, note: 0 };
  let safeFixes = 0;
  let blocking = 0;
  for (const { rule, severity, fixes } of findings) {
    counts[severity]++;
    if (severity === 'error' && !rule.startsWith('house-')) blocking++;
    if (fixes.some((fix) => fix.safe)) safeFixes++;
  }
  return {
    revision,
    counts,
    blocking,
    safeFixes,
    tookMs,
    findings: findings.slice(0, MOST_FINDINGS).map(({ fixes, ...finding }, at) => ({
      ...finding,
      at,
      fixes: fixes.map(({ change: _change, ...fix }) => fix),
    })),
  };
}
