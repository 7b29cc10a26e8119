import type { Step } from '#renderer/ui/Steps.tsx';
import type { DraftState } from '../draft-store.ts';
import { errorsOf, type FormProblem } from '../problem.ts';

interface StepFacts<Id extends string> {
  id: Id;
  label: string;
  /** The names of the step's fields. */
  names: readonly string[];
  /** A summary of the choices in the step. */
  summary: string;
}

/**
 * Returns the state of each step, for the wizard's list of steps. A step shows a problem only after the user has seen
 * the field that has the problem.
 */
export function stepStates<Id extends string>(
  draft: Pick<DraftState<string>, 'step' | 'visited' | 'touched'>,
  problems: readonly FormProblem[],
  steps: readonly StepFacts<Id>[],
): Step<Id>[] {
  const blocking = errorsOf(problems);
  return steps.map(({ id, label, names, summary }) => {
    const mine = blocking.filter((problem) => names.includes(problem.field));
    const isDone = draft.visited.has(id) && id !== 'review' && mine.length === 0 && draft.step !== id;
    return {
      id,
      label,
      ...(summary ? { summary } : {}),
      state: mine.some((problem) => draft.touched.has(problem.field)) ? 'problem' : isDone ? 'done' : 'open',
    };
  });
}
