import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { Host, TopicName, ValueOf } from '#features/contracts.ts';
import { teachingError } from '../../model/errors.ts';
import type { LessonResultRow, LessonRun, LessonStepView } from '../../model/lesson/lesson.ts';

/** The results of a lesson that Jetlab ran automatically, without a learner. */
export interface DrivenLesson {
  id: string;
  title: string;
  tookMs: number;
  steps: { id: string; kind: string; title: string; tookMs: number }[];
  values: LessonRun['values'];
  rows: LessonResultRow[];
}

/** The time limit for a step's condition to come true. After it, the run of the lesson fails. */
const STEP_MS = 60_000;
const EXPERIMENT_MS = 160_000;

/**
 * Runs a whole lesson automatically: performs each action, answers each prediction, and waits until every condition is
 * true in the lab. Tries to answer the first prediction wrongly. Always restores the lab at the end.
 *
 * @throws JetlabError the error of an action that failed, or `not-ready-in-time` with the last state of a condition
 */
export async function driveLesson(
  host: Host,
  id: string,
  reported: (step: LessonStepView) => void = () => undefined,
): Promise<DrivenLesson> {
  const startedAt = performance.now();
  const seen = watching(host, 'lesson.run');
  await host.call('lesson.start', { id, from: 'beginning' });
  const driven: DrivenLesson = { id, title: '', tookMs: 0, steps: [], values: [], rows: [] };
  let isFirstPrediction = true;
  try {
    await seen.until(`The set-up of ${id}`, (run) => run?.id === id && run.at !== 'preparing', STEP_MS);
    for (;;) {
      const run = running(seen.value());
      if (run.at !== 'step') break;
      const { step } = run;
      const stepAt = performance.now();
      reported(step);
      if (step.prediction) {
        await host.call('lesson.answer', { step: step.id, value: guess(step, isFirstPrediction) });
        isFirstPrediction = false;
      }
      if (step.kind === 'do') await host.call('lesson.doForMe', { step: step.id });
      await seen.until(
        `The step “${step.title}” of ${id}`,
        (now) => now?.step.id === step.id && now.step.next.can,
        step.awaited.parts.some(({ text }) => text.startsWith('Verdict')) ? EXPERIMENT_MS : STEP_MS,
        (now) => formatUnmet(now?.step.awaited.parts ?? []),
      );
      if (step.kind === 'results') driven.rows.push(...running(seen.value()).step.rows);
      await host.call('lesson.next', null);
      driven.steps.push({ id: step.id, kind: step.kind, title: step.title, tookMs: performance.now() - stepAt });
      await seen.until(`The end of ${step.id}`, (now) => now?.step.id !== step.id || now.at !== 'step', STEP_MS);
    }
    const ended = running(seen.value());
    Object.assign(driven, { title: ended.title, values: ended.values, tookMs: performance.now() - startedAt });
    return driven;
  } finally {
    await host.call('lesson.leave', null);
    seen.stop();
  }
}

/**
 * Chooses an answer to a prediction. The right one is not known here, so with `isWrong` it takes the last choice or the
 * top of the range, which is probably wrong.
 */
function guess({ prediction }: LessonStepView, isWrong: boolean): string | number {
  const asks = prediction?.asks;
  if (asks?.kind === 'number') return isWrong ? asks.max : asks.min;
  return (isWrong ? asks?.choices.at(-1)?.id : asks?.choices[0]?.id) ?? '';
}

function formatUnmet(parts: LessonStepView['awaited']['parts']): string {
  const unmet = parts.filter(({ isMet }) => !isMet).map(({ text, seen }) => `waiting for “${text}”, now ${seen}`);
  return unmet.join('; ') || 'not finished';
}

function running(run: LessonRun | null): LessonRun {
  if (run === null) throw teachingError('lesson-not-open', {});
  if (run.at === 'failed') {
    const { message = 'it failed', help } = run.work?.failure ?? {};
    throw teachingError('lesson-action', {
      action: run.title,
      reason: message.replace(/\.$/, ''),
      ...(help && { help }),
    });
  }
  return run;
}

function watching<K extends TopicName>(host: Host, name: K) {
  let value: ValueOf<K> | null = null;
  let waiting: () => void = () => undefined;
  const stop = host.watch(name, null as never, (now) => {
    value = now;
    waiting();
  });
  return {
    stop,
    value: () => value as ValueOf<K>,
    async until(
      what: string,
      fits: (value: ValueOf<K>) => boolean,
      withinMs: number,
      lastSeen: (value: ValueOf<K>) => string = () => 'not finished',
    ): Promise<void> {
      const { promise, resolve, reject } = Promise.withResolvers<void>();
      const check = (): void => {
        if (value !== null && fits(value)) resolve();
      };
      const timer = setTimeout(() => {
        const seconds = withinMs / 1_000;
        reject(labError('not-ready-in-time', { what, seconds, lastSeen: lastSeen(value as ValueOf<K>) }));
      }, withinMs);
      waiting = check;
      check();
      try {
        await promise;
      } finally {
        clearTimeout(timer);
        waiting = () => undefined;
      }
    },
  };
}
