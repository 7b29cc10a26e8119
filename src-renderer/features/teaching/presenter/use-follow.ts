import { useEffect, useEffectEvent } from 'react';
import { showRecording } from '#renderer/features/recording/index.ts';
import { timeEnd, useTimeView } from '#renderer/features/timeline/index.ts';
import { useLiveHost, useTopic } from '#renderer/host/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { usePresenter } from '#renderer/state/presenter.ts';
import { useReplay } from '#renderer/state/replay.ts';
import { redirect } from '#renderer/state/route.ts';

/**
 * The state of an audience window. `nobody`: no window is presenting. `opening`: it is still opening the presenter's
 * recording. `same`: it mirrors the presenter's window.
 */
type Following = 'nobody' | 'opening' | 'same';

/**
 * Makes this window mirror the presenter's window. While no window is presenting, this window shows the live cluster.
 */
export function useFollow(): Following {
  const view = useTopic('presenter.audience', null) ?? null;
  const opened = useOpened(view?.recording ?? null);
  const isSame = opened === (view?.recording ?? null);
  useEffect(() => {
    const { setSpotlight, setBlank } = usePresenter.getState();
    setSpotlight(view?.spotlight ?? false);
    setBlank(view?.blank ?? false);
    const moments = useTimeView.getState();
    if (isSame && view?.moment.at === 'past') moments.scrubTo(view.moment.time, timeEnd());
    else moments.follow();
    if (view === null) return;
    redirect(view.path);
    useClusterView.getState().select(view.selection);
    if (view.group !== null) useClusterView.getState().chooseGroup(view.group);
  }, [view, isSame]);
  return view === null ? 'nobody' : isSame ? 'same' : 'opening';
}

/** Opens the recording that the presenter shows, and returns the id of the recording that is open in this window. */
function useOpened(wanted: string | null): string | null {
  const host = useLiveHost();
  const opened = useReplay((state) => state.opened?.id ?? null);
  const recordings = useTopic('recording.list', null);
  const isListed = recordings?.some(({ id }) => id === wanted) ?? false;
  const open = useEffectEvent(() => {
    const recording = recordings?.find(({ id }) => id === wanted);
    if (recording) void showRecording(host, recording).catch(() => {});
  });
  // Depend on `isListed` instead of `recordings`, so that each recording is opened only once. `recordings` changes
  // whenever the recording of the current session grows.
  useEffect(() => {
    if (wanted !== opened) open();
  }, [wanted, isListed, opened]);
  return opened;
}
