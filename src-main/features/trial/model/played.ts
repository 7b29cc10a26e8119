import type { CheckResult } from '#basics/check/check-result.ts';
import type { SituationId } from '#broker/observe/verdict/model/situations.ts';
import type { Mistake, ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';

/** What happened in one situation. */
export interface Played {
  id: SituationId;
  title: string;
  /** Why the situation was skipped. */
  skipped: string | null;
  /** The evidence that the situation's faults took effect. */
  proofs: string[];
  /** Whether the programs under test kept working, or recovered without help; `null` if that was not tested. */
  wentOn: boolean | null;
  verdict: ProgramVerdict | null;
  /** The mistakes in the verdict, plus any mistake that explains why a program stopped working. */
  mistakes: Mistake[];
  /** Questions that the verdict leaves open, and faults without a proof. */
  unknown: string[];
  /** The result of the user's `--check`; `null` without one. */
  check: CheckResult | null;
  tookMs: number;
}
