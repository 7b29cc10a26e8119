import type { LearnerRecord } from '../learner-store.ts';
import type { LessonState } from './lesson-state.ts';
import { allResults } from './results.ts';

/** The learner's present progress in the lesson. @param before the progress when the lesson was opened */
export function recordOf(state: LessonState, before: LearnerRecord | null): LearnerRecord {
  const { file, index, values, answers, doneBy, isDone } = state;
  const now = Date.now();
  const results = allResults(state).map(({ label, measured, prediction }) => ({
    label,
    measured: measured.text,
    predicted: prediction?.text ?? null,
    isRight: prediction?.isRight ?? null,
  }));
  return {
    title: file.title,
    startedAt: before?.startedAt ?? state.startedAt,
    lastAt: now,
    step: isDone ? null : (file.steps[index]?.id ?? null),
    doneAt: isDone ? now : (before?.doneAt ?? null),
    timesDone: (before?.timesDone ?? 0) + (isDone ? 1 : 0),
    doneBy: Object.fromEntries(doneBy),
    answers: Object.fromEntries(answers),
    values: Object.fromEntries(values),
    results: results.length > 0 ? results : (before?.results ?? []),
  };
}
