import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { LossLog } from '#features/consumer/service/loss-log.ts';
import type { ApplyStep } from '../../model/apply/apply-plan.ts';
import { rolloutError } from '../../model/errors.ts';
import type { ApplyReport, DesignStep } from '../../model/reports.ts';
import { interestChangeOf } from './consumer-losses.ts';
import { keepBefore, withActualLoss, type Kept } from './kept-assets.ts';
import { perform, type RequestParts } from './perform-request.ts';
import { rollBack } from './roll-back.ts';

export interface ApplyParts extends RequestParts {
  losses: LossLog | null;
  /**
   * Called just before each request to the servers. `report` marks the current step as interrupted, and is meant to be
   * saved in case the process exits during the request.
   */
  onProgress(report: ApplyReport, kept: readonly Kept[]): void;
}

const INTERRUPTED = rolloutError('apply-interrupted', {}).toData();

/**
 * Runs the steps in order, and saves data before a step deletes it. If the server would refuse any step, does nothing.
 * If a step fails, undoes the earlier ones, last first; the outcome is `half` (partly applied) if one of them cannot be
 * undone. Returns the report, and in `kept` the data saved before each step.
 */
export async function applySteps(
  parts: ApplyParts,
  steps: readonly ApplyStep[],
): Promise<{ report: ApplyReport; kept: readonly Kept[] }> {
  const report: ApplyReport['steps'] = steps.map((step) => ({
    ...withoutRequests(step),
    state: 'not-done',
    error: null,
    tookMs: null,
  }));
  const kept: Kept[] = [];
  const ended = (outcome: ApplyReport['outcome']) => ({ report: { outcome, steps: report }, kept });
  if (steps.length === 0) return ended('nothing-to-do');
  if (steps.some((step) => step.refused.length > 0)) return ended('refused');
  for (const [at, step] of steps.entries()) {
    const line = report[at] as ApplyReport['steps'][number];
    const startedAt = performance.now();
    try {
      kept[at] = await keepBefore(step, steps.slice(0, at), parts.account, parts.keeper);
      parts.onProgress(
        { outcome: 'half', steps: report.with(at, { ...line, state: 'failed', error: INTERRUPTED }) },
        kept,
      );
      await performStep(parts, step);
      kept[at] = await withActualLoss(kept[at] ?? null, step, parts.account);
      line.state = 'done';
    } catch (error) {
      line.state = 'failed';
      line.error = toErrorData(error, step.title);
    }
    line.tookMs = Math.round(performance.now() - startedAt);
    if (line.state === 'failed') return ended(await rollBack(parts, steps.slice(0, at), report, kept));
  }
  return ended('applied');
}

/** Converts a step to a `DesignStep` for reports, by dropping `request`, `undo` and `question`. */
export function withoutRequests({
  request: _request,
  undo: _undo,
  question: _question,
  skips: _skips,
  ...step
}: ApplyStep): DesignStep {
  return step;
}

/** Performs a step. For a changed consumer, also records which messages its stream deletes as a result. */
async function performStep(parts: ApplyParts, step: ApplyStep): Promise<void> {
  const of = interestChangeOf(step);
  const run = () => perform(parts, step.request, step.name);
  if (of === null || parts.losses === null) return run();
  return parts.losses.during(parts.account, of.stream, of.change, run);
}
