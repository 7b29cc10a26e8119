import { useEffect, useEffectEvent, useRef, type RefObject } from 'react';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { pointOf } from '#features/teaching/model/lesson/points.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { stepSentence } from '../format.ts';

/**
 * Announces each new step, each completed step, and the restored lab to assistive technology. Also moves the focus to
 * the title of a new step, unless the focus is on an element outside the panel.
 */
export function useLessonNews(run: LessonRun, panel: RefObject<HTMLElement | null>): void {
  const stepKey = `${run.id} ${run.at} ${run.step.id}`;
  const last = useRef<string | null>(null);
  const notify = useEffectEvent(() => announce(describeProgress(run)));
  useEffect(() => {
    const isFirst = last.current === null;
    last.current = stepKey;
    notify();
    const active = document.activeElement;
    // On the first render, as after a reload, leave the focus alone if some element already has it.
    if (isFirst && active !== document.body) return;
    if (active !== document.body && !panel.current?.contains(active)) return;
    const frame = requestAnimationFrame(() => focusTitle(panel));
    return () => cancelAnimationFrame(frame);
  }, [stepKey, panel]);

  // The "do it for me" button disappears when it is pressed, so move the focus to the step's title.
  const forMe = run.step.forMe?.state;
  useEffect(() => {
    if ((forMe === 'running' || forMe === 'done') && document.activeElement === document.body) focusTitle(panel);
  }, [forMe, panel]);

  const isSeen = run.step.doneBy !== null;
  const wasSeen = useRef(isSeen);
  useEffect(() => {
    if (isSeen && !wasSeen.current && run.at === 'step')
      announce(`${run.step.doneBy === 'you' ? 'Done' : 'Done for you'}: ${run.step.title}. The next step is open.`);
    wasSeen.current = isSeen;
  }, [isSeen, run]);
}

function focusTitle(panel: RefObject<HTMLElement | null>): void {
  panel.current?.querySelector<HTMLElement>('[data-step-title]')?.focus({ preventScroll: true });
}

function describeProgress(run: LessonRun): string {
  switch (run.at) {
    case 'preparing':
      return `Jetlab is preparing the lab for ${run.title}.`;
    case 'step': {
      const { point } = run.step;
      return `${stepSentence(run)}.${point === null ? '' : ` It points at ${pointOf(point).words}.`}`;
    }
    case 'cleaning':
      return 'Jetlab is restoring the lab.';
    case 'put-back':
      return `${run.title} is done. The lab is restored.`;
    case 'failed':
      return `Jetlab could not change the lab: ${run.work?.failure?.message ?? 'see the panel'}`;
  }
}
