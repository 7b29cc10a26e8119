import { counted } from '#renderer/ui/figures.ts';
import type { DraftState } from '../draft-store.ts';
import { errorsOf, type FormProblem } from '../problem.ts';

interface FormLabels {
  /** The note below the steps, which explains the bars that mark changed fields. */
  stepsNote: string;
  /** The text beside the form's main button: how many fields to correct, or how many warnings there are. */
  summary: string;
  /** Why the form cannot be submitted. It is set only in the last step, and is `null` otherwise. */
  blocked: string | null;
}

/**
 * Returns the form's notes about changed fields and problems. `idle` is the text that says why there is nothing to
 * submit.
 */
export function describeForm<Step extends string>(
  draft: Pick<DraftState<Step | 'review'>, 'step' | 'touched'>,
  problems: readonly FormProblem[],
  options: { noun: 'stream' | 'consumer'; mode: 'create' | 'update'; idle: string | null },
): FormLabels {
  const errors = errorsOf(problems);
  const advice = problems.length - errors.length;
  // An error that has remedies is shown even before the user has visited its field.
  const seen = errors.filter((problem) => draft.touched.has(problem.field) || problem.ways?.length).length;
  const toCorrect = errors.length > 0 ? `First correct ${counted(errors.length, 'problem')}` : options.idle;
  return {
    stepsNote:
      options.mode === 'create'
        ? 'Each field starts with the server’s default. A bar marks the fields that you changed.'
        : `A bar marks the fields that differ from the current ${options.noun}.`,
    summary:
      seen > 0
        ? `${counted(seen, 'field')} to correct`
        : advice > 0
          ? `${counted(advice, 'warning')}. You can continue`
          : '',
    blocked: draft.step === 'review' ? toCorrect : null,
  };
}
