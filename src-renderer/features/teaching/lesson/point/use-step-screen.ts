import { useEffect, useEffectEvent } from 'react';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { pointOf } from '#features/teaching/model/lesson/points.ts';
import { publishDrawer } from '#renderer/features/message/publish/index.ts';
import { usePrefill } from '#renderer/state/prefill.ts';
import { currentPath, navigate } from '#renderer/state/route.ts';
import { pathOfPoint } from '../format.ts';

/** When a step begins, opens its screen and fills in its forms. During the step, the learner can go anywhere. */
export function useStepScreen(run: LessonRun): void {
  const open = useEffectEvent(() => {
    const { screen, point, forms, doneBy } = run.step;
    const { publish, ...others } = forms;
    usePrefill.setState(others, true);
    if (publish) publishDrawer.fill(publish.draft, publish.count);
    if (point !== null && pointOf(point).at.on === 'drawer' && doneBy === null) publishDrawer.open();
    else publishDrawer.close();
    const path = pathOfPoint(screen, run.places);
    if (path !== null && path !== currentPath()) navigate(path);
  });
  const step = run.at === 'step' ? `${run.startedAt} ${run.step.id}` : null;
  useEffect(() => {
    if (step === null) return undefined;
    open();
    return () => usePrefill.setState({}, true);
  }, [step]);
  // Once Jetlab does the step, the drawer would only cover its result.
  const isDoneForMe = run.step.forMe?.state === 'running' || run.step.forMe?.state === 'done';
  useEffect(() => {
    if (isDoneForMe) publishDrawer.close();
  }, [isDoneForMe]);
}
