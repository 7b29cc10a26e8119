import { useClusterView } from '#renderer/state/cluster-view.ts';
import { navigate } from '#renderer/state/route.ts';
import { useView } from '#renderer/state/view.ts';

/** Shows the running or the most recent change of cluster members in the inspector of the Cluster screen. */
export function inspectChange(): void {
  navigate('/cluster');
  useClusterView.getState().select({ at: 'change' });
  useView.getState().showInspector(true);
}

/**
 * Goes to the Cluster screen to show a change of members that has just begun. Also opens the inspector, unless the
 * window is so narrow that the inspector would cover the cluster diagram. The width thresholds match those in
 * Inspector.module.css.
 */
export function watchChange(): void {
  const isNarrowed = document.documentElement.matches('[data-projector], [data-narrowed], [data-presenting]');
  if (innerWidth >= (isNarrowed ? 1640 : 1280)) return inspectChange();
  navigate('/cluster');
  useClusterView.getState().select({ at: 'nothing' });
}
