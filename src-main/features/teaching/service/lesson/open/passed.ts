import type { LessonStep } from '../../../model/lesson/lesson-file.ts';
import type { LessonRun } from '../../../model/lesson/lesson.ts';
import type { LessonState } from './lesson-state.ts';

type Predict = Extract<LessonStep, { kind: 'predict' }>;

/**
 * The state of a step in the list of steps. If the learner entered the lesson at a later step, the earlier ones count
 * as skipped.
 */
export function markOf(state: LessonState, at: number): LessonRun['steps'][number]['state'] {
  if (at === state.index) return 'now';
  if (at > state.furthest) return 'to-come';
  if (isPassed(state, at)) return 'done';
  return at < state.index ? 'skipped' : 'to-come';
}

/**
 * Whether the value that a prediction is about is known: a later step has measured it, or a results step shows it.
 * Until then the learner can change the prediction.
 */
export function isMeasured({ file, values, furthest }: LessonState, predict: Predict): boolean {
  const asked = file.steps.indexOf(predict);
  return file.steps.some((step, at) => {
    if (at <= asked || at > furthest) return false;
    if (step.kind === 'results') return step.rows.some(({ prediction }) => prediction === predict.id);
    return step.measure.some(({ name }) => values.has(name) && comparedWith(file.steps, predict).includes(name));
  });
}

/** The names of the measured values that a prediction is compared with. */
function comparedWith(steps: readonly LessonStep[], { id, number }: Predict): string[] {
  const rows = steps.flatMap((step) => (step.kind === 'results' ? step.rows : []));
  return [
    ...(number ? [number.near] : []),
    ...rows.filter(({ prediction }) => prediction === id).map(({ value }) => value),
  ];
}

/**
 * Whether the learner may go on from a step. A prediction needs an answer, and a step with `until` needs that condition
 * to have been met. Other steps always allow it.
 */
function isPassed({ file, answers, doneBy }: LessonState, at: number): boolean {
  const step = file.steps[at];
  if (step === undefined) return false;
  if (step.kind === 'predict') return answers.has(step.id);
  return 'until' in step && step.until !== undefined ? doneBy.has(step.id) : true;
}
