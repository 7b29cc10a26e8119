import { z } from 'zod';
import {
  FIGURE_TITLES,
  figuresOf,
  headlineOf,
  mistakesOf,
  partsOf,
  remarksOf,
  scopeOf,
  summaryOf,
} from './format-report.ts';
import type { TrialReport } from './report.ts';

const Paragraphs = z.array(z.tuple([z.string(), z.string()]));

/** The report of a trial, formatted for display in the window. */
export const TrialSummary = z.object({
  outcome: z.enum(['pass', 'fail', 'inconclusive']),
  headline: z.string(),
  /** What was proved, and what was not. */
  scope: Paragraphs,
  columns: z.array(z.string()),
  rows: z.array(z.object({ id: z.string(), title: z.string(), outcome: z.string(), cells: z.array(z.string()) })),
  /** The mistakes that fail the trial. Mistakes whose harm the user allows are left out. */
  mistakes: z.array(z.object({ headline: z.string(), parts: Paragraphs, code: z.string().nullable() })),
  remarks: z.array(z.string()),
});
export type TrialSummary = z.infer<typeof TrialSummary>;

export function summarize(report: TrialReport): TrialSummary {
  return {
    outcome: report.outcome,
    headline: summaryOf(report),
    scope: scopeOf(report),
    columns: FIGURE_TITLES,
    rows: report.situations
      .filter(({ outcome }) => outcome !== 'skipped')
      .map((result) => ({ id: result.id, title: result.title, outcome: result.outcome, cells: figuresOf(result) })),
    mistakes: mistakesOf(report)
      .filter(({ mistake }) => !mistake.isAllowed)
      .map(({ situation, mistake }) => ({
        headline: `${situation.title}: ${headlineOf(mistake)}`,
        parts: partsOf(mistake),
        code: mistake.code,
      })),
    remarks: remarksOf(report),
  };
}
