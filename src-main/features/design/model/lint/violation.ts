import type { Design } from '../document.ts';
import type { Change } from '../edit/change.ts';
import { LINT_RULES, type LintRuleId, type LintSeverity } from './catalogue.ts';

/** The item that a violation is about. It is identified by name, because positions in lists change with every edit. */
export type ViolationTarget =
  | { is: 'subject'; subject: string }
  | { is: 'branch'; path: string }
  | { is: 'placeholder'; name: string }
  | { is: 'stream'; stream: string }
  | { is: 'consumer'; stream: string; consumer: string }
  | { is: 'mapping'; subject: string }
  | { is: 'service'; service: string }
  | { is: 'role'; role: string };

/** A fix for a violation. A fix is `safe` if it cannot alter the intent of the design, so it needs no review. */
export interface Fix {
  title: string;
  safe: boolean;
  change(design: Design): Change;
  /**
   * Set if the fix reorganizes streams, which is too large a change to apply without review. The window then shows the
   * stream proposals instead: for all subjects (`all`), or only for the subjects that no stream stores (`new`).
   */
  advice?: 'all' | 'new';
}

export interface Violation {
  rule: LintRuleId;
  severity: Exclude<LintSeverity, 'off'>;
  target: ViolationTarget;
  /** Other items that are part of the problem. */
  also: ViolationTarget[];
  /** If the violation is about a line between `target` and a service, the name of that service. */
  service?: string;
  text: string;
  fixes: Fix[];
}

/** A problem that a lint rule found. It becomes a `Violation` once the design's severity for that rule is applied. */
export interface RuleResult {
  rule: LintRuleId;
  target: ViolationTarget;
  text: string;
  also?: ViolationTarget[];
  service?: string;
  fixes?: Fix[];
  /** Overrides the rule's default severity. The design can still change it. */
  severity?: Exclude<LintSeverity, 'off'>;
}

function severityOf({ rule, severity }: RuleResult, design: Pick<Design, 'lint'>): LintSeverity {
  const set = design.lint;
  return set !== undefined && Object.hasOwn(set, rule) ? (set[rule] ?? 'off') : (severity ?? LINT_RULES[rule].severity);
}

/** Turns a rule's result into a violation. Returns `null` if the design has turned the rule off. */
export function toViolation(reported: RuleResult, design: Pick<Design, 'lint'>): Violation | null {
  const severity = severityOf(reported, design);
  return severity === 'off' ? null : { ...reported, severity, also: reported.also ?? [], fixes: reported.fixes ?? [] };
}
