import type { ErrorValue } from '#basics/errors/error-value.ts';
import type { Facts } from '../../../model/lesson/facts.ts';
import type { LessonFile, LessonStep, Measure } from '../../../model/lesson/lesson-file.ts';
import type { LessonRun } from '../../../model/lesson/lesson.ts';
import { readFact } from '../../../model/lesson/read-facts.ts';
import type { Value } from '../../../model/lesson/reading.ts';
import type { LearnerRecord, Profile } from '../learner-store.ts';
import { enterable } from '../steps.ts';

/** The progress of a list of actions, as the screen shows it. */
export interface Work {
  actions: { text: string; state: 'waiting' | 'running' | 'done' | 'failed' }[];
  state: 'running' | 'done' | 'failed';
  failure: ErrorValue | null;
}

/** The state of the open lesson: its file, its learner, the current step, and the results so far. */
export interface LessonState {
  file: LessonFile;
  profile: Profile;
  startedAt: number;
  at: LessonRun['at'];
  /** The index of the current step. It is `file.steps.length` during the cleanup after the last step. */
  index: number;
  /** The index of the furthest step that the learner has reached. */
  furthest: number;
  /** When the step began, and when its condition was first true. */
  stepAt: number;
  metAt: number | null;
  work: Work | null;
  forMe: Work | null;
  values: Map<string, Value>;
  answers: Map<string, string | number>;
  doneBy: Map<string, 'you' | 'jetlab'>;
  isDone: boolean;
}

export function newState(file: LessonFile, profile: Profile, record: LearnerRecord | null): LessonState {
  const found = file.steps.findIndex(({ id }) => id === record?.step);
  const index = enterable(file, Math.max(0, found));
  const state: LessonState = {
    file,
    profile,
    startedAt: Date.now(),
    at: 'preparing',
    index,
    furthest: index,
    stepAt: Date.now(),
    metAt: null,
    work: null,
    forMe: null,
    values: new Map(Object.entries(record?.values ?? {})),
    answers: new Map(Object.entries(record?.answers ?? {})),
    doneBy: new Map(Object.entries(record?.doneBy ?? {})),
    isDone: false,
  };
  forgetFrom(state, index);
  return state;
}

/**
 * Resets the step at `index` and all later steps, so that the learner can repeat them: forgets their measured values,
 * and who completed them. Keeps the predictions, which the learner can change.
 */
export function forgetFrom({ file, values, doneBy }: LessonState, index: number): void {
  for (const step of file.steps.slice(index)) {
    doneBy.delete(step.id);
    for (const { name } of step.measure) values.delete(name);
  }
}

export function stepOf({ file, index }: LessonState): LessonStep | null {
  return file.steps[index] ?? null;
}

/** Makes the step at `index` the current one, beginning now. */
export function beginStep(state: LessonState, index: number): void {
  state.index = index;
  state.furthest = Math.max(state.furthest, index);
  state.stepAt = Date.now();
  state.metAt = null;
  state.forMe = null;
}

/**
 * Takes the current step's measurements for its beginning or its end (`due`). Returns whether one of those values is
 * still unknown.
 */
export function measure(state: LessonState, facts: Facts, due: 'begin' | 'end'): boolean {
  const step = stepOf(state);
  if (step === null) return false;
  let isMissing = false;
  for (const item of step.measure.filter((each) => whenOf(each, step) === due)) {
    if ((state.values.get(item.name) ?? null) !== null) continue;
    const value = readFact(item, facts);
    if (value === null) isMissing = true;
    else state.values.set(item.name, value);
  }
  return isMissing;
}

/** Takes all measurements of the step. Returns whether a value is still unknown. */
export function isUnmeasured(state: LessonState, facts: Facts): boolean {
  return (['begin', 'end'] as const).filter((due) => measure(state, facts, due)).length > 0;
}

/**
 * Returns whether a value is measured at the beginning or at the end of its step. Unless the lesson sets `at`, a
 * results step measures at its beginning, because it shows the value, and any other step at its end.
 */
function whenOf({ at }: Measure, { kind }: LessonStep): 'begin' | 'end' {
  return at ?? (kind === 'results' ? 'begin' : 'end');
}

/** Every measurement of the lesson, with the index of its step. */
export function measuresOf({ steps }: LessonFile): (Measure & { step: number })[] {
  return steps.flatMap((step, index) => step.measure.map((item) => ({ ...item, step: index })));
}
