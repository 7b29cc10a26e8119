import type { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import type { Advice } from '#features/design/model/advice/advise.ts';
import type { Design } from '#features/design/model/document.ts';
import type { Change, EditStep } from '#features/design/model/edit/change.ts';
import type { Isolation } from '#features/design/model/isolation/isolation.ts';
import type { TenantReach } from '#features/design/model/isolation/tenants.ts';
import type { LintReport } from './plain-violation.ts';

export type ToWorker =
  /**
   * Gives the worker a newly opened design. The page sends YAML text if it has one, because copying a string to the
   * worker is cheaper than copying the parsed objects.
   */
  | { do: 'open'; source: { text: string } | { design: Design }; revision: number }
  | { do: 'change'; steps: readonly EditStep[]; revision: number }
  | { do: 'fix'; ask: number; at: number; fix: number; revision: number }
  | { do: 'fix-all'; ask: number; revision: number }
  | { do: 'print'; ask: number; revision: number }
  /** Sets the house rules, as the text of their file; `null` for none. */
  | { do: 'rules'; text: string | null }
  | { do: 'limits'; limits: LabLimits | null }
  | { do: 'question'; ask: number; question: Question };

/**
 * The analyses that the page can request from the worker. For a large design, running them in the page would block
 * rendering.
 */
export type Question =
  | { about: 'streams'; branch: string; changes: 'all' | 'new' }
  | { about: 'isolation'; tenant: string | null };

export interface Answers {
  streams: Advice;
  isolation: Isolation & { tenants: TenantReach[] };
}

export type FromWorker =
  | { is: 'linted'; report: LintReport }
  /** `change` is `null` if the design has changed since the request, so that the fix no longer applies. */
  | { is: 'fixed'; ask: number; change: Change | null }
  /** `text` is `null` if the design has changed since the request. */
  | { is: 'printed'; ask: number; text: string | null }
  | { is: 'answered'; ask: number; answer: Answers[keyof Answers] | null };
