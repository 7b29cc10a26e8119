import { useClusterView } from '#renderer/state/cluster-view.ts';
import { usePresenter } from '#renderer/state/presenter.ts';
import { useRootMark } from '../use-root-mark.ts';

/**
 * Sets `data-spotlight` on the root element while the spotlight is on and a node is selected. The styles then dim
 * everything but that node.
 */
export function useSpotlight(): void {
  const isOn = usePresenter((state) => state.spotlight);
  const hasNode = useClusterView((state) => state.selection.at === 'node');
  useRootMark('data-spotlight', isOn && hasNode);
}
