import { useEffect, useEffectEvent } from 'react';
import type { LectureRun } from '#features/teaching/model/lecture/lecture.ts';
import { useTimeView } from '#renderer/features/timeline/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { usePresenter } from '#renderer/state/presenter.ts';
import { useReplay } from '#renderer/state/replay.ts';
import { navigate } from '#renderer/state/route.ts';
import { useView } from '#renderer/state/view.ts';

/**
 * Navigates this window to the screen that the lecture's current scene shows. The audience's windows follow it.
 *
 * @param leads whether this is the presenter's window
 */
export function useSceneView(leads: boolean): LectureRun | null {
  const run = useTopic('lecture.run', null) ?? null;
  const shown = leads && run !== null && !run.isTrial ? run : null;
  const round = shown && `${shown.startedAt} ${shown.scene.round}`;
  const show = useEffectEvent(() => {
    if (shown === null) return;
    navigate(shown.scene.path);
    // Close the inspector. A scene that highlights a node also selects that node, and the node's inspector would cover
    // the topology view.
    useView.getState().showInspector(false);
    if (shown.scene.group !== null) useClusterView.getState().chooseGroup(shown.scene.group);
  });
  useEffect(() => {
    if (round !== null) show();
  }, [round]);

  const spotlight = shown?.scene.spotlight ?? null;
  useEffect(() => {
    if (spotlight === null) return undefined;
    const { select } = useClusterView.getState();
    const { setSpotlight } = usePresenter.getState();
    select({ at: 'node', node: spotlight });
    setSpotlight(true);
    return () => {
      setSpotlight(false);
      select({ at: 'nothing' });
    };
  }, [spotlight]);

  const { at: replayed = null, speed = 1 } = shown?.scene.replay ?? {};
  useEffect(() => {
    if (replayed === null) return undefined;
    const { scrubTo, follow } = useTimeView.getState();
    const { setSpeed, setPlaying } = useReplay.getState();
    scrubTo(replayed, Date.now());
    setSpeed(speed);
    setPlaying(true);
    return follow;
  }, [replayed, speed]);
  return run;
}

/**
 * Whether the audience sees the scene's figures instead of its screen, because that screen has tables that are
 * unreadable on a projector.
 */
export function showsFigures(run: LectureRun | null, path: string): boolean {
  if (run === null || run.isTrial || run.at === 'over' || run.at === 'restoring') return false;
  const { figures, path: meant } = run.scene;
  return figures.length > 0 && !meant.startsWith('/cluster') && path.startsWith(meant);
}
