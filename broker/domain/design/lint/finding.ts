import type { Design } from '../document.ts';
import type { Change } from '../edit/change.ts';
import { LINT_RULES, type LintRuleId, type LintSeverity } from './catalogue.ts';

/** The items of a finding, by name, because positions in lists change with every edit. */
export type FindingTarget =
  | { is: 'subject'; subject: string }
  | { is: 'branch'; path: string }
  | { is: 'placeholder'; name: string }
  | { is: 'stream'; stream: string }
  | { is: 'consumer'; stream: string; consumer: string }
  | { is: 'mapping'; subject: string }
  | { is: 'role'; role: string };

/** A solution. A `safe` one cannot change something that the user wanted. */
export interface Fix {
  title: string;
  safe: boolean;
  change(design: Design): Change;
  /** Too large to do unseen: the window shows the advice on streams instead, for all subjects or the unstored ones. */
  advice?: 'all' | 'new';
}

export interface Finding {
  rule: LintRuleId;
  severity: Exclude<LintSeverity, 'off'>;
  target: FindingTarget;
  /** Other items that are part of the problem. */
  also: FindingTarget[];
  text: string;
  fixes: Fix[];
}

/** The result of a rule. The design sets its severity. */
export interface Told {
  rule: LintRuleId;
  target: FindingTarget;
  text: string;
  also?: FindingTarget[];
  fixes?: Fix[];
  /** Instead of the default one of the rule. The design can still change it. */
  severity?: Exclude<LintSeverity, 'off'>;
}

function severityOf({ rule, severity }: Told, design: Pick<Design, 'lint'>): LintSeverity {
  const set = design.lint;
  return set !== undefined && Object.hasOwn(set, rule) ? (set[rule] ?? 'off') : (severity ?? LINT_RULES[rule].severity);
}

/** `null` if the design has turned the rule off. */
export function toFinding(told: Told, design: Pick<Design, 'lint'>): Finding | null {
  const severity = severityOf(told, design);
  return severity === 'off' ? null : { ...told, severity, also: told.also ?? [], fixes: told.fixes ?? [] };
}
