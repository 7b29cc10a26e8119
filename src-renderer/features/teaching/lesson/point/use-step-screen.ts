import { useEffect, useEffectEvent } from 'react';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { pointOf } from '#features/teaching/model/lesson/points.ts';
import { publishDrawer } from '#renderer/features/message/publish/index.ts';
import { useHost } from '#renderer/host/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { usePrefill } from '#renderer/state/prefill.ts';
import { selectionOf } from '../format.ts';
import { openScreen } from './open-screen.ts';

/**
 * When a step begins, opens its screen, selects its node or link, and fills in its forms. During the step, the learner
 * can go anywhere.
 */
export function useStepScreen(run: LessonRun): void {
  const host = useHost();
  const open = useEffectEvent(() => {
    const { screen, point, forms, doneBy } = run.step;
    const { publish, ...others } = forms;
    usePrefill.setState({ ...others, runningSince: run.startedAt }, true);
    if (publish) publishDrawer.fill(publish.draft, publish.count);
    if (point !== null && pointOf(point).at.on === 'drawer' && doneBy === null) publishDrawer.open();
    else publishDrawer.close();
    useClusterView.getState().select(point === null ? { at: 'nothing' } : selectionOf(point, run.places));
    void openScreen(screen, run, host);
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
