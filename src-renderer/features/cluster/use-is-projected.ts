import { useTopic } from '#renderer/host/index.ts';
import { isAudience, usePresenter } from '#renderer/state/presenter.ts';

/**
 * Whether an audience sees this window. That is true for a lecture's audience window, and for a window in projector
 * mode that does not show the presenter's panel.
 */
export function useIsProjected(): boolean {
  const isProjector = useTopic('settings.value', null)?.projector ?? false;
  const isPresenting = usePresenter((state) => state.isPresenting);
  return isAudience || (isProjector && !isPresenting);
}
