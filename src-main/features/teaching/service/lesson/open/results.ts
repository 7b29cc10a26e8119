import { formatValue } from '../../../model/lesson/format-value.ts';
import type { LessonStep } from '../../../model/lesson/lesson-file.ts';
import type { LessonResultRow } from '../../../model/lesson/lesson.ts';
import { plainBlocks } from '../text-blocks.ts';
import { measuresOf, type LessonState } from './lesson-state.ts';
import { measured } from './measured.ts';

type Results = Extract<LessonStep, { kind: 'results' }>;
type Predict = Extract<LessonStep, { kind: 'predict' }>;

/** Builds the rows of a results step: each measured value, with the learner's prediction for it. */
export function resultRows({ rows }: Pick<Results, 'rows'>, state: LessonState): LessonResultRow[] {
  const { file } = state;
  return rows.map(({ value, prediction }) => {
    const label = measuresOf(file).find(({ name }) => name === value)?.label ?? value;
    const asked = file.steps.find((step): step is Predict => step.kind === 'predict' && step.id === prediction);
    return { label, measured: measured(state, value), prediction: asked ? predictedOf(asked, state) : null };
  });
}

/** The rows of all results steps that the learner has reached, for saving the learner's progress. */
export function allResults(state: LessonState): LessonResultRow[] {
  return state.file.steps.flatMap((step, index) =>
    step.kind === 'results' && index <= state.furthest ? resultRows(step, state) : [],
  );
}

function predictedOf(step: Predict, state: LessonState): LessonResultRow['prediction'] {
  const answer = state.answers.get(step.id);
  if (answer === undefined) return { text: 'no prediction', isRight: null, because: [] };
  if (typeof answer === 'string') {
    const choice = step.choices?.find(({ id }) => id === answer);
    const right = step.choices?.find((choice) => choice.right);
    const because = [choice?.because, choice === right ? undefined : right?.because].filter(
      (item) => item !== undefined,
    );
    return { text: choice?.text ?? answer, isRight: choice?.right ?? null, because: plainBlocks(because.join('\n\n')) };
  }
  if (!step.number) return null;
  const { unit, near, within } = step.number;
  const value = measured(state, near).value;
  const scale = unit === 's' ? 1_000 : 1;
  const isRight = typeof value === 'number' ? Math.abs(value / scale - answer) <= within : null;
  return { text: formatValue(answer, unit), isRight, because: [] };
}
