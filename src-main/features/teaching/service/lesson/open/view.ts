import type { LessonAction } from '../../../model/lesson/action.ts';
import type { Facts } from '../../../model/lesson/facts.ts';
import { describeAction } from '../../../model/lesson/format-action.ts';
import { unitOf, formatValue } from '../../../model/lesson/format-value.ts';
import { formsOf } from '../../../model/lesson/forms.ts';
import { judge } from '../../../model/lesson/judge.ts';
import type { LessonStep } from '../../../model/lesson/lesson-file.ts';
import type { LessonPrediction, LessonRun, LessonStepView, LessonWork } from '../../../model/lesson/lesson.ts';
import { readFact } from '../../../model/lesson/read-facts.ts';
import { screenOf } from '../../../model/lesson/step-screen.ts';
import { enterable } from '../steps.ts';
import { blocksOf } from '../text-blocks.ts';
import { measuresOf, stepOf, type LessonState, type Work } from './lesson-state.ts';
import { measured } from './measured.ts';
import { isMeasured, markOf } from './passed.ts';
import { pointTargetsOf } from './point-targets.ts';
import { resultRows } from './results.ts';

const CLEANUP = { id: 'put-back', kind: 'cleanup' as const, title: 'Restore the lab' };

/** Builds what the window shows of the open lesson, from the lesson's state and the facts about the lab. */
export function viewOf(state: LessonState, facts: Facts): LessonRun {
  const { file, profile, index, furthest } = state;
  const marks = [...file.steps, CLEANUP].map(({ id, kind, title }, at) => ({
    id,
    kind,
    title,
    state: markOf(state, at),
    canEnter: at <= furthest || at === 0 || (file.steps[at]?.enter !== undefined && state.at === 'step'),
  }));
  return {
    id: file.id,
    title: file.title,
    chapter: file.chapter,
    profile: { id: profile.id, name: profile.name },
    startedAt: state.startedAt,
    at: state.at,
    index,
    continuesAt: enterable(file, index),
    steps: marks,
    step: stepView(state, facts),
    work: state.work && workOf(state.work),
    places: pointTargetsOf(file, stepOf(state), facts),
    values: measuresOf(file).flatMap(({ name, label }) =>
      state.values.has(name) ? [{ name, label, value: measured(state, name) }] : [],
    ),
    isDone: state.isDone,
  };
}

function stepView(state: LessonState, facts: Facts): LessonStepView {
  const step = stepOf(state);
  const text = (of: string | undefined) => (of === undefined ? [] : blocksOf(of, (name) => measured(state, name)));
  const judged = step !== null && 'until' in step && step.until !== undefined ? judge(step.until, facts) : null;
  const doneBy = step === null ? null : (state.doneBy.get(step.id) ?? null);
  // After a step with an `all` condition is done, show each part of the condition as met, even if the lab changes.
  const parts = judged?.parts.map((part) =>
    doneBy !== null && judged.mode === 'all' ? { ...part, isMet: true } : part,
  );
  return {
    index: state.index,
    id: step?.id ?? CLEANUP.id,
    kind: step?.kind ?? CLEANUP.kind,
    title: step?.title ?? CLEANUP.title,
    text: step === null ? text(cleanupText(state)) : text(step.text),
    notes: text(step?.notes),
    point: step?.point ?? null,
    screen: screenOf(state.file, state.index),
    forms: formsOf(step?.kind === 'do' ? step.forMe : [], facts),
    prediction: step === null ? null : predictionOf(step, state),
    awaited: { mode: judged?.mode ?? 'all', parts: parts ?? [] },
    waits: text(step !== null && 'waits' in step ? step.waits : undefined),
    doneBy,
    forMe: step?.kind === 'do' ? forMeOf(step.forMe, state.forMe) : null,
    figures: (step?.figures ?? []).map((figure) => {
      const value = readFact(figure, facts);
      const unit = unitOf(figure);
      return { label: figure.label, value: { value, unit, text: formatValue(value, unit) } };
    }),
    rows: step?.kind === 'results' ? resultRows(step, state) : [],
    next: nextOf(state, step),
  };
}

function cleanupText({ file, at }: LessonState): string {
  const { streams, buckets, cluster } = file.changes;
  const made = [...streams, ...buckets].join(', ');
  const nodes = cluster === undefined ? '' : ' There are no active faults, and all nodes are running.';
  const words =
    made === ''
      ? 'The lesson created nothing.'
      : `${made} ${streams.length + buckets.length === 1 ? 'is' : 'are'} deleted.`;
  return at === 'put-back'
    ? `Jetlab has restored the lab. ${words}${nodes}`
    : `Jetlab is restoring the lab. ${words}${nodes}`;
}

function predictionOf(step: LessonStep, state: LessonState): LessonPrediction | null {
  if (step.kind !== 'predict') return null;
  const { question, choices, number } = step;
  const asks = number
    ? { kind: 'number' as const, unit: number.unit, min: number.min, max: number.max, within: number.within }
    : { kind: 'choice' as const, choices: (choices ?? []).map(({ id, text }) => ({ id, text })) };
  return { question, asks, answer: state.answers.get(step.id) ?? null, isOpen: !isMeasured(state, step) };
}

function forMeOf(actions: readonly LessonAction[], work: Work | null): LessonStepView['forMe'] {
  if (work === null) {
    return {
      actions: actions.map((action) => ({ text: describeAction(action), state: 'waiting' })),
      state: 'offered',
      failure: null,
    };
  }
  return { actions: work.actions.map((action) => ({ ...action })), state: work.state, failure: work.failure };
}

function nextOf(state: LessonState, step: LessonStep | null): LessonStepView['next'] {
  const not = (reason: string) => ({ can: false, reason });
  if (state.at === 'preparing') return not('Jetlab is preparing the lab');
  if (state.at !== 'step' || step === null) return not('This was the last step');
  if (state.forMe?.state === 'running') return not('Jetlab is doing this step');
  if (step.kind === 'predict' && !state.answers.has(step.id)) return not('Make your prediction first');
  if ('until' in step && step.until !== undefined && !state.doneBy.has(step.id)) {
    return not('Do what this step says first');
  }
  return { can: true, reason: null };
}

function workOf({ actions, failure }: Work): LessonWork {
  return { actions: actions.map((action) => ({ ...action })), failure };
}
