import type { Fix, Violation } from '#features/design/model/lint/violation.ts';

/**
 * A lint violation in the form in which the worker sends it to the page. Its fixes lack their `change` functions, which
 * stay in the worker.
 */
export type PlainViolation = Omit<Violation, 'fixes'> & {
  /** The violation's index in the worker's full list for this revision of the design. */
  at: number;
  fixes: Omit<Fix, 'change'>[];
};

/** The linter's result for one revision of a design. */
export interface LintReport {
  /** The revision of the design that was linted. The report is stale if the design now has another revision. */
  revision: number;
  counts: Record<Violation['severity'], number>;
  /** The number of errors that prevent applying the design. Violations of the house rules do not count. */
  blocking: number;
  /** At most `MAX_VIOLATIONS` violations, errors first. */
  violations: readonly PlainViolation[];
  /** How many violations have a fix that can be applied without review. */
  safeFixes: number;
  tookMs: number;
}

/** Maximum number of violations that are sent and drawn. The counts cover all violations. */
export const MAX_VIOLATIONS = 200;

export function reportOf(violations: readonly Violation[], revision: number, tookMs: number): LintReport {
  const counts = { error: 0, warning: 0, note: 0 };
  let safeFixes = 0;
  let blocking = 0;
  for (const { rule, severity, fixes } of violations) {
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
    violations: violations.slice(0, MAX_VIOLATIONS).map(({ fixes, ...violation }, at) => ({
      ...violation,
      at,
      fixes: fixes.map(({ change: _change, ...fix }) => fix),
    })),
  };
}
